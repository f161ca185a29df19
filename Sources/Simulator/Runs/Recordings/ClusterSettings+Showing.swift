import Raft
import Simulation

extension ClusterSettings {
  /// Returns a copy of these settings in which the initial voters include `nodes`. The array must be sorted. A node that is not an initial
  /// voter is added to the cluster when its recording begins.
  func showing(_ nodes: [NodeID]) -> ClusterSettings {
    guard let last: NodeID = nodes.last else { return self }
    var settings: ClusterSettings = self
    settings.recordedIDs = last > NodeID(Self.nodeCountMax) ? Array(nodes.suffix(Self.nodeCountMax)) : []
    settings.nodeCount = settings.recordedIDs.isEmpty ? Int(last) : settings.recordedIDs.count
    return settings
  }
}
