import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// Suggests what to do next with the selected node.
  ///
  /// - Parameter news: The news on the screen, which may be worth an explanation.
  package func nextMove(at selected: NodeID, in view: ClusterView, after news: News?, offersForecast: Bool) -> NextMove? {
    if isLive { return nil }
    let marks = news.flatMap { record(of: $0.lead.event)?.changes } ?? []
    if view.violatedProperty != nil || marks.contains(.commitFast) { return .explain }
    if marks.contains(.recovery) { return .showReports }
    if !isAtHead { return cursor == 0 ? .stepForward : nil }
    let hasSelfApproved = view.nodes.contains { node in node.cells.contains { $0.state == .selfApproved } }
    if offersForecast && view.leader == nil && hasSelfApproved && input(of: cursor)?.isIntervention == true { return .showForecast }
    if view.messages.contains(where: { $0.status == .inFlight && !$0.isRoutine }) {
      if case .persist = nextStepInput() { return .completeWrite }
      return .deliver
    }
    let isClientWaiting = view.nodes.contains { $0.client?.state == .waiting && $0.isRunning }
    if isClientWaiting && view.leader != nil && view.network.sides.isEmpty && cluster.isQuorumAlive {
      return view.messages.contains { $0.status == .inFlight } ? .deliver : .waitForTimer
    }
    guard let node = cluster.running(selected) else { return .restart }
    let mayCampaign = node.role != .leader && node.replica.campaignRejectionReason() == nil
    if view.leader == nil && mayCampaign && cluster.mayWin(selected) { return .campaign }
    if !view.network.sides.isEmpty { return .playOrHeal }
    return view.leader != nil && cluster.acceptsProposal(at: selected) ? .propose : .play
  }
}
