import Raft

/// Checks that a leader backs up when a follower rejects an append, instead of repeating it for the rest of its term.
struct RetryCheck {
  /// The appends to one follower since it last accepted one, or since the leader last tried a lower index.
  private struct Attempt {
    let term: Int
    let index: Int
    /// The position of the first append since the last rejection, or nil while the leader has not reacted to that rejection.
    var pending: Int32?
    var rejection: TraceMessage?
    var firstRepeat: Int32?
    var lastRepeat: Int32 = 0
    var repeats: Int = 0
  }

  private static let repeatsMin: Int = 5

  let replay: Replay

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    for node in replay.allNodes where replay[node].reported.contains([.send, .receive]) {
      var attempts: [Attempt?] = replay.nodes.map { _ in nil }
      for line in replay[node].lines where (line.kind == .send || line.kind == .receive) && line.position < replay.end {
        guard let message = replay.messages.message(at: line.position) else { continue }
        if line.kind == .receive {
          if message.kind == .appendResponse { receive(message, &attempts[Int(message.from)]) }
        } else if message.kind == .snapshot {
          attempts[Int(message.to)] = nil
        } else if message.kind == .append, let index = message.details.prevIndex, let term = message.details.term {
          let peer: Int = Int(message.to)
          if let old = attempts[peer], old.term < term { report(old, node, delay: .excusable, &findings) }
          guard var attempt = attempts[peer], attempt.term >= term, attempt.index <= index else {
            attempts[peer] = Attempt(term: term, index: index, pending: line.position)
            continue
          }
          guard attempt.pending == nil, attempt.term == term else { continue }
          (attempt.pending, attempt.firstRepeat) = (line.position, attempt.firstRepeat ?? line.position)
          (attempt.repeats, attempt.lastRepeat) = (attempt.repeats + 1, line.position)
          attempts[peer] = attempt
        }
      }
      let last: NodeState = replay.state(of: node, before: replay.end)
      for case let attempt? in attempts {
        report(attempt, node, delay: last.term ?? attempt.term == attempt.term ? .lasting : .excusable, &findings)
      }
    }
  }

  private func receive(_ reply: TraceMessage, _ attempt: inout Attempt?) {
    guard let current = attempt, replay.term(answeredBy: reply) ?? current.term == current.term else { return }
    if reply.details.success == true { attempt = nil }
    guard reply.details.success == false, let pending = current.pending,
      replay.messages.request(of: reply)?.position ?? reply.position >= pending,
      max(reply.details.term ?? 0, replay.state(of: reply.from, before: reply.position).term ?? 0) <= current.term
    else { return }
    attempt?.pending = nil
    attempt?.rejection = current.rejection ?? reply
  }

  private func report(_ attempt: Attempt, _ leader: Node, delay: Findings.Delay, _ findings: inout Findings) {
    guard attempt.repeats >= Self.repeatsMin, let position = attempt.firstRepeat, let rejection = attempt.rejection else { return }
    // Where many messages are lost or delayed, a few repeats in quick succession can be chance.
    guard attempt.repeats >= 2 * Self.repeatsMin || replay.milliseconds(from: position, to: attempt.lastRepeat) ?? .max >= 400 else {
      return
    }
    let (follower, certainty): (Node, Finding.Certainty) = (rejection.from, findings.certainty(ofDelay: delay))
    let log: NodeLog = replay.state(of: follower, before: rejection.position).log
    if let append = replay.messages.request(of: rejection), replay.log(log, matches: append) == true {
      return findings.add(.matchPrevious, certainty, at: rejection.position, node: follower, index: append.details.prevIndex) {
        "\(replay.subject(follower)) rejected an append from the leader of term \(attempt.term) (\(replay.place(append.position))), although "
          + "its log matches at index \(append.details.prevIndex ?? 0). It rejected at least \(attempt.repeats - 1) more, and accepted none."
      }
    }
    findings.add(.lowerNextIndex, certainty, at: position, node: leader, index: attempt.index) {
      "\(replay.subject(leader)), the leader of term \(attempt.term), never tried a prevIndex below \(attempt.index) after "
        + "\(replay.name(follower)) had rejected it (\(replay.place(rejection.position))). It repeated the append \(attempt.repeats) times."
        + (replay.state(of: leader, before: position).log.snapshotIndex >= attempt.index && attempt.index > 0
          ? " Its own log is compacted up to there, so it must send a snapshot." : "")
    }
  }
}
