import Raft

/// Suggests causes for a failed test from the contents and the number of its messages.
struct MessageHints {
  /// What makes two appends repeats of each other.
  private struct AppendKey: Hashable {
    let to: Node
    let term: Int
    let prevIndex: Int
    let hasEntries: Bool
  }

  private struct Repeats {
    let first: TraceMessage
    var lastPosition: Int32 = 0
    var count: Int = 0
  }

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    guard stall.hasFailed else { return }
    findings.add(firstWrongRequest())
    if stall.failure(mentions: "toomanyrpc") { findings.add(mostRepeatedAppend()) }
  }

  /// Finds a request whose index and term are not those of the sender's log.
  private func firstWrongRequest() -> Hint? {
    let longestLog = replay.highestLastIndex
    for message in replay.messages.messages where message.position < replay.end {
      guard message.kind == .vote || message.kind == .append else { continue }
      let sender = replay.state(of: message.from, before: message.position)
      guard sender.term == message.details.term, let end = replay.end(of: sender.log) else { continue }
      if message.kind == .vote && sender.role == .candidate {
        if let hint = wrongLastEntry(in: message, senderEnd: end) { return hint }
      } else if message.kind == .append && sender.role == .leader {
        if let hint = tooManyEntries(in: message, senderEnd: end, longestLog: longestLog) { return hint }
        if let hint = wrongPreviousEntry(in: message, senderLog: sender.log, senderEnd: end) { return hint }
      }
    }
    return nil
  }

  private func wrongLastEntry(in request: TraceMessage, senderEnd end: LogEnd) -> Hint? {
    guard let index = request.details.lastIndex, let term = request.details.lastTerm, end.index > 0 else { return nil }
    // An index that is one too low may just count from 0.
    guard term != end.term || index < end.index - 1 else { return nil }
    return Hint(.describeLog, at: request.position, node: request.from) {
      "\(replay.subject(request.from)) asked for a vote with last index \(index) and last term \(term), but its log \(end.text)."
    }
  }

  private func tooManyEntries(in append: TraceMessage, senderEnd end: LogEnd, longestLog: Int) -> Hint? {
    guard let index = append.details.prevIndex, let count = append.details.entryCount else { return nil }
    guard index <= end.index, index + count > end.index else { return nil }
    // The leader may print its entries only after it has sent them.
    guard replay.isInOrder || index + count > longestLog else { return nil }
    return Hint(.describeLog, at: append.position, node: append.from, index: index) {
      "\(replay.subject(append.from)) sent \(Replay.entries(count: count)) after index \(index), but its log \(end.text)."
    }
  }

  private func wrongPreviousEntry(in append: TraceMessage, senderLog log: NodeLog, senderEnd end: LogEnd) -> Hint? {
    guard let index = append.details.prevIndex, replay.log(log, matches: append) == false else { return nil }
    guard replay.isInOrder || index <= end.index else { return nil }
    var actual = "its log \(end.text)"
    if let term = replay.logs.term(at: index, in: log) { actual = "that entry is from term \(term)" }
    return Hint(.describeLog, at: append.position, node: append.from, index: index) {
      "\(replay.subject(append.from)) sent an append with prevIndex \(index) and prevTerm \(append.details.prevTerm ?? 0), but \(actual)."
    }
  }

  /// Says what the leader sends most of, when a test counts messages or their bytes.
  private func mostRepeatedAppend() -> Hint? {
    var repeated = repeatedAppends()
    if stall.failure(mentions: "bytes") { repeated.removeAll { !$0.first.hasEntries } }
    let highestCount = repeated.map { $0.count }.max()
    let mostRepeated = repeated.filter { $0.count == highestCount }
    guard let worst = mostRepeated.min(by: { $0.lastPosition < $1.lastPosition }) else { return nil }
    let append = worst.first
    let firstIndex = (append.details.prevIndex ?? 0) + 1
    let contents = append.hasEntries ? "entry \(firstIndex)" : "the same heartbeat"
    let duration = replay.milliseconds(from: append.position, to: worst.lastPosition).map { " within \($0) ms" } ?? ""
    return Hint(.heartbeats, at: append.position, node: append.from) {
      "\(replay.subject(append.from)) sent \(contents) to \(replay.name(append.to)) \(worst.count) times\(duration). "
        + "It may send too often for the test."
    }
  }

  /// The recent appends that were sent more than once, in no particular order.
  private func repeatedAppends() -> [Repeats] {
    var groups: [AppendKey: Repeats] = [:]
    for message in replay.messages.messages.suffix(Stall.recentEventsMax) where message.isAppend && message.position < replay.end {
      let details = message.details
      let key = AppendKey(to: message.to, term: details.term ?? 0, prevIndex: details.prevIndex ?? 0, hasEntries: message.hasEntries)
      var repeats = groups[key] ?? Repeats(first: message)
      repeats.count += 1
      repeats.lastPosition = message.position
      groups[key] = repeats
    }
    return groups.values.filter { $0.count > 1 }
  }
}
