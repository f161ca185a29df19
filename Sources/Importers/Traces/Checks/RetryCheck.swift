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
  /// Where many messages are lost or delayed, a few repeats in quick succession can be chance. So a burst needs more of them.
  private static let burstMilliseconds: Int = 400
  private static let burstRepeatsMin: Int = 10

  let replay: Replay

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    for node in replay.allNodes where replay[node].reported.contains([.send, .receive]) {
      checkRetries(of: node, skippingHeartbeats: false, &findings)
      // A leader may send heartbeats that don't depend on nextIndex. Their acceptance would hide that it is stuck.
      checkRetries(of: node, skippingHeartbeats: true, &findings)
    }
  }

  private func checkRetries(of leader: Node, skippingHeartbeats: Bool, _ findings: inout Findings) {
    var attempts = [Attempt?](repeating: nil, count: replay.nodes.count)
    for line in replay[leader].lines where line.position < replay.end {
      guard let message = replay.messages.message(at: line.position), !message.isToSelf else { continue }
      if skippingHeartbeats && isHeartbeatOrItsAcceptance(message) { continue }
      switch (line.kind, message.kind) {
      case (.receive, .appendResponse?) where skippingHeartbeats && mayAnswerProbe(message): attempts[Int(message.from)] = nil
      case (.receive, .appendResponse?): record(reply: message, in: &attempts[Int(message.from)])
      case (.send, .append?): record(append: message, in: &attempts[Int(message.to)], &findings)
      case (.send, .snapshot?): attempts[Int(message.to)] = nil
      default: break
      }
    }
    let lastTerm = replay.state(of: leader, before: replay.end).term
    for case let attempt? in attempts {
      guard let position = attempt.firstRepeat else { continue }
      report(attempt, leader, setback: lastTerm.mayBe(attempt.term) ? .lasting(from: position) : .excusable, &findings)
    }
  }

  private func isHeartbeatOrItsAcceptance(_ message: TraceMessage) -> Bool {
    let append = message.details.success == true ? replay.messages.request(of: message) : message
    return append?.kind == .append && append?.details.entryCount == 0
  }

  /// Whether a reply may answer an empty append. A leader whose empty appends are rejected may be using them to back up.
  private func mayAnswerProbe(_ reply: TraceMessage) -> Bool { replay.messages.request(of: reply)?.hasEntries != true }

  /// Starts a new attempt for a new term or a lower index. Otherwise, the first append after a rejection counts as a repeat.
  private func record(append: TraceMessage, in attempt: inout Attempt?, _ findings: inout Findings) {
    guard let index = append.details.prevIndex, let term = append.details.term else { return }
    if let old = attempt, old.term < term { report(old, append.from, setback: .excusable, &findings) }
    guard var current = attempt, current.term >= term, current.index <= index else {
      attempt = Attempt(term: term, index: index, pending: append.position)
      return
    }
    guard current.pending == nil, current.term == term else { return }
    current.pending = append.position
    current.firstRepeat = current.firstRepeat ?? append.position
    current.lastRepeat = append.position
    current.repeats += 1
    attempt = current
  }

  /// An acceptance ends the attempt. A rejection counts if it answers the pending append, and is not because of a later term.
  private func record(reply: TraceMessage, in attempt: inout Attempt?) {
    guard let current = attempt, replay.term(answeredBy: reply).mayBe(current.term) else { return }
    if reply.details.success == true { attempt = nil }
    guard reply.details.success == false, let pending = current.pending, replay.reply(reply, mayAnswerFrom: pending) else { return }
    let follower = replay.state(of: reply.from, before: reply.position)
    if reply.details.term.isAbove(current.term) || follower.term.isAbove(current.term) { return }
    attempt?.pending = nil
    attempt?.rejection = current.rejection ?? reply
  }

  /// Reports an attempt with many repeats. The follower is at fault if its log matched the append, and otherwise the leader is.
  private func report(_ attempt: Attempt, _ leader: Node, setback: Findings.Setback, _ findings: inout Findings) {
    guard let position = attempt.firstRepeat, let rejection = attempt.rejection else { return }
    let isBurst = replay.milliseconds(from: position, to: attempt.lastRepeat).isBelow(Self.burstMilliseconds)
    guard attempt.repeats >= (isBurst ? Self.burstRepeatsMin : Self.repeatsMin) else { return }
    let follower = rejection.from
    let certainty = findings.certainty(of: setback)
    let followerLog = replay.state(of: follower, before: rejection.position).log
    if let append = replay.messages.request(of: rejection), replay.log(followerLog, matches: append) == true {
      let index = append.details.prevIndex ?? 0
      return findings.add(.matchPrevious, certainty, at: rejection.position, node: follower, index: index, entries: index...Int.max) {
        "\(replay.subject(follower)) rejected an append from the leader of term \(attempt.term) (\(replay.place(append.position))), "
          + "although its log matches at index \(index). "
          + "It rejected at least \(attempt.repeats - 1) more, and accepted none."
      }
    }
    // A leader cannot back up beyond the start of the log.
    guard attempt.index > 0 else { return }
    let isCompacted = attempt.index <= replay.state(of: leader, before: position).log.snapshotIndex
    findings.add(.lowerNextIndex, certainty, at: position, node: leader, index: attempt.index) {
      "\(replay.subject(leader)), the leader of term \(attempt.term), never tried a prevIndex below \(attempt.index) after "
        + "\(replay.name(follower)) had rejected it (\(replay.place(rejection.position))). It repeated the append \(attempt.repeats) times."
        + (isCompacted ? " Its own log is compacted up to there, so it must send a snapshot." : "")
    }
  }
}
