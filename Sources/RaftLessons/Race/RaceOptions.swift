import RaftSimulation

/// The conditions of a race. They are the same in both lanes.
public struct RaceOptions: Hashable, Sendable {
  /// Nil keeps the latencies of the cluster that the race started from.
  public var network: NetworkPlan?
  /// The number of messages lost per thousand on each link.
  public var lossPermille: Int = 0
  /// Whether the fast lane's leader appends a proposal as soon as it arrives.
  public var appendsEagerly: Bool

  public init(for settings: ClusterSettings) { appendsEagerly = settings.appendsEagerly }

  func applied(to settings: ClusterSettings) -> ClusterSettings {
    var settings: ClusterSettings = settings
    settings.appendsEagerly = appendsEagerly
    guard let network else { return settings }
    // The last node goes to the plan's last site, which is the remote one. The others share the remaining sites.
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
