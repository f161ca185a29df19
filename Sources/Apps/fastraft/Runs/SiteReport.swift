import LatencyTables
import Races
import Simulation

/// Prints the results of `fastraft compare --network FILE`.
///
/// The bars use classic Raft's best leader, so that a badly placed leader cannot inflate the gain.
struct SiteReport {
  private static let barWidth: Double = 36
  /// Shorter times get two decimal places.
  private static let shortMilliseconds: Double = 10

  let comparison: SiteComparison
  /// The modes that the text shows. JSON has them all.
  private let modes: [ComparedMode]
  let reading: TableReading
  let leader: Int

  init(_ comparison: SiteComparison, reading: TableReading, modes: [ComparedMode]) {
    self.modes = modes
    self.comparison = comparison
    self.reading = reading
    leader = comparison.bestLeader(.classic)
  }

  var names: [String] { comparison.network.names }
  private var followers: [Int] { names.indices.filter { $0 != leader } }

  func wait(at site: Int, _ mode: ComparedMode) -> Double { Double(comparison[mode, leader: leader].microseconds[site]) }

  func ratio(at site: Int, _ mode: ComparedMode) -> Double { wait(at: site, mode) / wait(at: site, .classic) }

  func write() throws {
    for line in answer + [reading.summary, ""] { try Output.line(line) }
    try Output.line("Time until a write is answered, and its ratio to classic Raft:")
    try ReportFormat.writeTable(bars)
    try ReportFormat.writeTable(legend)
    try Output.line("Mean wait over all sites, for each choice of leader:")
    try ReportFormat.writeTable(leaders)
    try Output.line("Simulated with one write at a time, and no jitter, loss or disk time.")
  }

  private var answer: [String] {
    let classic = followersWait(.classic)
    let recommended = followersWait(.recommended)
    let percent = Int((100 * (1 - recommended / classic)).rounded())
    var lines = [
      "The best leader is \(names[leader]). A write there takes \(time(wait(at: leader, .classic))).",
      "At the other sites, the recommended settings save \(percent)% on average: \(time(recommended)) instead of \(time(classic)).",
      Credit(percentOf: classic, directOnly: followersWait(.directOnly), recommended: recommended).sentence,
    ]
    let other = comparison.bestLeader(.recommended)
    let otherMean = time(comparison[.recommended, leader: other].meanMicroseconds)
    let ownMean = time(comparison[.recommended, leader: leader].meanMicroseconds)
    if otherMean != ownMean {
      lines[0] = "The best leader for classic Raft is \(names[leader]). A write there takes \(time(wait(at: leader, .classic)))."
      lines.append("With those settings, \(names[other]) is a better leader still: \(otherMean) over all sites, not \(ownMean).")
    }
    return lines
  }

  private func followersWait(_ mode: ComparedMode) -> Double { followers.map { wait(at: $0, mode) }.reduce(0, +) / Double(followers.count) }

  private var bars: [[String]] {
    let longest = Double(modes.flatMap { comparison[$0, leader: leader].microseconds }.max() ?? 1)
    var rows: [[String]] = []
    for site in [leader] + followers {
      var labels = site == leader ? [names[site], "(leader)"][...] : [names[site]][...]
      rows.append(["", "", "", "", ""])
      for mode in modes {
        let width = Int((wait(at: site, mode) / longest * Self.barWidth).rounded())
        let bar = String(repeating: mode.barMark, count: max(width, 1))
        rows.append([
          labels.popFirst() ?? "", mode.name, bar, time(wait(at: site, mode)), ReportFormat.hundredths(ratio(at: site, mode)),
        ])
      }
    }
    return rows
  }

  private var legend: [[String]] {
    let rows = modes.map { [$0.name, ReportFormat.number(comparison[$0, leader: leader].messagesPerWrite), $0.summary] }
    return [["mode", "messages", "meaning"]] + rows
  }

  private var leaders: [[String]] {
    let order = names.indices.sorted {
      comparison[.classic, leader: $0].meanMicroseconds < comparison[.classic, leader: $1].meanMicroseconds
    }
    let rows = order.map { site in [names[site]] + modes.map { time(comparison[$0, leader: site].meanMicroseconds) } }
    return [["leader"] + modes.map(\.name)] + rows
  }

  private func time(_ microseconds: Double) -> String {
    let milliseconds = microseconds / 1000
    return (milliseconds < Self.shortMilliseconds ? ReportFormat.hundredths(milliseconds) : ReportFormat.number(milliseconds)) + " ms"
  }
}

extension ComparedMode {
  fileprivate var summary: String {
    switch self {
    case .classic: "classic Raft"
    case .paper: "Fast Raft as published"
    case .eager: "Fast Raft with eager append"
    case .tuned: "Fast Raft with the tuned settings"
    case .acks: "direct commits by acknowledgements only"
    case .direct: "direct commits by acknowledgements or votes, whichever is first"
    case .recommended: "the settings of real nodes: direct commits and the fast track"
    case .directOnly: "direct commits alone: the recommended settings, with fast proposals suspended"
    case .custom: name
    }
  }
}
