import Raft
import Simulation

extension ClaimCheck {
  func cannotCampaign(_ node: NodeID, _ denial: RejectionReason) -> Bool {
    cluster.applying([.campaign(node)]).running(node)?.role == .follower
      && cluster.replica(of: node)?.campaignRejectionReason() == denial
  }

  func cannotWin(_ node: NodeID, _ term: Term, _ opponents: [NodeID]) -> Bool {
    !opponents.isEmpty && cluster.opponents(of: node) == opponents && cluster.running(node)?.term == term
      && !Playout(cluster).facts.contains(.decision(node, .roleChanged(role: .leader, term: term, leader: node)))
  }

  func newerLog(_ node: NodeID, _ last: EntryPosition, _ candidate: NodeID, _ candidateLast: EntryPosition) -> Bool {
    cluster.node(node)?.lastLogPosition == last && cluster.node(candidate)?.lastLogPosition == candidateLast
      && !candidateLast.isUpToDate(with: last)
  }

  func timeoutNowLost(_ leader: NodeID, _ node: NodeID) -> Bool {
    Claim.transferring(leader: leader, to: node).holds(in: cluster) && Claim.notCampaigning(node: node).holds(in: cluster)
      && cluster.running(node)?.term == cluster.running(leader)?.term
      && cluster.progress(of: node, at: leader)?.match == cluster.node(leader)?.lastLogIndex
      && !cluster.network.messages.contains { $0.message.kind == .timeoutNow && $0.message.to == node }
  }
}
