import Explanations
import Races
import Simulation

/// Prints the results of `fastraft compare` as tables and charts, or as JSON.
struct CompareReport {
  /// One element of the JSON output.
  private struct Row: Encodable {
    var network: String?
    var proposers: String?
    var lossPercent: Double?
    var nodes: Int?
    var down: Int?
    var window: Int?
    var fast: TrackFigures
    var classic: TrackFigures
    var eager: TrackFigures?
    var tuned: TrackFigures?
    var acks: TrackFigures?
    var direct: TrackFigures?
    var suspended: TrackFigures?
    var recommended: TrackFigures?
  }

  let modes: [ComparedMode]

  /// Prints the results for each network.
  func write(_ rows: [TrackComparison], json: Bool) throws {
    if json {
      return try ReportFormat.write(
        json: rows.map {
          Row(
            network: $0.plan.name, proposers: $0.workload.name, lossPercent: Double($0.lossPermille) / 10, fast: $0[.paper],
            classic: $0[.classic], eager: $0.figures[.eager], tuned: $0.figures[.tuned], acks: $0.figures[.acks],
            direct: $0.figures[.direct], suspended: $0.figures[.directOnly], recommended: $0.figures[.recommended])
        })
    }
    for plan in NetworkPlan.all where rows.contains(where: { $0.plan == plan }) {
      let own: [TrackComparison] = rows.filter { $0.plan == plan }
      let single: [TrackComparison] = own.filter(isOneNode)
      let summary: [TrackComparison] = own.filter { !isOneNode($0) }
      try Output.line("\(plan.title): milliseconds, median/99th percentile; median delays to the commit and the answer")
      var table = [["proposer", "loss", "mode", "leader", "proposer", "everywhere", "delays", "fast", "msgs", "bytes", "worst", "ratio"]]
      for row in summary {
        for mode in modes {
          let condition: [String] = mode == .classic ? [row.workload.name, loss(row)] : ["", ""]
          table.append(condition + [mode.name] + cells(row[mode], row.delays[mode]))
        }
      }
      try ReportFormat.writeTable(table)
      try writeFollowers(single, pooled: summary.filter { $0.workload == .follower })
      try writeChart(summary)
      try writeCredit(summary)
    }
  }

  /// Says how much of classic Raft's mean wait each mechanism saves, at the lowest loss that was measured.
  private func writeCredit(_ rows: [TrackComparison]) throws {
    for (workload, subject) in [(TrackWorkload.follower, "One follower at a time"), (.contended, "All followers at once")] {
      guard let row = rows.filter({ $0.workload == workload }).min(by: { $0.lossPermille < $1.lossPermille }),
        let classic = row[.classic].millisecondsAtProposer?.mean, let directOnly = row[.directOnly].millisecondsAtProposer?.mean,
        let recommended = row[.recommended].millisecondsAtProposer?.mean
      else { continue }
      let credit = Credit(percentOf: classic, directOnly: directOnly, recommended: recommended)
      try Output.line("\(subject), \(loss(row)) loss, mean wait. \(credit.sentence)")
    }
    try Output.line("")
  }

  private func isOneNode(_ row: TrackComparison) -> Bool {
    if case .node = row.workload { true } else { false }
  }

  private func loss(_ row: TrackComparison) -> String { "\(row.lossPermille / 10)%" }

  /// Prints the mean latency of each follower and of all of them together.
  private func writeFollowers(_ single: [TrackComparison], pooled: [TrackComparison]) throws {
    try Output.line("one follower proposing at a time: mean milliseconds until it learns of the commit")
    var table: [[String]] = [["loss", "proposer"] + modes.map(\.name)]
    for all in pooled {
      for row in single.filter({ $0.lossPermille == all.lossPermille }) + [all] {
        let means: [String] = modes.map { mode in row[mode].millisecondsAtProposer.map { ReportFormat.number($0.mean) } ?? "-" }
        table.append([loss(row), isOneNode(row) ? row.workload.name : "mean"] + means)
      }
    }
    try ReportFormat.writeTable(table)
  }

  /// Prints the results for clusters in which only a bare majority of nodes is up.
  func write(_ rows: [DegradedComparison], json: Bool) throws {
    if json {
      return try ReportFormat.write(
        json: rows.map {
          Row(
            nodes: $0.nodeCount, down: $0.downCount, window: $0.window, fast: $0[.paper], classic: $0[.classic], eager: $0.figures[.eager],
            tuned: $0.figures[.tuned], acks: $0.figures[.acks], direct: $0.figures[.direct], suspended: $0.figures[.directOnly],
            recommended: $0.figures[.recommended])
        })
    }
    try Output.line(
      "only a bare majority up, 10 ms between nodes: milliseconds until a follower learns of its commit, median/99th percentile")
    let compared = modes.filter { [.paper, .directOnly, .recommended].contains($0) }
    var table: [[String]] = [
      ["nodes", "down", "window", "committed"] + modes.map(\.name) + compared.map { "\($0.name) extra" }
    ]
    for row in rows {
      let committed: String = modes.map { "\(row[$0].committedCount)/\(row[$0].proposalCount)" }.joined(separator: " ")
      let latencies: [String] = modes.map { pair(row[$0].millisecondsAtProposer) }
      let extras: [String] = compared.map { mode in
        row.extraMilliseconds(mode).map { ($0 > 0 ? "+" : "") + ReportFormat.number($0) } ?? "-"
      }
      table.append(["\(row.nodeCount)", "\(row.downCount)", "\(row.window)", committed] + latencies + extras)
    }
    try ReportFormat.writeTable(table)
  }

  private func cells(_ figures: TrackFigures, _ delays: MedianDelays?) -> [String] {
    [
      pair(figures.millisecondsAtLeader), pair(figures.millisecondsAtProposer), pair(figures.millisecondsEverywhere),
      delays.map { "\($0.committed) \($0.answered)" } ?? "-",
      "\(Int((figures.fastShare * 100).rounded()))%", ReportFormat.number(figures.messagesPerEntry),
      "\(Int(figures.bytesPerEntry.rounded()))",
      figures.worstProposer?.node ?? "-", figures.worstProposer.map { ReportFormat.hundredths($0.ratio) } ?? "-",
    ]
  }

  private func pair(_ spread: TrackFigures.Spread?) -> String {
    spread.map { "\(ReportFormat.number($0.median))/\(ReportFormat.number($0.p99))" } ?? "-"
  }

  /// Draws a bar chart of the proposer's median latency.
  private func writeChart(_ rows: [TrackComparison]) throws {
    let width: Double = 50
    try Output.line("median time until the proposer learns of the commit:")
    var table: [[String]] = []
    for row in rows {
      // Each row has its own scale, because one with collisions can be hundreds of times slower than the others.
      let longest: Double = modes.compactMap { row[$0].millisecondsAtProposer?.median }.max() ?? 0
      for mode in modes {
        let value: Double = row[mode].millisecondsAtProposer?.median ?? 0
        let bar = String(repeating: mode.barMark, count: max(1, Int((value / max(longest, 0.001) * width).rounded())))
        table.append([
          mode == .classic ? "\(row.workload.name) \(loss(row))" : "", mode.name, "\(bar) \(ReportFormat.number(value)) ms",
        ])
      }
    }
    try ReportFormat.writeTable(table)
  }
}
