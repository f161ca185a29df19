/// The variant of the protocol that a node runs. Users get ``standard`` or ``published``. The single switches exist because lessons teach
/// the plain rules, and stored runs replay with the rules that they were made with.
///
/// Nodes of one cluster may differ in any of these. `Documentation/Internals/Rules.md` states each rule under its number.
package struct ProtocolRules: Hashable, Sendable {
  /// The fixes that every new node has, in the order in which they were made. Only stored runs and etcd/raft's transcripts lack them.
  package enum Revision: UInt8, Hashable, Sendable, Comparable {
    /// Release 0.10 and earlier.
    case original
    /// Rule D1: a node restarts after a write whose parts were stored one by one.
    case restartsFromPartialWrites
    /// Rule D2: with synchronous writes too, an entry is delivered only once it is durable.
    case deliversAfterWrite
    /// Rule D3: a membership change counts as applied only once the application has passed it to the node.
    case awaitsConfChanges
    /// Rule D4: the leader tells a follower where it has appended that follower's proposals.
    case placesForwardedProposals
    /// Rule D5: a leader's messages that promise a write wait for `advance()`.
    case holdsLeaderPromises

    package static let latest: Revision = .holdsLeaderPromises

    package static func < (left: Revision, right: Revision) -> Bool { left.rawValue < right.rawValue }
  }

  package var revision: Revision = .latest

  // MARK: Either track

  /// Rule E8: vote requests and their rejections carry the sender's commit index.
  package var sharesCommitInElections: Bool = false
  /// Rule E9: granted votes carry the commit index too, and a snapshot is sent and restored even if it does not name the receiver.
  package var avoidsMembershipStalls: Bool = false
  /// Rule E11: refusing a vote does not restart the election timer, as in Figure 2 of the Raft paper.
  package var keepsElectionTimer: Bool = false
  /// Whether the appends, acknowledgements, fast proposals and fast votes in one `Ready` become one message per peer and kind.
  package var mergesMessages: Bool = false
  /// Whether a leader sends new entries at once even if they need several appends, and resends entries only as fast as they are
  /// acknowledged. With ``movesLosers``, this adds rules E10.2 and E10.3.
  package var avoidsDelays: Bool = false
  /// Rules T1 to T5: the leader answers reads under a timed lease, whatever `Config.readOnlyOption` says.
  package var usesTimedLeases: Bool = false
  /// Whether `ReadOnlyOption.leaseBased` turns ``usesTimedLeases`` on. Validation resolves this, so it is never stored.
  package var timesEveryLease: Bool = false

  // MARK: The fast track

  /// Whether a node sends its proposals through the leader while other nodes are proposing.
  package var yieldsUnderContention: Bool = true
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
  /// Rule L1: the ticks after which a proposer resends a proposal whose outcome it does not know.
  package var fastRetransmitTicks: Int = 3
  /// Rule L1: the longest random backoff, in ticks, before a proposal that lost its index is retried.
  package var fastBackOffTicksMax: Int = 16

  // MARK: Fixes that early recordings lack

  /// Whether a leader that is the only voter answers its pending reads at the next tick. Release 0.5 waited for a learner's response.
  package var confirmsReadsAlone: Bool = true
  /// Rule E9.3. Release 0.7 lacks it, and so do simulated nodes that stand for release 0.6.
  package var guardsGrantedCommit: Bool = true
  /// Rule R19. Release 0.8 lacks it.
  package var appliesAfterTermIsDurable: Bool = true
  /// Whether `Config.disableProposalForwarding` also stops fast proposals. In release 0.9 it does not.
  package var disablesFastProposals: Bool = true

  // MARK: etcd/raft's unsafe behaviour, for its transcripts

  /// Whether a candidate with asynchronous writes sends its vote requests before its state is durable, against rule R18.
  package var sendsVoteRequestsBeforeDurable: Bool = false
  /// Whether a node accepts snapshots and acknowledgements without a term. A candidate that does so forgets its vote.
  package var takesTermlessMessages: Bool = false
  /// Whether the leader keeps sending a snapshot that a new member keeps rejecting, instead of asking the application for a newer one.
  package var sendsOutgrownSnapshots: Bool = false
  /// Whether the leader of a single voter answers every read at once. Such a read can be stale after a crash or a removal.
  package var answersReadsOfLoneVoterAtOnce: Bool = false
}

extension ProtocolRules {
  /// etcd/raft's rules without its unsafe behaviour or, on the fast track, those of the Fast Raft paper.
  package static let published = ProtocolRules()

  /// Every improvement that is known.
  package static let standard: ProtocolRules = {
    var rules = ProtocolRules()
    rules.tune()
    rules.sharesCommitInElections = true
    rules.avoidsMembershipStalls = true
    rules.keepsElectionTimer = true
    rules.avoidsDelays = true
    rules.timesEveryLease = true
    rules.commitsDirectly = true
    rules.movesLosers = true
    return rules
  }()

  /// The exact behaviour of etcd/raft, for its transcripts.
  package static let etcd: ProtocolRules = {
    var rules = ProtocolRules()
    rules.revision = .original
    rules.appliesAfterTermIsDurable = false
    rules.sendsVoteRequestsBeforeDurable = true
    rules.takesTermlessMessages = true
    rules.sendsOutgrownSnapshots = true
    rules.answersReadsOfLoneVoterAtOnce = true
    return rules
  }()

  /// Turns on the five rules that stored runs call `tuned`.
  package mutating func tune() {
    appendsEagerly = true
    avoidsStalls = true
    votesByContentID = true
    mergesMessages = true
    boundsProposals = true
  }
}
