import Platform
import RandomSchedules
import Simulation
import Synchronization
import Trials

struct SoakTotals {
  let seedCount: Int
  var seedsDone = 0
  var eventCount = 0
  /// The number of proposals whose outcome on the fast track was checked against a classic Raft cluster.
  var comparedCount: Int = 0
  var skipped: [ComparisonSkip: Int] = [:]
  var directCommitCount: Int = 0
  var movedCount: Int = 0
  var seconds = 0.0
  var coverage = Coverage()
  /// The result of the lowest-numbered seed that failed, if any.
  var failed: SoakSeed?

  /// The summary: the amount of work, the coverage counts and the verdict.
  var lines: [String] {
    [
      "\(seedsDone) of \(seedCount) seeds, \(eventCount) events in \(Int(seconds)) s: \(perSecond(seedsDone)) seeds/s, "
        + "\(perSecond(eventCount)) events/s",
      "happened:",
    ]
      + Self.list(Sometimes.allCases.map { (coverage[$0], $0.name) }) + ["guard outcomes:"]
      + Self.list(GuardOutcome.allCases.map { (coverage[$0], $0.name) }) + verdict
  }

  private var verdict: [String] {
    var lines: [String] = []
    if directCommitCount > 0 { lines.append("\(directCommitCount) indexes committed by their proposer before the leader") }
    if movedCount > 0 { lines.append("\(movedCount) losers of collisions moved and committed") }
    if comparedCount > 0 { lines.append("\(comparedCount) proposals compared with classic Raft") }
    if !skipped.isEmpty {
      lines.append("\(skipped.values.reduce(0, +)) not compared, because:")
      lines += Self.list(ComparisonSkip.allCases.compactMap { reason in skipped[reason].map { ($0, reason.rawValue) } })
    }
    return lines + [failed == nil ? "no violation" : "FAILED"]
  }

  /// Formats one line per count and name, with the counts right-aligned.
  private static func list(_ counts: [(Int, String)]) -> [String] {
    let width = String(counts.map(\.0).max() ?? 0).count
    return counts.map { count, name in "  " + String(repeating: " ", count: width - String(count).count) + "\(count)  \(name)" }
  }

  func perSecond(_ count: Int) -> Int { Int(Double(count) / max(seconds, 0.001)) }

  /// A progress bar, followed by the throughput, the number of coverage goals reached and the goal that was reached least often.
  var bar: String {
    let width = 20
    let rarest = Sometimes.allCases.min { coverage[$0] < coverage[$1] }
    let covered = Sometimes.allCases.count - coverage.missing().count
    let filled = seedCount == 0 ? width : seedsDone * width / seedCount
    return "[" + String(repeating: "#", count: filled) + String(repeating: ".", count: width - filled)
      + "] \(seedsDone)/\(seedCount) seeds, \(perSecond(seedsDone)) seeds/s, \(perSecond(eventCount)) events/s, "
      + "\(covered)/\(Sometimes.allCases.count) covered, rarest: \(rarest.map { "\(coverage[$0]) \($0.name)" } ?? "")"
  }
}

/// The state that the threads of a soak share.
final class SoakState: Sendable {
  private struct Shared {
    var totals: SoakTotals
    var next = 0
    var shownAt = 0.0
  }

  private let shared: Mutex<Shared>
  private let start = ContinuousClock.now
  private let secondsMax: Double?
  private let isQuiet: Bool

  init(seedCount: Int, secondsMax: Int?, isQuiet: Bool) {
    shared = Mutex(Shared(totals: SoakTotals(seedCount: seedCount)))
    self.secondsMax = secondsMax.map(Double.init)
    self.isQuiet = isQuiet
  }

  private var seconds: Double { Double((ContinuousClock.now - start) / .milliseconds(1)) / 1000 }

  var totals: SoakTotals {
    let seconds = seconds
    return shared.withLock { shared in
      shared.totals.seconds = seconds
      return shared.totals
    }
  }

  /// Claims the next seed and returns its position in this shard. Returns nil if no seeds are left, a seed has failed, or time is up.
  func takeNext() -> Int? {
    if let secondsMax, seconds >= secondsMax { return nil }
    return shared.withLock { shared in
      guard shared.next < shared.totals.seedCount, shared.totals.failed == nil else { return nil }
      shared.next += 1
      return shared.next - 1
    }
  }

  /// Adds a result, and prints progress about once a second.
  func note(_ result: SoakSeed) {
    let seconds = seconds
    let bar: String? = shared.withLock { shared in
      shared.totals.seedsDone += 1
      shared.totals.eventCount += result.eventCount
      shared.totals.comparedCount += result.differential?.comparedCount ?? 0
      for reason in result.differential?.skipped ?? [] { shared.totals.skipped[reason, default: 0] += 1 }
      shared.totals.directCommitCount += result.directCommitCount
      shared.totals.movedCount += result.movedCount
      shared.totals.seconds = seconds
      shared.totals.coverage.add(result.coverage)
      if result.failure != nil && result.seed < shared.totals.failed?.seed ?? .max { shared.totals.failed = result }
      guard !isQuiet, seconds - shared.shownAt >= 1 else { return nil }
      shared.shownAt = seconds
      return shared.totals.bar
    }
    if let bar { Output.error(bar) }
  }
}
