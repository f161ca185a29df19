import LatencyTables
import Races
import Simulation
import Trials

/// Prints the results of `fastraft compare --sync` as tables or as JSON.
struct WaitReport {
  struct Network {
    let name: String
    let title: String
    private(set) var settings = ClusterSettings()

    init(_ plan: NetworkPlan) {
      name = plan.name
      title = plan.title
      plan.apply(to: &settings)
    }

    init(_ sites: SiteNetwork, file: String) {
      name = file
      title = "led by \(sites.names[0])"
      sites.apply(to: &settings, leader: 0)
    }
  }

  /// One element of the JSON output.
  private struct Row: Encodable {
    let network: String
    let syncMilliseconds: Double
    let lossPercent: Int
    let down: Int
    let crashedUnderLeader: Bool
    let load: Double
    let classicMilliseconds: Double
    let recommended: WaitRatios
    let suspended: WaitRatios
  }

  private let syncMilliseconds: Double
  private var tables: [(network: Network, table: WaitTable)] = []

  init(syncMicroseconds: UInt64) { syncMilliseconds = Double(syncMicroseconds) / 1000 }

  mutating func add(_ table: WaitTable, on network: Network) { tables.append((network, table)) }

  var hasUnansweredWrite: Bool {
    tables.flatMap { $0.table.rows }.contains { $0.recommended.unansweredCount > 0 || $0.suspended.unansweredCount > 0 }
  }

  func write() throws {
    for (network, table) in tables {
      let isLossy: Bool = table.lossPercent > 0
      let subject: String =
        isLossy
        ? ", \(table.lossPercent)% loss: the followers' mean wait relative to classic Raft"
        : ": a follower's wait relative to classic Raft, mean and worst"
      let modes: [String] = isLossy ? ["recommended", "suspended"] : ["recommended", "worst", "suspended", "worst"]
      try Output.line("\(network.title), syncs of \(syncMilliseconds) ms\(subject)")
      try ReportFormat.writeTable([["down", "load", "classic ms"] + modes] + table.rows.map { cells(of: $0, isLossy: isLossy) })
    }
    try Output.line("down: the nodes that crashed before the election, the former leader among them; or later, under the new leader")
    try Output.line("load: the writes in each round trip")
    try Output.line("suspended: the recommended settings, but followers propose through the leader (fastProposalsSuspended)")
  }

  func writeJSON() throws {
    let elements: [Row] = tables.flatMap { network, table in
      table.rows.map { row in
        Row(
          network: network.name, syncMilliseconds: syncMilliseconds, lossPercent: table.lossPercent, down: row.outage.downCount,
          crashedUnderLeader: row.outage.isUnderLeader, load: row.load, classicMilliseconds: row.classicMilliseconds,
          recommended: row.recommended, suspended: row.suspended)
      }
    }
    try ReportFormat.write(json: elements)
  }

  private func cells(of row: WaitTable.Row, isLossy: Bool) -> [String] {
    let ratios: [Double] = [row.recommended, row.suspended].flatMap { isLossy ? [$0.overall] : [$0.mean, $0.worst] }
    let down: String = "\(row.outage.downCount)" + (row.outage.isUnderLeader ? " later" : "")
    let situation: [String] = [down, ReportFormat.hundredths(row.load), ReportFormat.number(row.classicMilliseconds)]
    return situation + ratios.map(ReportFormat.hundredths)
  }
}
