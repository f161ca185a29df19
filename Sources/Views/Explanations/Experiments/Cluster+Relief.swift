import Raft
import Runs
import Simulation

/// What ends the wait of a cluster that lacks a leader, or whose clients lack their answers.
package enum Relief: Sendable {
  case nothingWaits, waitingIsEnough, repairHelps, neither
}

extension Cluster {
  /// Whether a campaign that starts now elects the node before any timer fires.
  package func winsCampaign(at id: NodeID) -> Bool {
    var future = Future(self, after: [.campaign(id)])
    return canBeRehearsedInAFrame && future.firstTick(atMost: 0) { $0.running(id)?.role == .leader } != nil
  }

  /// Tries waiting, and then a repair, on copies of the cluster.
  package func relief(from repair: [Input]) -> Relief {
    guard canBeRehearsedInAFrame else { return .neither }
    let records = requestHistory.records
    // A client of a crashed node waits for nothing that time could bring.
    let open: [Int] = records.indices.filter { records[$0].answer == nil && records[$0].loss == nil && running(records[$0].node) != nil }
    func isRelieved(_ state: Cluster) -> Bool {
      let hasLeader: Bool = state.leaderNode.map(state.reachesQuorum) == true
      return hasLeader && open.allSatisfy { state.requestHistory.records[$0].answer != nil || state.requestHistory.records[$0].loss != nil }
    }
    func isRelieved(after inputs: [Input]) -> Bool {
      var future = Future(self, after: inputs)
      return isRelieved(future.play { isRelieved($0) || !$0.isQuorumAlive }.state)
    }
    if isRelieved(self) { return .nothingWaits }
    if isRelieved(after: []) { return .waitingIsEnough }
    return isRelieved(after: repair) ? .repairHelps : .neither
  }
}
