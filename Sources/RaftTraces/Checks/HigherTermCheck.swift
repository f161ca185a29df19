import Raft

/// Checks that a node steps down when a reply carries a higher term.
///
/// One more request in the old term proves little, because another thread may have built it before the reply was handled. So the check
/// counts round trips: a request after the reply, whose own reply is ignored too.
struct HigherTermCheck {
  private struct Episode {
    let reply: TraceMessage
    let term: Int
    let received: Int32
    var firstRequest: Int?
    var lastRequest: Int32 = 0
    /// The first request since the last ignored reply.
    var pending: Int32?
    var roundTrips: Int = 0
  }

  let replay: Replay

  func run(_ findings: inout Findings) {
    guard !replay.hasHiddenPreVotes else { return }
    for node in replay.allNodes where replay[node].reported.contains([.receive, .term]) {
      let history: NodeHistory = replay[node]
      var episode: Episode?
      for line in history.lines.indices.dropFirst() where history.lines[line].position < replay.end {
        let (state, kind, position): (NodeState, NodeLine.Kind, Int32) = (
          history[line], history.lines[line].kind, history.lines[line].position
        )
        if let current = episode, state.term ?? .max >= current.term || state.isDown {
          report(current, node, isOver: true, &findings)
          episode = nil
        }
        guard kind == .receive || (kind == .send && episode != nil), let own = state.term, let message = replay.message(node, at: line),
          !message.isPreVote
        else { continue }
        if kind == .receive {
          // A node may drop the reply to a request from an earlier term, and need not wait for votes once it has won or given up.
          guard message.kind?.isResponse == true, let term = message.details.term, term > own,
            replay.messages.request(of: message)?.details.term ?? own == own,
            message.kind != .voteResponse || state.role ?? .candidate == .candidate
          else { continue }
          if episode == nil { episode = Episode(reply: message, term: term, received: position) }
          if let pending = episode?.pending, replay.messages.request(of: message)?.position ?? message.position >= pending {
            episode?.roundTrips += 1
            episode?.pending = nil
          }
        } else if var current = episode, message.isFromLeader || message.kind == .vote, message.details.term ?? own == own {
          (current.firstRequest, current.lastRequest) = (current.firstRequest ?? line, position)
          current.pending = current.pending ?? position
          episode = current
        }
      }
      if let episode { report(episode, node, isOver: false, &findings) }
    }
  }

  private func report(_ episode: Episode, _ node: Node, isOver: Bool, _ findings: inout Findings) {
    guard let line = episode.firstRequest else { return }
    let history: NodeHistory = replay[node]
    let duration: Int? = replay.milliseconds(from: episode.received, to: episode.lastRequest)
    let hasPrintedSince: Bool = (history.line(at: Int(episode.received))..<line).contains { history.lines[$0].kind == .state }
    let needed: Int = duration.map { $0 < 50 ? 4 : isOver ? 2 : 1 } ?? (isOver ? 2 : hasPrintedSince && replay.isInOrder ? 0 : 1)
    guard episode.roundTrips >= needed else { return }
    findings.add(.adoptTerm, findings.certainty(ofDelay: isOver ? .temporary : .lasting), at: history.lines[line].position, node: node) {
      let more: String = episode.roundTrips == 0 ? "" : " It ignored at least \(episode.roundTrips + 1) such replies."
      return "\(replay.subject(node)) carried on in term \(history[line].term ?? 0) after a reply from \(replay.name(episode.reply.from)) "
        + "had told it of term \(episode.term) (\(replay.place(episode.received))).\(more)"
    }
  }
}
