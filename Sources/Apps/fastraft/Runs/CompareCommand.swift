import ArgumentParser
import LatencyTables
import Platform
import Races
import Simulation
import Tables
import TextFormats
import Trials

/// `fastraft compare`: measures classic Raft, the paper's rules, direct commits alone and the recommended settings.
struct Compare: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "compare",
    abstract: "Compare classic Raft with the fast track and its variants, using the same seeds, networks and loss rates.",
    discussion: """
      With --network FILE, finds the best leader among your sites, and shows how long a write at each site waits in each mode. The file \
      has round trips in milliseconds, as a matrix (CSV, tabs or Markdown), as JSON or as lines such as "Paris Tokyo 218". Nothing is \
      random in that simulation, so --seeds and --rounds have no effect without --sync.

      Otherwise, simulates five nodes with S1 as the leader. \
      First each follower proposes on its own, then the leader does, and then all followers \
      propose at once. The row "follower" pools the results of the four followers. In the row "busy", one client writes back to back at \
      the leader for an election timeout, and each follower makes one proposal per seed that collides with those writes.

      The modes are classic Raft, Fast Raft under the paper's rules, direct commits alone and the recommended settings. The row \
      "direct only" is the recommended settings with fast proposals suspended, so only what "recommended" gains on it is due to the fast \
      track. Except under the paper's rules, proposers that keep colliding go through the leader. \
      The last two columns name the proposer that fares worst, and give its mean wait relative to classic Raft.

      Latency is measured until the leader commits, until the proposer learns of the commit, and until every node has learned of it. It is \
      reported in simulated milliseconds. The message delays until the commit and until the answer are counted as in the Results pane. \
      A client retries a lost write on the timer with which a node resends a fast proposal. Messages and bytes are per \
      proposal and exclude heartbeats. Bytes are those of the encoded messages, without the transport's framing.

      In JSON, the four modes are "classic", "fast", "suspended" and "recommended". It also has two variants of the paper's rules. In \
      "eager", the leader appends a proposal without waiting for votes. "tuned" also adds stall avoidance, votes by content ID, merged \
      messages and bounded proposals.

      With --sync, each disk takes that long to sync, and writes are asynchronous. The report then compares each write's wait until it is \
      applied with the same write's in classic Raft, without jitter, and also with nodes that crashed before or after \
      the election. With a file, the first site leads. With --loss, it compares the mean waits instead.

      The same seeds give the same output. Exit status: 0 success; 1 a proposal was not committed; 2 the file is unusable; \
      64 a bad argument.
      """)

  @Option(
    name: .long,
    help: ArgumentHelp("The number of times to repeat each measurement, each time with a different random seed.", valueName: "count"))
  var seeds = 5

  @Option(name: .long, help: ArgumentHelp("The number of proposal rounds per seed.", valueName: "count"))
  var rounds = 40

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The message loss rates to test, as percentages separated by commas. (default: 0,1,5,10, or 0 with --sync)", valueName: "percents"))
  var loss: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      """
      A file of round trips, or one of the built-in networks: datacenter (all nodes close together), regions (five regions around the \
      world) or far (one distant node). (default: all three)
      """, valueName: "network"), completion: .file())
  var network: String?

  @Option(name: .long, help: SiteNetwork.sitesHelp)
  var sites: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The time that a disk takes to sync, such as 2 or 0.5. With 0, the report is the same without disks.", valueName: "milliseconds"))
  var sync: Double?

  @Flag(
    name: .long, help: "Add direct commits: by acknowledgements only (\"acks\"), and by votes too (\"direct\").")
  var direct: Bool = false

  @Flag(name: .long, help: "Leave the variants \"eager\" and \"tuned\" out of the JSON, which is quicker.")
  var recommended: Bool = false

  @Flag(name: .long, help: "Measure clusters in which only a bare majority of the nodes is up.")
  var degraded = false

  @Flag(name: .long, help: "Print JSON.")
  var json = false

  mutating func validate() throws {
    if !(1...1000).contains(seeds) { throw ValidationError("--seeds \(seeds): expected a number from 1 to 1000") }
    if !(1...1000).contains(rounds) { throw ValidationError("--rounds \(rounds): expected a number from 1 to 1000") }
    if let loss, losses == nil { throw ValidationError("--loss \(loss): expected percentages from 0 to 50, such as 0,1,5,10") }
    try validateSync()
    try SiteNetwork.validate(sites: sites, file: network)
    if networkFile == nil {
      network = try network.map(Self.builtInNetwork)
    } else if degraded {
      throw ValidationError("--degraded does not apply to a file; expected a built-in network")
    } else if sync == nil && loss != nil && losses != [0] {
      throw ValidationError("--loss does not apply to a file without --sync; expected --sync 0, or a built-in network")
    }
  }

  private static func builtInNetwork(named name: String) throws -> String {
    let names = NetworkPlan.all.map(\.name)
    if let match = Keyword.match(name, in: names) { return match }
    let expected = "no such file; expected a file of round trips, or one of \(names.joined(separator: " "))"
    throw ValidationError("--network \(name): \(Keyword.hint(for: name, in: names, otherwise: expected))")
  }

  private func validateSync() throws {
    guard let sync else { return }
    if !(0...1000).contains(sync) { throw ValidationError("--sync \(sync): expected milliseconds from 0 to 1000") }
    if degraded { throw ValidationError("--sync cannot be combined with --degraded; expected one of them") }
    if direct { throw ValidationError("--sync cannot be combined with --direct; expected one of them") }
  }

  /// The value of `--network`, unless it is meant as the name of a built-in network.
  private var networkFile: String? {
    guard let network, sites == nil else { return network }
    if NetworkPlan.named(network, sites: sites) != nil { return nil }
    let isPath = network.contains(text: ".") || network.contains(text: "/")
    return isPath || TextFile.exists(network) ? network : nil
  }

  private var plans: [NetworkPlan] { NetworkPlan.all.filter { network == nil || $0.name == network } }

  private var losses: [Int]? {
    let percents = (loss ?? (sync == nil ? "0,1,5,10" : "0")).split(separator: ",", omittingEmptySubsequences: false).map { Int($0) }
    let valid = percents.compactMap { $0 }.filter { (0...50).contains($0) }
    return valid.count == percents.count && !valid.isEmpty ? valid : nil
  }

  func run() throws {
    if let sync { return try compareWaits(syncMicroseconds: UInt64((sync * 1000).rounded())) }
    if let networkFile { return try compareSites(SiteNetwork.load(networkFile, sites: sites)) }
    let variants: [ComparedMode] = json && !recommended ? [.eager, .tuned] : []
    let modes: [ComparedMode] = ComparedMode.main + variants + (direct ? [.acks, .direct] : [])
    let range = 1...UInt64(seeds)
    let figures: [TrackFigures]
    if degraded {
      var progress = ProgressLine(stepCount: DegradedComparison.clusters.count * DegradedComparison.windows.count)
      let rows = DegradedComparison.clusters.flatMap { cluster in
        DegradedComparison.windows.map { window in
          progress.during {
            DegradedComparison(nodeCount: cluster.nodeCount, downCount: cluster.downCount, window: window, seeds: range, modes: modes)
          }
        }
      }
      try CompareReport(modes: modes).write(rows, json: json)
      figures = rows.flatMap(\.figures.values)
    } else {
      var progress = ProgressLine(stepCount: plans.count * (losses ?? []).count)
      let rows: [TrackComparison] = plans.flatMap { plan -> [TrackComparison] in
        let workloads: [TrackWorkload] = [.follower, .leader, .contended] + plan.followers.map(TrackWorkload.node) + [.busy]
        let byLoss: [[TrackComparison]] = (losses ?? []).map { loss in
          progress.during {
            TrackComparison.measure(
              workloads, plan: plan, lossPermille: loss * 10, seeds: range, rounds: rounds, modes: modes, countsDelays: !json)
          }
        }
        return workloads.indices.flatMap { position in byLoss.map { $0[position] } }
      }
      try CompareReport(modes: modes).write(rows, json: json)
      figures = rows.flatMap(\.figures.values)
    }
    if figures.contains(where: { $0.committedCount < $0.proposalCount }) { throw ExitCode(1) }
  }

  private func compareWaits(syncMicroseconds: UInt64) throws {
    let networks: [WaitReport.Network] =
      if let networkFile {
        [WaitReport.Network(try SiteNetwork.load(networkFile, sites: sites).network, file: networkFile)]
      } else {
        plans.map { WaitReport.Network($0) }
      }
    var report = WaitReport(syncMicroseconds: syncMicroseconds)
    let percents: [Int] = losses ?? []
    var progress = ProgressLine(stepCount: networks.count * percents.count)
    for network in networks {
      for percent in percents {
        let table: WaitTable = progress.during {
          WaitTable(
            network: network.settings, syncMicroseconds: syncMicroseconds, lossPercent: percent, seeds: 1...UInt64(seeds),
            writeCount: rounds)
        }
        report.add(table, on: network)
      }
    }
    try json ? report.writeJSON() : report.write()
    if report.hasUnansweredWrite { throw ExitCode(1) }
  }

  private func compareSites(_ reading: TableReading) throws {
    let modes = direct ? SiteComparison.modes : ComparedMode.main
    let report: SiteReport
    do { report = SiteReport(try SiteComparison(reading.network), reading: reading, modes: modes) } catch {
      throw Failure.failed(error.description)
    }
    try json ? report.writeJSON() : report.write()
  }
}
