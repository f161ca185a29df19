import Raft

/// Says what the nodes were doing when the program panicked, or when its test timed out.
struct PanicHints {
  /// A test that has committed nothing for this long is blocked, unless it has run so long that it may just be out of time.
  private static let blockedMilliseconds: Int = 5000
  private static let longTestMilliseconds: Int = 90_000
  private static let suspectsShown: Int = 3

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    if stall.failure(mentions: "outofrange", "outofbound") {
      findings.add(indexOutOfRange())
    } else if stall.failure(mentions: "timedout") {
      findings.add(blockedTest())
    } else if stall.failure(mentions: "panic") {
      findings.add(panicOnLateMessage())
      if stall.failure(mentions: "nilpointer") { findings.add(nilPointer()) }
    }
  }

  private func blockedTest() -> Hint? {
    guard let call = GoStacks(replay.events)?.blockedCall, replay.end > 0 else { return nil }
    // A test that is merely slow may be waiting for a lock just then. Go shows how long only from a minute on.
    let hasWaitedMinutes = Array(call.state.utf8).includes("minute")
    let sinceCommit = stall.lastCommit.flatMap { stall.milliseconds(since: $0.position) }
    let testDuration = stall.milliseconds(since: 0)
    let seemsBlocked = sinceCommit.mayBeAbove(Self.blockedMilliseconds) && testDuration.mayBeBelow(Self.longTestMilliseconds)
    guard hasWaitedMinutes || seemsBlocked else { return nil }
    return Hint(.answerRequests, at: replay.end - 1, node: nil) {
      "The test called \(call.function), which never returned. It is waiting at \(call.place) (\(call.state))."
    }
  }

  /// Finds a node whose last act, just before the panic, was to receive a message from an earlier term.
  private func panicOnLateMessage() -> Hint? {
    for position in (0..<replay.end).suffix(IndexSuspects.eventsDuringPanic).reversed() {
      guard let message = replay.messages.message(at: position) else { continue }
      let isReceive = message.position != position
      guard isReceive, stall.lastPosition(of: message.to) == position else { continue }
      guard let ownTerm = stall.state(of: message.to).term, let term = replay.term(answeredBy: message), term < ownTerm else { continue }
      let what = message.isReply ? "the reply to a request" : "a request"
      return Hint(.lateMessages, at: position, node: message.to) {
        "The program stopped just after \(replay.name(message.to)), in term \(ownTerm), had received \(what) from term \(term)."
      }
    }
    return nil
  }

  private func indexOutOfRange() -> Hint? {
    var suspects = indexesOutsideLogs
    if suspects.isEmpty, let suspect = weakSuspect { suspects = [suspect] }
    return hint(listing: suspects, stoppedOn: "an index that is out of range")
  }

  /// A nil pointer has many other causes, so a weak suspect is not enough.
  private func nilPointer() -> Hint? {
    hint(listing: indexesOutsideLogs, stoppedOn: "a nil pointer, perhaps from looking up an index outside the log")
  }

  /// The indexes that lie outside a node's log at the moment of a panic, with the latest first.
  private var indexesOutsideLogs: [IndexSuspects.Suspect] {
    let suspects = stall.runningNodes.flatMap { IndexSuspects(of: $0, stall)?.all ?? [] }
    return suspects.sorted { $0.position > $1.position }
  }

  private func hint(listing suspects: [IndexSuspects.Suspect], stoppedOn fault: String) -> Hint? {
    guard let latest = suspects.first, latest.position >= 0 else { return nil }
    let list = suspects.prefix(Self.suspectsShown).map { $0.text }.joined(separator: "; ")
    return Hint(.indexRange, at: latest.position, node: latest.node) {
      "The program stopped on \(fault). At that moment, \(list)."
    }
  }

  /// What the last node to act may have got wrong, although the trace shows no index outside its log.
  private var weakSuspect: IndexSuspects.Suspect? {
    guard let node = lastActiveNode, let suspects = IndexSuspects(of: node, stall) else { return nil }
    return suspects.offByOne ?? suspects.leaderProgress
  }

  private var lastActiveNode: Node? { replay.allNodes.max { stall.lastPosition(of: $0) < stall.lastPosition(of: $1) } }
}
