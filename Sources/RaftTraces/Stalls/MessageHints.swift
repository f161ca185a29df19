import Raft

/// Suggests causes for a failed test from the contents and the number of its messages.
struct MessageHints {
  private let stall: Stall
  private let replay: Replay

  init(_ stall: Stall) { (self.stall, replay) = (stall, stall.replay) }

  func run(_ findings: inout Findings) {
    guard stall.hasFailed else { return }
    findWrongRequest(&findings)
    if stall.failure(mentions: "toomanyrpc") { findFlood(&findings) }
  }

  /// Finds a request whose index and term are not those of the sender's log.
  private func findWrongRequest(_ findings: inout Findings) {
    let longestLog: Int = replay.nodes.map { $0.lines.reduce(0) { max($0, replay.logs.lastIndex(of: $1.state.log) ?? 0) } }.max() ?? 0
    for message in replay.messages.messages where message.position < replay.end && (message.kind == .vote || message.kind == .append) {
      let (state, details): (NodeState, SendReport.Details) = (replay.state(of: message.from, before: message.position), message.details)
      guard state.term == details.term, let end = replay.end(of: state.log) else { continue }
      if message.kind == .vote, state.role == .candidate, let index = details.lastIndex, let term = details.lastTerm,
        end.index > 0, term != end.term || index < end.index - 1
      {
        return findings.add(.describeLog, .hint, at: message.position, node: message.from) {
          "\(replay.subject(message.from)) asked for a vote with last index \(index) and last term \(term), but its log \(end.text)."
        }
      }
      if message.kind == .append, state.role == .leader, let index = details.prevIndex, let count = details.entryCount,
        index <= end.index, index + count > end.index,
        // The leader may print its entries only after it has sent them.
        replay.isInOrder || index + count > longestLog
      {
        return findings.add(.describeLog, .hint, at: message.position, node: message.from, index: index) {
          "\(replay.subject(message.from)) sent \(count) \(count == 1 ? "entry" : "entries") after index \(index), but its log \(end.text)."
        }
      }
      guard message.kind == .append, state.role == .leader, replay.log(state.log, matches: message) == false, let index = details.prevIndex,
        replay.isInOrder || index <= end.index
      else { continue }
      return findings.add(.describeLog, .hint, at: message.position, node: message.from, index: index) {
        let own: String = replay.logs.entry(at: index, in: state.log)?.term.map { "that entry is from term \($0)" } ?? "its log \(end.text)"
        return "\(replay.subject(message.from)) sent an append with prevIndex \(index) and prevTerm \(details.prevTerm ?? 0), but \(own)."
      }
    }
  }

  /// Says what the leader sends most of, when a test counts messages or their bytes.
  private func findFlood(_ findings: inout Findings) {
    var counts: [[Int]: (count: Int, first: TraceMessage, last: Int32)] = [:]
    for message in replay.messages.messages.suffix(20_000) where message.isAppend && message.position < replay.end {
      let key: [Int] = [
        Int(message.to), message.details.term ?? 0, message.details.prevIndex ?? 0, min(message.details.entryCount ?? 0, 1),
      ]
      counts[key] = ((counts[key]?.count ?? 0) + 1, counts[key]?.first ?? message, message.position)
    }
    let countsBytes: Bool = stall.failure(mentions: "bytes")
    let repeated: [(count: Int, first: TraceMessage, last: Int32)] = counts.values.filter {
      $0.count > 1 && (!countsBytes || $0.first.details.entryCount ?? 0 > 0)
    }
    guard let (count, first, last) = repeated.max(by: { ($0.count, $1.last) < ($1.count, $0.last) }) else { return }
    findings.add(.heartbeats, .hint, at: first.position, node: first.from) {
      let what: String = first.details.entryCount ?? 0 > 0 ? "entry \((first.details.prevIndex ?? 0) + 1)" : "the same heartbeat"
      let duration: String = replay.milliseconds(from: first.position, to: last).map { " within \($0) ms" } ?? ""
      return
        "\(replay.subject(first.from)) sent \(what) to \(replay.name(first.to)) \(count) times\(duration). It may send too often for the test."
    }
  }
}
