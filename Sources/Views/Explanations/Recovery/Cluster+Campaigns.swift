import Raft
import Runs
import Simulation

extension Cluster {
  /// Whether a candidate wins if its requests, and the votes for it, are delivered as far as they can arrive.
  func canFinishCampaign(of candidate: NodeID) -> Bool {
    guard let role = running(candidate)?.role, role != .follower else { return false }
    func isPartOfCampaign(_ item: InFlightMessage) -> Bool {
      switch item.message.kind {
      case .preVote, .vote: item.sender == candidate
      case .preVoteResponse, .voteResponse: item.message.to == candidate && !item.message.reject
      default: false
      }
    }
    var rehearsal = Rehearsal(self)
    while rehearsal.state.running(candidate)?.role != .leader {
      for node in nodes { rehearsal.finishWrites(of: node.id) }
      let network = rehearsal.state.network
      guard let next = network.messages.first(where: { isPartOfCampaign($0) && network.linkStatus(of: $0) == .inFlight }) else { break }
      rehearsal.apply(.deliver(next.number))
    }
    return rehearsal.state.running(candidate)?.role == .leader
  }
}
