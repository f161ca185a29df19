/// The variant of the protocol that a node runs. Users get ``standard`` or ``published``. The single switches exist because lessons teach
/// the plain rules, and a scenario can turn each improvement on by itself.
///
/// Nodes of one cluster may differ in any of these. `Documentation/Internals/Rules.md` states each rule under its number.
package struct ProtocolRules: Hashable, Sendable {
  package var legacy = Legacy()

  // MARK: Either track

  /// Rule E8: vote requests and their rejections carry the sender's commit index.
  package var sharesCommitInElections: Bool = false
  /// Rule E9: granted votes carry the commit index too, and a snapshot is sent and restored even if it does not name the receiver.
  package var avoidsMembershipStalls: Bool = false
  /// Rule E11: refusing a vote does not restart the election timer, as in Figure 2 of the Raft paper.
  package var keepsElectionTimer: Bool = false
  /// Whether a request from an older term goes unanswered, as in etcd/raft. Figure 2 of the Raft paper refuses it, with the current term.
  package var ignoresOlderTerms: Bool = false
  /// Whether the appends, acknowledgements, fast proposals and fast votes in one `Ready` become one message per peer and kind.
  package var mergesMessages: Bool = false
  /// Whether a leader sends new entries at once even if they need several appends, and resends entries only as fast as they are
  /// acknowledged. With ``movesLosers``, a follower also waits for the offer of moves before it proposes fast (rule E10.3).
  package var avoidsDelays: Bool = false
  /// Rules T1 to T5: the leader answers reads under a timed lease, whatever `Config.readOnlyOption` says.
  package var usesTimedLeases: Bool = false
  /// Whether `ReadOnlyOption.leaseBased` turns ``usesTimedLeases`` on. Validation resolves this, so it is never stored.
  package var timesEveryLease: Bool = false

  // MARK: The fast track

  /// Whether a node sends its proposals through the leader while other nodes are proposing.
  package var yieldsUnderContention: Bool = false
  /// Rule E1: the leader appends a proposal as soon as it arrives, instead of waiting for a classic quorum of votes.
  package var appendsEagerly: Bool = false
  /// Rule E2: votes carry a content ID and a digest instead of the payload.
  package var votesByContentID: Bool = false
  /// Rule E3: a proposer that lags or was removed learns outcomes from rejections, and sends new proposals through the leader.
  package var avoidsStalls: Bool = false
  /// Rules E4 and E5: a proposal targets only one index, and only for a limited time.
  package var boundsProposals: Bool = false
  /// Rules E6 and E7: a follower learns that its proposal is committed straight from the voters.
  package var commitsDirectly: Bool = false
  /// Rule E10: the leader appends the loser of a collision at once. It needs ``appendsEagerly``, ``avoidsStalls``, ``boundsProposals``
  /// and ``commitsDirectly``.
  package var movesLosers: Bool = false
  /// Rule L4: how many earlier votes each vote message repeats, in case they were lost.
  package var fastVoteRepeatsMax: Int = 4
  /// Rule L3: the ticks after which the leader decides an index without a quorum of votes.
  package var fastDecisionTicks: Int = 2
  /// Rule L1: the fewest ticks after which a proposer resends a proposal whose outcome it does not know.
  package var fastRetransmitTicks: Int = 3
  /// Rule L1: the longest random backoff, in ticks, before a proposal that lost its index is retried.
  package var fastBackOffTicksMax: Int = 16
}

extension ProtocolRules {
  /// The rules of the Raft paper or, on the fast track, those of the Fast Raft paper.
  package static let published = ProtocolRules()

  /// Every improvement that is known.
  package static let standard: ProtocolRules = {
    var rules = ProtocolRules()
    rules.tune()
    rules.yieldsUnderContention = true
    rules.sharesCommitInElections = true
    rules.avoidsMembershipStalls = true
    rules.keepsElectionTimer = true
    rules.avoidsDelays = true
    rules.timesEveryLease = true
    rules.commitsDirectly = true
    rules.movesLosers = true
    return rules
  }()

  /// Turns on rules E1 to E5 and message merging, the five settings that scenarios and stored runs call `tuned`.
  package mutating func tune() {
    appendsEagerly = true
    avoidsStalls = true
    votesByContentID = true
    mergesMessages = true
    boundsProposals = true
  }
}
