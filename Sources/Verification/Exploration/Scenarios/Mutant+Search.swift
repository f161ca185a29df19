import Raft
import Simulation

extension Mutant {
  /// Names the feature that a search needs in order to expose this mutant, or returns nil if a search within `bounds` can expose it.
  ///
  /// - Parameter bounds: The features that the search covers: membership changes, reads, slow disks and the fast track.
  package func missingSearchFeature(bounds: ExplorationBounds = ExplorationBounds()) -> String? {
    switch rules {
    case [.barrierMissing], [.releasesWhileClosed], [.countsWithLaggingConfiguration]: bounds.change != nil ? nil : "configuration changes"
    case [.campaignWithUnappliedConfChange], [.commitIndexStoredLate], [.confChangesInSlots]:
      bounds.change == nil ? "configuration changes" : "several configuration changes in a row"
    case [.readsBeforeNoop], [.readsIgnoreRelease]: bounds.hasReads ? nil : "reads"
    case [.incarnationForgotten]: "restarts that lose clients' proposals"
    case [.memberWithFastPathOff], [.grantedCommitNotHidden]: "members with different settings"
    case [.voteRequestBeforeDurable], [.leaderAppendAcknowledges]: bounds.hasSlowDisks ? nil : "writes that wait for a slow disk"
    case [.proposalsNeverExpire], [.expiredProposalHandedOver], [.votesNeverExpire]: "proposers that wait for two election timeouts"
    case [.campaignDespitePromise], [.leaseStartsAtResponse], [.restartForgetsPromise], [.transferKeepsLease]: "leases that expire"
    case [.sharedCommitKeepsTerm], [.grantedCommitKeepsTerm]: "pre-votes"
    case [.changeAtAppliedIndexTaken], [.appliedBeforeTermDurable]: "a crash between applying an entry and storing its term"
    case [.ownSlotUnwritten]: "proposers that store entries"
    case [.mergesAcrossTerms]: "several messages handled in one Ready batch"
    case [.resentForwardHasNoTerm], [.forwardOutlivesLeader]: "proposers that forward"
    case [.wholeBacklogResent]: "links with a limited capacity"
    case _ where rules.contains(where: BrokenRules.ofApplications.contains): "the application's habits"
    default: nil
    }
  }
}
