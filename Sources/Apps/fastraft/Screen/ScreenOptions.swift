import ArgumentParser
import LatencyTables
import Races
import Raft
import Simulation
import UserFiles

/// The options that only `fastraft` without a subcommand accepts.
struct ScreenOptions: ParsableArguments {
  @Option(
    name: .long, parsing: .unconditional,
    help: ArgumentHelp("The number of nodes, from 1 to \(ClusterSettings.nodeCountMax). (default: 5)", valueName: "count"),
    transform: nodeCount)
  var nodes: Int?

  @Option(
    name: .long, parsing: .unconditional,
    help: ArgumentHelp("The random seed. (default: 1)", valueName: "number"), transform: seed)
  var seed: UInt64?

  @Flag(name: .long, help: "Use classic Raft, without the fast track.")
  var classic = false

  @Flag(name: .long, help: "Use the settings of real nodes, which are those of Config.recommended(id:).")
  var recommended: Bool = false

  @Flag(name: .long, help: "Use the fast track with five optional settings, instead of the paper's rules.")
  var tuned: Bool = false

  @Flag(name: .long, help: "Use direct commits: a proposer counts acknowledgements and votes itself.")
  var direct: Bool = false

  @Option(
    name: .long,
    help: ArgumentHelp(
      "A table of round trips in milliseconds, whose sites get a node each, or a built-in network: datacenter, regions or far.",
      valueName: "network"),
    completion: .file())
  var network: String?

  @Option(name: .long, help: SiteNetwork.sitesHelp)
  var sites: String?

  @Flag(
    name: .long,
    help: """
      Print text instead of opening the interactive screen. Commands are read from standard input, and an empty line advances one step.
      """)
  var plain = false

  @Option(name: .long, help: ArgumentHelp("The slide at which to present a talk: its number or its heading.", valueName: "page"))
  var page: String?

  /// Whether any option for a new cluster was given.
  var describesCluster: Bool { nodes != nil || seed != nil || classic || recommended || tuned || direct || network != nil }

  func validate() throws {
    if recommended && classic { throw ValidationError("--recommended cannot be combined with --classic") }
    if tuned && classic { throw ValidationError("--tuned cannot be combined with --classic") }
    if direct && classic { throw ValidationError("--direct cannot be combined with --classic") }
  }

  /// Returns the settings for a new cluster. Options that were not given are taken from the configuration file.
  func settings(_ configuration: Configuration) throws -> ClusterSettings {
    var settings = ClusterSettings(
      nodeCount: nodes ?? configuration.nodes ?? 5, seed: seed ?? configuration.seed.map(UInt64.init) ?? 1, fastPath: !classic)
    if tuned { settings.options = .tuned }
    settings.options[.direct] = direct
    if recommended { settings.adoptRecommended() }
    if let network, let plan = NetworkPlan.named(network, sites: sites), !TextFile.exists(network) {
      plan.apply(to: &settings)
    } else if let network {
      let reading = try SiteNetwork.load(network, sites: sites)
      Output.error("fastraft: note: \(network): \(reading.summary)")
      let comparison = try SiteComparison(reading.network, modes: [.classic])
      comparison.network.apply(to: &settings, leader: comparison.bestLeader(.classic))
    }
    return settings
  }

  private static func nodeCount(_ text: String) throws -> Int {
    guard let count = Int(text), (1...ClusterSettings.nodeCountMax).contains(count) else {
      throw ValidationError("expected a number from 1 to \(ClusterSettings.nodeCountMax)")
    }
    return count
  }

  private static func seed(_ text: String) throws -> UInt64 {
    guard let seed = UInt64(text) else { throw ValidationError("expected a whole number from 0 to \(UInt64.max)") }
    return seed
  }
}
