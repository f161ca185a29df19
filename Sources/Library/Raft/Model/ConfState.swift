/// A membership configuration as stored in snapshots (etcd/raft's `ConfState`). All lists are sorted by ID.
public struct ConfState: Hashable, Sendable {
  /// The voters. In a joint configuration, these are the incoming voters.
  public var voters: [NodeID]
  /// Members that replicate the log but don't vote.
  public var learners: [NodeID]
  /// The outgoing voters. Empty unless the configuration is joint.
  public var votersOutgoing: [NodeID]
  /// Outgoing voters that become learners when the cluster leaves the joint configuration.
  public var learnersNext: [NodeID]
  /// Whether the leader automatically leaves the joint configuration as soon as it can.
  public var autoLeave: Bool

  /// Creates a configuration. The parameters other than `voters` and `learners` apply only to joint configurations.
  public init(
    voters: [NodeID] = [], learners: [NodeID] = [], votersOutgoing: [NodeID] = [], learnersNext: [NodeID] = [], autoLeave: Bool = false
  ) {
    self.voters = voters
    self.learners = learners
    self.votersOutgoing = votersOutgoing
    self.learnersNext = learnersNext
    self.autoLeave = autoLeave
  }
}

extension ConfState {
  /// Whether `node` is a voter (incoming or outgoing) or a learner.
  package func names(_ node: NodeID) -> Bool { voters.contains(node) || learners.contains(node) || votersOutgoing.contains(node) }
}

extension ConfState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(byName: voters)
    encoder.encode(byName: learners)
    encoder.encode(byName: votersOutgoing)
    encoder.encode(byName: learnersNext)
    encoder.encode(autoLeave)
  }
}

extension ConfState: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&voters)
    archive.serialize(&learners)
    archive.serialize(&votersOutgoing)
    archive.serialize(&learnersNext)
    archive.serialize(&autoLeave)
  }
}
