import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// Suggests what to do next with the selected node.
  ///
  /// - Parameters:
  ///   - news: The news on the screen, which may be worth an explanation.
  ///   - isPlaying: Whether the run moves on by itself, so that only explanations are offered.
  package func nextMove(at selected: NodeID, in view: ClusterView, after news: News?, offersForecast: Bool, isPlaying: Bool) -> NextMove? {
    if isLive { return nil }
    let marks = news.flatMap { record(of: $0.lead.event)?.changes } ?? []
    if view.violatedProperty != nil || marks.contains(.commitFast) { return .explain }
    if marks.contains(.recovery) { return .showReports }
    if isPlaying { return nil }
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
    guard let node = cluster.running(selected) else { return move(repairing: [.restart(selected)], as: .restart) }
    let mayCampaign = node.role != .leader && node.replica.campaignRejectionReason() == nil
    if view.leader == nil && mayCampaign && cluster.winsCampaign(at: selected) {
      return cluster.relief(from: []) == .waitingIsEnough ? .playOrCampaign : .campaign
    }
    if !view.network.sides.isEmpty { return move(repairing: [.heal], as: .heal) }
    if !cluster.isQuorumAlive { return .askWhyNot }
    return view.leader != nil && cluster.acceptsProposal(at: selected) ? .propose : .play
  }

  /// Offers a repair only if it helps, and waiting if that is enough.
  private func move(repairing inputs: [Input], as repair: NextMove) -> NextMove? {
    switch cluster.relief(from: inputs) {
    case .nothingWaits: repair == .heal ? .playOrHeal : repair
    case .waitingIsEnough: .play
    case .repairHelps: repair
    case .neither: .askWhyNot
    }
  }
}
