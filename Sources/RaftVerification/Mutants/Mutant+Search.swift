import Raft
import RaftSimulation

extension Mutant {
  /// What it takes to show that the rule is off, where searches have none of that; nil where a search can show it.
  ///
  /// - Parameter bounds: what the search has: a change of the members, reads, slow disks, the fast track.
  public func beyondSearch(bounds: ExplorationBounds = ExplorationBounds()) -> String? {
    switch rules {
    case [.barrierMissing]: bounds.change != nil ? nil : "configuration changes"
    case [.campaignWithUnappliedConfChange], [.commitIndexStoredLate], [.confChangesInSlots]:
      bounds.change == nil ? "configuration changes" : "several configuration changes in a row"
    case [.readsBeforeNoop]: bounds.hasReads ? nil : "reads"
    case [.incarnationForgotten]: "restarts that lose what clients have proposed"
    case [.memberWithFastPathOff]: "members with different settings"
    case [.voteRequestBeforeDurable]: bounds.hasSlowDisks ? nil : "writes that wait for a slow disk"
    default: nil
    }
  }
}
