import Raft
import Simulation

/// The conditions of a race. They apply to both clusters.
package struct RaceOptions: Hashable, Sendable {
  /// A mode that replaces the run's own settings.
  package enum Rules: String, Hashable, Sendable {
    case paper, recommended

    package var phrase: String { self == .paper ? "the paper's rules" : "the recommended settings" }
  }

  package var rules: Rules?
  /// The network to simulate. Nil keeps the latencies of the run that the race started from.
  package var network: NetworkPlan?
  /// The node at the network's remote location. Nil for the last node.
  package var farNode: NodeID?
  /// The number of messages lost per thousand on each link.
  package var lossPermille: Int = 0
  /// Whether the leader of the fast-track cluster appends a proposal as soon as it arrives, without waiting for votes.
  package var appendsEagerly: Bool
  /// Whether a proposer in the fast-track cluster counts acknowledgements and votes itself (rule E6).
  package var commitsDirectly: Bool

  /// If false, the verdict is about the two lanes alone.
  package var comparesAllModes: Bool = true

  package init(for settings: ClusterSettings) {
    appendsEagerly = settings.options[.eager]
    commitsDirectly = settings.options[.direct]
  }

  /// Whether the run's events may take longer in the race.
  var changesTiming: Bool { network != nil || rules != nil }

  mutating func adopt(_ rules: Rules?, over settings: ClusterSettings) {
    self.rules = rules
    let options = applyingRules(to: settings).options
    appendsEagerly = options[.eager]
    commitsDirectly = options[.direct]
  }

  private func applyingRules(to settings: ClusterSettings) -> ClusterSettings {
    var settings = settings
    switch rules {
    case .recommended?: settings.adoptRecommended()
    case .paper?: settings.adoptPapersRules()
    case nil: break
    }
    return settings
  }

  func applied(to settings: ClusterSettings) -> ClusterSettings {
    var settings: ClusterSettings = applyingRules(to: settings)
    settings.options[.eager] = appendsEagerly
    settings.options[.direct] = commitsDirectly
    guard let network else { return settings }
    settings.siteNames = []
    // The network plan's last location is the remote one. The other nodes share the remaining locations.
    let last: Int = network.microseconds.count - 1
    let far: Int = farNode.map { Int($0) - 1 } ?? settings.nodeCount - 1
    let sites: [Int] = (0..<settings.nodeCount).map { $0 == far ? last : $0 % last }
    let withinSite: UInt64 = NetworkPlan.datacenter.microseconds[0][1]
    settings.latencyMatrix = sites.indices.map { from in
      sites.indices.map { to in from == to ? 0 : max(network.microseconds[sites[from]][sites[to]], withinSite) }
    }
    settings.jitterMicroseconds = network.jitterMicroseconds
    settings.tickMicroseconds = network.tickMicroseconds
    return settings
  }
}
