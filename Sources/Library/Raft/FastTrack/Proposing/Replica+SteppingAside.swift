/// Rule E12: a fast proposal costs its voters a second sync, which pays only while votes are what answers the client. Otherwise a proposer
/// *steps aside*, and goes through the leader.
///
/// With two or three voters it always does, because the leader's acknowledgement suffices, and a forward gets that as soon. With more, it
/// steps aside as after a lost collision, and tries again later, less and less often.
extension Replica {
  /// Why this follower's proposals go through the leader, if it has stepped aside.
  package var steppingAsideCause: SteppingAsideCause? {
    guard policies.stepsAside else { return nil }
    let hasFewVoters: Bool = asksForDirectCommits && !writesOnce && !config.rules.legacy.stepsAsideWithoutProof
    return hasFewVoters ? .fewVoters : proposer.contention.steppingAsideCause
  }

  /// Why the next proposal goes through the leader, if that is because the node has stepped aside.
  var reasonToStepAside: ChoiceReason? {
    guard let cause: SteppingAsideCause = steppingAsideCause else { return nil }
    let mayUseFastTrack: Bool = !proposer.isSuspended && leader != noNode
    return mayUseFastTrack ? .steppedAside(cause) : nil
  }

  /// Tells the detector whether the fast track has paid for a proposal that has just won its index.
  mutating func noteWin(of position: Int) {
    let index: LogIndex = proposer.inFlight[position].entry.index
    let foreignCountBefore: UInt64 = proposer.inFlight[position].foreignEntryCountBefore
    if policies.stepsAside && writesOnce {
      let isCommittedByVotes: Bool = directCommit.index >= index && directCommit.acknowledged < index
      // A commit under a new leader, or one that the node has only heard of, says nothing about which would have come first.
      let wereVotesBeaten: Bool = directCommit.acknowledged >= index && !proposer.inFlight[position].hasOutlivedLeader
      let hasGainedNothing: Bool = config.rules.legacy.stepsAsideWithoutProof ? !isCommittedByVotes : wereVotesBeaten
      // A rival may have split the votes, which says nothing about the distances.
      let hadRival: Bool = proposer.contention.foreignEntryCount != foreignCountBefore
      if hasGainedNothing && !hadRival { return proposer.contention.stepAside(.acknowledgementsFirst) }
      if isCommittedByVotes { proposer.contention.hasJustGained = true }
    }
    proposer.contention.win(since: foreignCountBefore)
  }
}
