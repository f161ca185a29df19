import RaftSimulation

/// The conditions of a race. They apply to both clusters.
public struct RaceOptions: Hashable, Sendable {
  /// The network to simulate. Nil keeps the latencies of the run that the race started from.
  public var network: NetworkPlan?
  /// The number of messages lost per thousand on each link.
  public var lossPermille: Int = 0
  /// Whether the leader of the fast-track cluster appends a proposal as soon as it arrives, without waiting for votes.
  public var appendsEagerly: Bool
  /// Whether a proposer in the fast-track cluster counts acknowledgements and votes itself (rule E6).
  public var commitsDirectly: Bool

  public init(for settings: ClusterSettings) {
    appendsEagerly = settings.options[.eager]
    commitsDirectly = settings.options[.direct]
  }

  func applied(to settings: ClusterSettings) -> ClusterSettings {
    var settings: ClusterSettings = settings
    settings.options[.eager] = appendsEagerly
    settings.options[.direct] = commitsDirectly
    guard let network else { return settings }
    settings.siteNames = []
    // Place the last node at the network plan's last location, which is the remote one. The other nodes share the remaining locations.
    let last: Int = network.microseconds.count - 1
    let sites: [Int] = (0..<settings.nodeCount).map { $0 == settings.nodeCount - 1 ? last : $0 % last }
    let withinSite: UInt64 = NetworkPlan.datacenter.microseconds[0][1]
    settings.latencyMatrix = sites.indices.map { from in
      sites.indices.map { to in from == to ? 0 : max(network.microseconds[sites[from]][sites[to]], withinSite) }
    }
    settings.jitterMicroseconds = network.jitterMicroseconds
    settings.tickMicroseconds = network.tickMicroseconds
    return settings
  }
}
