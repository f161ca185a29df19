import Raft
import Simulation

/// A cluster configuration and its quorum sizes.
package struct MembershipView: Hashable, Sendable {
  /// A configuration change that is in the leader's log but hasn't been applied.
  package struct Pending: Hashable, Sendable {
    package var index: LogIndex
    /// A short label for the change, such as `+S6`.
    package var tag: String
  }

  /// The voters. In a joint configuration, these are the incoming voters.
  package var voters: [NodeID]
  /// The voters of the outgoing half; empty unless the configuration is joint.
  package var votersOutgoing: [NodeID]
  package var learners: [NodeID]
  /// The outgoing voters that become learners when the cluster leaves the joint configuration.
  package var learnersNext: [NodeID]
  /// Whether the leader leaves the joint configuration automatically.
  package var autoLeave: Bool
  /// The classic quorum of ``voters``.
  package var classicQuorum: Int
  /// The fast quorum of ``voters``.
  package var fastQuorum: Int
  /// The classic quorum of ``votersOutgoing``; 0 unless the configuration is joint.
  package var classicQuorumOutgoing: Int
  /// The change that the leader has yet to apply, if any.
  package var pending: Pending?
  /// The index of the no-op that follows the last membership change, or nil once it is committed on the classic track. The fast track is
  /// closed until then (rule R14).
  package var barrier: LogIndex?

  package init(_ cluster: Cluster) {
    let leader: SimulatedNode? = cluster.leaderNode
    let source: SimulatedNode? = leader ?? cluster.nodes.max { $0.application.appliedIndex < $1.application.appliedIndex }
    let state: ConfState = source?.raft?.replica.tracker.config.confState ?? source?.confState ?? cluster.initialConfState
    voters = state.voters
    votersOutgoing = state.votersOutgoing
    learners = state.learners
    learnersNext = state.learnersNext
    autoLeave = state.autoLeave
    let broken: BrokenRules = cluster.settings.mutants.broken
    classicQuorum = QuorumSize.classic(voters: voters.count, broken: broken)
    fastQuorum = QuorumSize.fast(voters: voters.count, broken: broken)
    classicQuorumOutgoing = votersOutgoing.isEmpty ? 0 : QuorumSize.classic(voters: votersOutgoing.count, broken: broken)
    guard let raft = leader?.raft else { return }
    let log = raft.replica.log
    if log.applied < log.lastIndex {
      let change: Entry? = (log.applied + 1...log.lastIndex).lazy.compactMap { log.entry(at: $0) }.first { $0.kind.isConfChange }
      pending = change.map { Pending(index: $0.index, tag: EntryValue($0).tag) }
    }
    if raft.fastStatus.barrier > log.committed { barrier = raft.fastStatus.barrier }
  }

  /// Whether this is a joint configuration.
  package var isJoint: Bool { !votersOutgoing.isEmpty }

  /// Whether every member is a voter and no change is in progress.
  package var isPlain: Bool { !isJoint && learners.isEmpty && pending == nil && barrier == nil }

  /// A node's role in this configuration.
  package func standing(of node: NodeID) -> MemberRole {
    switch (voters.contains(node), votersOutgoing.contains(node)) {
    case (true, true): .voter
    case (true, false): isJoint ? .incoming : .voter
    case (false, true): .outgoing
    case (false, false): learners.contains(node) ? .learner : .none
    }
  }

  /// The roles that a node can have in a configuration.
  package enum MemberRole: Hashable, Sendable {
    /// A voter. In a joint configuration, it is in both halves.
    case voter
    /// A voter in the incoming half only, so it is joining.
    case incoming
    /// A voter in the outgoing half only, so it is leaving or becoming a learner.
    case outgoing
    /// A member that replicates the log but doesn't vote.
    case learner
    /// Not a member.
    case none
  }
}
