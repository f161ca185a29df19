import Raft
import Runs
import Simulation
import TextFormats

/// Compares what the same requests waited in each mode. Results and the race both show this one.
package struct WaitComparison: Sendable {
  private enum Kind: CaseIterable {
    case notSlower, slower
    /// A mode failed it, or it waited for an election or a repair. How long that takes is chance.
    case setApart

    init(_ row: RaceRow) {
      guard row.isAnsweredInEveryMode && !row.isInterruptedInAnyMode else {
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
      let outage = rows.contains { $0.isInterruptedInAnyMode } ? ["outage"] : []
      return outage + (rows.contains { !$0.isInterruptedInAnyMode && !$0.isAnsweredInEveryMode } ? ["failure"] : [])
    }

    var name: String {
      switch kind {
      case .notSlower: "fast keeps up"
      case .slower: "fast is slower"
      case .setApart: troubles.joined(separator: " or ")
      }
    }
  }

  /// Nil if no request is judged.
  package let ranking: ModeRanking?
  private let judged: [RaceRow]
  /// Every request is in exactly one.
  private let groups: [Group]
  private let fastMode: ComparedMode
  private let precision: RacePrecision

  /// Returns nil for fewer than two requests.
  package init?(_ rows: [RaceRow]) {
    guard rows.count > 1 else { return nil }
    groups = Kind.allCases.map { kind in Group(kind: kind, rows: rows.filter { Kind($0) == kind }) }.filter { !$0.rows.isEmpty }
    judged = groups.filter { $0.kind != .setApart }.flatMap { $0.rows }
    ranking = ModeRanking(judged)
    fastMode = rows[0].fastMode
    precision = rows[0].precision
  }

  /// The waits of the judged requests, in microseconds and in ascending order.
  package func waits(in mode: ComparedMode) -> [UInt64] { judged.compactMap { $0.progress(in: mode)?.microseconds }.sorted() }

  /// Has no full stop.
  package var verdict: String {
    let requestCount = groups.reduce(0) { $0 + $1.rows.count }
    guard let ranking else { return "Over \(requestCount) requests, there is no winner" }
    let omitted = groups.flatMap { $0.troubles }.map { $0 + "s" }
    let scope = omitted.isEmpty ? "Over \(requestCount) requests" : "Without \(omitted.joined(separator: " and "))"
    return "\(scope), \(ranking.verdict)"
  }

  /// The figures behind the verdict in one line, for where there are no bars.
  package var summary: String {
    guard let ranking else { return verdict + "." }
    let means = ranking.ranked.map { "\($0 == .classic ? "classic" : $0.name) \(precision.text(ranking.mean(in: $0)))" }
    return "Mean of \(counted(judged.count, "wait")): \(means.joined(separator: ", "))."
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
      scope = " of the other \(judged.count)"
    }
    let rows = groups.flatMap { $0.rows }
    let failures = rows[0].modes.compactMap { mode -> String? in
      let count = rows.count { $0.progress(in: mode)?.isAnswered != true }
      return count == 0 ? nil : "\(mode.name) \(count)"
    }
    if !failures.isEmpty { sentences.append("Unanswered: \(failures.joined(separator: ", ")).") }
    guard judged.count > 1, let fast = waits(in: fastMode).last, let classic = waits(in: .classic).last else { return sentences }
    if slowerCount > 0 {
      sentences.append("\(slowerCount)\(scope) \(slowerCount == 1 ? "was" : "were") slower \(fastMode.circumstance) than in classic Raft.")
    }
    return sentences + ["Worst\(scope): \(fastMode.name) \(precision.text(fast)), classic Raft \(precision.text(classic))."]
  }

  /// What stands in for the verdict until every request has ended. It has no full stop.
  static func progress(_ count: Int, of total: Int) -> String { "Comparing the tracks: \(count) of \(total) requests made" }

  private func meanText(_ waits: [UInt64]) -> String { precision.text(waits.reduce(0, +) / UInt64(max(waits.count, 1))) }
}

extension RaceRow {
  var isAnswered: Bool { fast.isAnswered && classic.isAnswered }

  /// Whether the request met an outage in one of the two lanes.
  package var isInterrupted: Bool { fastProgress.isInterrupted || classicProgress.isInterrupted }

  var isAnsweredInEveryMode: Bool { modes.allSatisfy { progress(in: $0)?.isAnswered == true } }
  var isInterruptedInAnyMode: Bool { modes.contains { progress(in: $0)?.isInterrupted == true } }
}

extension RaceProgress {
  fileprivate var isInterrupted: Bool { [.election, .restart, .quorum].contains(wait) }
}
