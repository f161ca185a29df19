import Raft

/// Checks that a node steps down when a reply carries a higher term.
///
/// One more request in the old term proves little, because another thread may have built it before the reply was handled. So the check
/// counts round trips: a request after the reply, whose own reply is ignored too.
struct HigherTermCheck {
  /// What a node does after a reply has told it of a higher term.
  private struct Episode {
    let reply: TraceMessage
    let term: Int
    let received: Int32
    var firstRequest: Int?
    var lastRequest: Int32 = 0
    /// The first request since the last ignored reply.
    var pending: Int32?
    var roundTrips: Int = 0

    mutating func addRequest(line: Int, position: Int32) {
      firstRequest = firstRequest ?? line
      lastRequest = position
      pending = pending ?? position
    }

    mutating func completeRoundTrip() {
      roundTrips += 1
      pending = nil
    }
  }

  /// Round trips within this time may all have been under way before the node handled the reply.
  private static let burstMilliseconds: Int = 50
  private static let roundTripsInBurst: Int = 4
  private static let roundTripsBeforeSteppingDown: Int = 2

  let replay: Replay

  func run(_ findings: inout Findings) {
    guard !replay.hasHiddenPreVotes else { return }
    for node in replay.allNodes where replay[node].reported.contains([.receive, .term]) { checkReplies(to: node, &findings) }
  }

  private func checkReplies(to node: Node, _ findings: inout Findings) {
    var episode: Episode?
    for (number, line) in replay[node].lines.enumerated() where line.position < replay.end {
      if let current = episode, line.state.term.mayBeAtLeast(current.term) || line.state.isDown {
        report(current, node, isOver: true, &findings)
        episode = nil
      }
      if let (reply, term) = replyWithHigherTerm(at: line) {
        if episode == nil { episode = Episode(reply: reply, term: term, received: line.position) }
        if let pending = episode?.pending, replay.reply(reply, mayAnswerFrom: pending) { episode?.completeRoundTrip() }
      } else if episode != nil && sendsRequestInOwnTerm(line) {
        episode?.addRequest(line: number, position: line.position)
      }
    }
    if let episode { report(episode, node, isOver: false, &findings) }
  }

  /// The reply that the line receives, if it obliges the node to step down.
  private func replyWithHigherTerm(at line: NodeLine) -> (reply: TraceMessage, term: Int)? {
    guard line.kind == .receive, let reply = replay.messages.message(at: line.position), reply.isReply, !reply.isPreVote else { return nil }
    guard let ownTerm = line.state.term, let term = reply.details.term, term > ownTerm else { return nil }
    // A node may drop the reply to a request from an earlier term, and need not wait for votes once it has won or given up.
    let requestTerm = replay.messages.request(of: reply)?.details.term
    let isUnneededVote = reply.kind == .voteResponse && !line.state.role.mayBe(.candidate)
    guard requestTerm.mayBe(ownTerm), !isUnneededVote else { return nil }
    return (reply, term)
  }

  private func sendsRequestInOwnTerm(_ line: NodeLine) -> Bool {
    guard line.kind == .send, let term = line.state.term, let message = replay.messages.message(at: line.position) else { return false }
    return (message.isFromLeader || message.kind == .vote) && message.details.term.mayBe(term)
  }

  /// - Parameter isOver: Whether the node adopted the term in the end, or crashed.
  private func report(_ episode: Episode, _ node: Node, isOver: Bool, _ findings: inout Findings) {
    guard let line = episode.firstRequest else { return }
    guard episode.roundTrips >= roundTripsNeeded(toProve: episode, node, firstRequest: line, isOver: isOver) else { return }
    let history = replay[node]
    let setback: Findings.Setback = isOver ? .temporary : .lasting(from: episode.received)
    findings.add(.adoptTerm, findings.certainty(of: setback), at: history.lines[line].position, node: node) {
      let more = episode.roundTrips == 0 ? "" : " It ignored at least \(episode.roundTrips + 1) such replies."
      return "\(replay.subject(node)) carried on in term \(history[line].term ?? 0) after a reply from \(replay.name(episode.reply.from)) "
        + "had told it of term \(episode.term) (\(replay.place(episode.received))).\(more)"
    }
  }

  private func roundTripsNeeded(toProve episode: Episode, _ node: Node, firstRequest: Int, isOver: Bool) -> Int {
    let duration = replay.milliseconds(from: episode.received, to: episode.lastRequest)
    if duration.isBelow(Self.burstMilliseconds) { return Self.roundTripsInBurst }
    if isOver { return Self.roundTripsBeforeSteppingDown }
    guard duration == nil, replay.isInOrder else { return 1 }
    // A state that is printed between the reply and the next request shows that the reply has been handled.
    let history = replay[node]
    let between = history.lines[history.line(at: Int(episode.received))..<firstRequest]
    return between.contains { $0.kind == .state } ? 0 : 1
  }
}
