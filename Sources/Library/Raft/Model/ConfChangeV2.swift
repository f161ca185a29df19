/// A configuration change that affects any number of members (etcd/raft's `ConfChangeV2`). An empty change is a request to leave the joint
/// configuration.
public struct ConfChangeV2: Hashable, Sendable {
  /// How the change uses joint consensus.
  public var transition: ConfChangeTransition
  /// The operations to perform, in order.
  public var changes: [ConfChangeSingle]
  /// Opaque application data.
  public var context: [UInt8]

  /// Creates a configuration change. With the default arguments, the change is a request to leave a joint configuration.
  public init(transition: ConfChangeTransition = .auto, changes: [ConfChangeSingle] = [], context: [UInt8] = []) {
    self.transition = transition
    self.changes = changes
    self.context = context
  }

  /// Whether the change is a request to leave a joint configuration.
  public var leavesJoint: Bool { transition == .auto && changes.isEmpty }

  /// Whether the change needs a joint configuration and, if so, whether the leader leaves it automatically.
  public var entersJoint: (autoLeave: Bool, useJoint: Bool) {
    guard transition != .auto || changes.count > 1 else { return (false, false) }
    switch transition {
    case .auto, .jointImplicit: return (true, true)
    case .jointExplicit: return (false, true)
    }
  }
}
