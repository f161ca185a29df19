import Raft

/// A rule that a cluster line has to name. The cluster line, the command line, the manual, searches and recordings all derive what they
/// know about it from its ``declaration``.
package enum OptionalSetting: UInt8, Hashable, Sendable, CaseIterable {
  case eager, avoidStalls, votesByID, mergeMessages, boundProposals, timedLeases, direct, shareCommit, avoidMembershipStalls, moveLosers
  case avoidDelays, keepTimer

  package struct Declaration: Sendable {
    /// The word in a cluster line, and the name of the command-line flag.
    package let name: String
    /// The setting in the heading of a search.
    package let label: String
    package let help: String
    let isOn: @Sendable (Config) -> Bool
    let set: @Sendable (inout Config, Bool) -> Void
    /// The guards that only this setting reaches. Disabling one of them in a search turns the setting on.
    var guards: BrokenRules = []
    /// The other settings that a search needs to expose a missing guard.
    var guardsNeed: OptionalSettings = []
    /// Whether searches use the setting only with the fast track.
    package var needsFastTrack: Bool = true
    /// Whether the setting depends on election timeouts. It then turns check-quorum on, and `fastraft explore` cannot use it.
    package var needsTimeouts: Bool = false
  }

  package var declaration: Declaration {
    switch self {
    case .eager:
      Declaration(
        name: "eager", label: "eager", help: "The leader appends a fast proposal at once, without waiting for votes.",
        isOn: { $0.rules.appendsEagerly }, set: { $0.rules.appendsEagerly = $1 }, guards: [.eagerLeaderCountsAnyVote])
    case .avoidStalls:
      Declaration(
        name: "avoid-stalls", label: "avoiding stalls", help: "A proposer that lags or was removed uses the classic track.",
        isOn: { $0.rules.avoidsStalls }, set: { $0.rules.avoidsStalls = $1 },
        guards: [.rejectionOverstatesCommit, .compactedRejectionMovesProposal])
    case .votesByID:
      Declaration(
        name: "votes-by-id", label: "votes by ID", help: "Fast votes carry a content ID instead of the value.",
        isOn: { $0.rules.votesByContentID }, set: { $0.rules.votesByContentID = $1 }, guards: [.decidesWithoutPayload])
    case .mergeMessages:
      Declaration(
        name: "merge-messages", label: "merged messages",
        help: "A node merges messages of the same kind that it sends to the same peer at once.",
        isOn: { $0.rules.mergesMessages }, set: { $0.rules.mergesMessages = $1 }, guards: [.mergesAcrossTerms])
    case .boundProposals:
      Declaration(
        name: "bound-proposals", label: "bounded proposals",
        help: "A fast proposal that loses its index continues on the classic track, and an unanswered one expires.",
        isOn: { $0.rules.boundsProposals }, set: { $0.rules.boundsProposals = $1 },
        guards: [
          .loserAimsAgain, .proposalsNeverExpire, .expiredProposalHandedOver, .staleSlotsCountAsFresh, .staleSlotOverwritten,
          .minorityRecovered,
        ],
        // The comparison with classic Raft catches most of these.
        guardsNeed: .tuned)
    case .timedLeases:
      Declaration(
        name: "timed-leases", label: "timed leases",
        help: "Leaders serve reads under a lease that ends before a successor can be elected. Turns check-quorum on.",
        isOn: { $0.rules.usesTimedLeases }, set: { $0.rules.usesTimedLeases = $1 },
        guards: [.campaignDespitePromise, .leaseStartsAtResponse, .restartForgetsPromise, .transferKeepsLease], needsFastTrack: false,
        needsTimeouts: true)
    case .direct:
      Declaration(
        name: "direct", label: "direct commits",
        help: "A proposer counts acknowledgements and votes itself, instead of waiting for the leader.",
        isOn: { $0.rules.commitsDirectly }, set: { $0.rules.commitsDirectly = $1 },
        guards: [
          .leaderAppendAcknowledges, .votesCountAsAcknowledgements, .directCommitOutOfOrder, .votesCommitWithoutEntry, .releasesWhileClosed,
          .countsWithLaggingConfiguration, .readsIgnoreRelease, .votesNeverExpire, .handoversNotHeld, .compactionEndsProposal,
          .compactedProposalCalledLost, .ownSlotUnwritten, .proposerCountedTwice, .promisesSentWhileWriting, .wholeBacklogResent,
        ], guardsNeed: .tuned)
    case .shareCommit:
      Declaration(
        name: "share-commit", label: "commit index in elections",
        help: "Vote requests and refusals carry the commit index, so that a membership change cannot prevent every election.",
        isOn: { $0.rules.sharesCommitInElections }, set: { $0.rules.sharesCommitInElections = $1 },
        guards: [
          .electionSharesFastCommit, .sharedCommitUnmatched, .sharedCommitKeepsTerm, .sharedCommitKeepsCampaign,
          .appliedChangeNotRecommitted, .changeAtAppliedIndexTaken, .leaderTakesSharedCommit,
        ], needsFastTrack: false)
    case .avoidMembershipStalls:
      Declaration(
        name: "avoid-membership-stalls", label: "avoiding membership stalls",
        help: "A new member accepts a snapshot from before it joined. With share-commit, granted votes carry the commit index too.",
        isOn: { $0.rules.avoidsMembershipStalls }, set: { $0.rules.avoidsMembershipStalls = $1 },
        guards: [
          .grantsOmitCommit, .grantedCommitKeepsTerm, .outgrownSnapshotWithheld, .outgrownSnapshotRejected, .newerSnapshotNotRequested,
          .grantedCommitNotHidden,
        ], guardsNeed: [.shareCommit], needsFastTrack: false)
    case .moveLosers:
      Declaration(
        name: "move-losers", label: "moving losers",
        help: "With tuned and direct, the leader appends the loser of a collision at once, at the next index.",
        isOn: { $0.rules.movesLosers }, set: { $0.rules.movesLosers = $1 },
        guards: [.movedEntryRecovered, .movedTwice, .laterLeaderMoves, .handoverFollowsLostIndex, .handoverFollowsNewTerm],
        guardsNeed: OptionalSettings(OptionalSettings.tuned.enabled + [.direct]))
    case .avoidDelays:
      Declaration(
        name: "avoid-delays", label: "avoiding delays",
        help: "Nodes wait for the offer of moves, large values are sent at once, and a slow disk does not multiply appends.",
        isOn: { $0.rules.avoidsDelays }, set: { $0.rules.avoidsDelays = $1 },
        guards: [.movesOfferedWithoutQuorum, .movesOfferedDespiteObjection, .silenceAllowsMoves, .wholeWindowResent],
        guardsNeed: OptionalSettings(OptionalSettings.tuned.enabled + [.direct, .moveLosers]), needsFastTrack: false)
    case .keepTimer:
      Declaration(
        name: "keep-timer", label: "keeping the election timer",
        help: "A node that refuses a vote keeps its election timer running, as in the Raft paper.",
        isOn: { $0.rules.keepsElectionTimer }, set: { $0.rules.keepsElectionTimer = $1 }, needsFastTrack: false)
    }
  }
}
