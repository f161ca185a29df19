import RaftSimulation

extension Lane {
  /// What the lane has cost so far.
  var traffic: RaceTraffic { RaceTraffic(messageCount: meter.messageCount, byteCount: meter.byteCount, lostCount: lostCount) }

  /// How far a proposal has come: what its commit took, or how long it has been on its way.
  func progress(of proposal: ProposalMeter.Proposal) -> RaceProgress {
    let result = proposal.result
    let waiting = cluster.network.messages.filter { $0.request == proposal.request }.map(\.delay).max()
    return RaceProgress(
      isCommitted: result.isCommitted, delays: result.isCommitted ? result.delaysToCommit : max((waiting ?? 1) - 1, 0),
      microseconds: result.microseconds ?? cluster.time - min(proposal.proposedAt, cluster.time))
  }
}
