/// A node's active membership configuration (etcd/raft's `tracker.Config`).
public struct TrackerConfig: Hashable, Sendable {
  /// The voters. There are two sets during a joint change.
  public var voters: JointConfig
  /// Whether the leader automatically leaves a joint configuration.
  public var autoLeave: Bool
  /// Members that replicate the log but don't vote. A learner is never also an incoming or outgoing voter.
  public var learners: NodeIDSet
  /// Outgoing voters that become learners when the cluster leaves the joint configuration. Until then they still vote.
  public var learnersNext: NodeIDSet

  /// Creates a configuration. `learnersNext` and `autoLeave` apply only to a joint configuration.
  public init(
    voters: JointConfig = JointConfig(), learners: NodeIDSet = [], learnersNext: NodeIDSet = [], autoLeave: Bool = false
  ) {
    self.voters = voters
    self.learners = learners
    self.learnersNext = learnersNext
    self.autoLeave = autoLeave
  }

  /// The configuration in its stored form.
  public var confState: ConfState {
    ConfState(
      voters: voters.incoming.voters.ids, learners: learners.ids, votersOutgoing: voters.outgoing.voters.ids,
      learnersNext: learnersNext.ids, autoLeave: autoLeave)
  }
}

extension TrackerConfig: CustomStringConvertible {
  /// The configuration in etcd/raft's format, such as `voters=(1 2 3)&&(1) learners=(4) learners_next=(5) autoleave`.
  public var description: String {
    var text = "voters=\(voters)"
    if !learners.isEmpty { text += " learners=\(learners)" }
    if !learnersNext.isEmpty { text += " learners_next=\(learnersNext)" }
    if autoLeave { text += " autoleave" }
    return text
  }
}

extension TrackerConfig: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(byName: voters.incoming.voters.ids)
    encoder.encode(byName: voters.outgoing.voters.ids)
    encoder.encode(byName: learners.ids)
    encoder.encode(byName: learnersNext.ids)
    encoder.encode(autoLeave)
  }
}

extension TrackerConfig: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&voters.incoming.voters)
    archive.serialize(&voters.outgoing.voters)
    archive.serialize(&learners)
    archive.serialize(&learnersNext)
    archive.serialize(&autoLeave)
  }
}
