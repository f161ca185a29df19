import Raft
import Runs
import Simulation
import TextFormats

/// Compares what the same requests waited on the two tracks. Results and the race both show this one.
package struct WaitComparison: Sendable {
  private enum Kind: CaseIterable {
    case notSlower, slower
    /// Either lane failed it, or it waited for an election or a repair. How long that takes is chance.
    case setApart

    init(_ row: RaceRow) {
      guard row.isAnswered && !row.isInterrupted else {
        self = .setApart
        return
      }
      self = row.fastProgress.microseconds > row.classicProgress.microseconds + row.jitterMicroseconds ? .slower : .notSlower
    }
  }

  private struct Group {
    let kind: Kind
    let rows: [RaceRow]

    /// Why its requests are set apart.
    var troubles: [String] {
      let outage = rows.contains { $0.isInterrupted } ? ["outage"] : []
      return outage + (rows.contains { !$0.isInterrupted && !$0.isAnswered } ? ["failure"] : [])
    }

    var name: String {
      switch kind {
      case .notSlower: "fast keeps up"
      case .slower: "fast is slower"
      case .setApart: troubles.joined(separator: " or ")
      }
    }
  }

  /// The waits of the judged requests, in microseconds and in ascending order.
  package let fastWaits: [UInt64]
  package let classicWaits: [UInt64]
  /// Every request is in exactly one.
  private let groups: [Group]
  private let jitter: UInt64
  private let precision: RacePrecision

  /// Returns nil for fewer than two requests.
  package init?(_ rows: [RaceRow]) {
    guard rows.count > 1 else { return nil }
    groups = Kind.allCases.map { kind in Group(kind: kind, rows: rows.filter { Kind($0) == kind }) }.filter { !$0.rows.isEmpty }
    let judged = groups.filter { $0.kind != .setApart }.flatMap { $0.rows }
    fastWaits = judged.map { $0.fastProgress.microseconds }.sorted()
    classicWaits = judged.map { $0.classicProgress.microseconds }.sorted()
    jitter = rows[0].jitterMicroseconds
    precision = rows[0].precision
  }

  /// The track with the shorter mean wait. Nil if the jitter of one message can explain the difference.
  package var winner: CommitTrack? {
    let fast = Self.mean(of: fastWaits)
    let classic = Self.mean(of: classicWaits)
    let isTie = max(fast, classic) - min(fast, classic) <= jitter || precision.text(fast) == precision.text(classic)
    if isTie { return nil }
    return fast < classic ? .fast : .classic
  }

  /// Has no full stop.
  package var verdict: String {
    let requestCount = groups.reduce(0) { $0 + $1.rows.count }
    if fastWaits.isEmpty { return "Over \(requestCount) requests, there is no winner" }
    let omitted = groups.flatMap { $0.troubles }.map { $0 + "s" }
    let scope = omitted.isEmpty ? "Over \(requestCount) requests" : "Without \(omitted.joined(separator: " and "))"
    let fast = meanText(fastWaits)
    let classic = meanText(classicWaits)
    let result =
      switch winner {
      case .fast?: "the fast track wins: mean \(fast) against \(classic)"
      case .classic?: "classic Raft wins: mean \(classic) against \(fast)"
      case nil: "the means tie: fast \(fast), classic \(classic)"
      }
    return "\(scope), \(result)"
  }

  /// A heading, and a row for each class of requests. A lane's mean and worst wait are those of the requests that it answered.
  package var table: [[String]] {
    let hasFailures = groups.contains { group in group.rows.contains { !$0.isAnswered } }
    func heading(of lane: String) -> [String] { ["\(lane) mean", "worst"] + (hasFailures ? ["failed"] : []) }
    func cells(_ lane: [RaceProgress]) -> [String] {
      let waits = lane.filter { $0.isAnswered }.map { $0.microseconds }
      let times = waits.max().map { [meanText(waits), precision.text($0)] } ?? ["", ""]
      return times + (hasFailures ? ["\(lane.count - waits.count)"] : [])
    }
    let rows = groups.map { group -> [String] in
      let start = [group.name, "\(group.rows.count)"]
      return start + cells(group.rows.map { $0.fastProgress }) + cells(group.rows.map { $0.classicProgress })
    }
    return [["", "count"] + heading(of: "fast") + heading(of: "classic")] + rows
  }

  /// The table's counts as sentences, and what a mean hides. For where there is no room for the table.
  package var details: [String] {
    let slowerCount = groups.first { $0.kind == .slower }?.rows.count ?? 0
    var sentences: [String] = []
    var scope = ""
    if let apart = groups.first(where: { $0.kind == .setApart }) {
      sentences.append("\(apart.rows.count) met \(apart.troubles.first == "outage" ? "an" : "a") \(apart.name).")
      scope = " of the other \(fastWaits.count)"
    }
    let rows = groups.flatMap { $0.rows }
    let failures = [rows.count { !$0.fast.isAnswered }, rows.count { !$0.classic.isAnswered }]
    if failures != [0, 0] { sentences.append("Unanswered: fast \(failures[0]), classic \(failures[1]).") }
    guard fastWaits.count > 1, let fast = fastWaits.last, let classic = classicWaits.last else { return sentences }
    if slowerCount > 0 { sentences.append("\(slowerCount)\(scope) \(slowerCount == 1 ? "was" : "were") slower on the fast track.") }
    return sentences + ["Worst\(scope): fast \(precision.text(fast)), classic \(precision.text(classic))."]
  }

  /// What stands in for the verdict until every request has ended. It has no full stop.
  static func progress(_ count: Int, of total: Int) -> String { "Comparing the tracks: \(count) of \(total) requests made" }

  private func meanText(_ waits: [UInt64]) -> String { precision.text(Self.mean(of: waits)) }

  private static func mean(of waits: [UInt64]) -> UInt64 { waits.reduce(0, +) / UInt64(max(waits.count, 1)) }
}

extension RaceRow {
  var isAnswered: Bool { fast.isAnswered && classic.isAnswered }

  /// Whether the comparison sets the request apart.
  package var isInterrupted: Bool {
    [fastProgress.wait, classicProgress.wait].contains { [.election, .restart, .quorum].contains($0) }
  }
}
