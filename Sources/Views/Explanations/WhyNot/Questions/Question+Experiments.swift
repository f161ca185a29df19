import Raft
import Simulation

extension Question {
  /// Puts the faults that stall the goal right after the conclusion, unless the answer names them already.
  func addCauses(to findings: inout Findings) {
    addHeldMessages(to: &findings)
    let named = findings.stateClaims.compactMap { $0.namedFault }
    let suspects = cluster.faults + cluster.unusualTimings
    guard suspects.contains(where: { !named.contains($0) }) else { return }
    var experiment = FaultExperiment(cluster, toward: findings.goal)
    var causes: [Claim] = []
    for faults in experiment.causes(stalling: findings.goal, among: suspects, besides: named) {
      causes += claims(faults)
      if case .slow(let link, _, _)? = faults.last { causes += facts(.slowRoundTrip(link: link)) }
      causes.append(
        .cause(
          goal: findings.goal, faults: faults, isOnlyDelayed: experiment.reaches(findings.goal), proposer: cluster.latestProposingFollower,
          mustCatchUp: findings.goal.needsCatchingUp(in: cluster)))
    }
    if causes.isEmpty { return }
    // A collision with an entry that is itself stuck is only a symptom.
    findings.summary.removeAll { if case .noFastCommit(_, _, _, .lostIndex) = $0 { true } else { false } }
    let rest = findings.summary.dropFirst().filter { !causes.contains($0) }
    findings.summary = findings.summary.prefix(1) + causes + rest
  }

  /// A solution delivers a held message by hand, so it would not otherwise say why that message has not arrived.
  private func addHeldMessages(to findings: inout Findings) {
    let delivered = (findings.search.ways.first?.steps ?? []).compactMap { $0.message.flatMap(cluster.network.message) }
    for item in delivered where item.isHeld && !findings.stateClaims.contains(.inFlight(message: item)) {
      let claim = Claim.fault(fault: .held(item.number, item.link))
      if !findings.stateClaims.contains(claim) { findings.summary.append(claim) }
    }
  }

  /// Says whether each entry at an index is lost, or can still be.
  func fates(at index: LogIndex) -> [Claim] {
    let entries = cluster.undecidedEntries(at: index).filter { !hasMoved($0) }
    return zip(entries, EntryFate.of(entries, in: cluster)).map { entry, fate in
      if let request = cluster.requests.last(where: { $0.isCarried(by: entry) }), let reason = cluster.lossReason(of: request.id) {
        return .proposalLost(request: request, reason: reason)
      }
      return .fate(entry: entry, fate: fate, undecidedLeader: cluster.leader(lacking: entry))
    }
  }

  /// A value that the leader has moved to a later index is not lost with its old copy.
  private func hasMoved(_ entry: Entry) -> Bool {
    let later = cluster.nodes.flatMap { $0.logEntries(from: entry.index + 1) }
    return later.contains { $0.content.isMoved && $0.content.original == entry.content }
  }
}
