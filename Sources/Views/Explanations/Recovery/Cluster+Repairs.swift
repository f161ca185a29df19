import Raft
import Runs
import Simulation

extension Cluster {
  /// The inputs that restart every node and remove every fault.
  var allRepairs: [Input] { nodes.flatMap { repairs(of: $0.id) } + (hasLinkFaults ? [.heal] : []) }

  /// The repairs without which these elections cannot be held.
  func repairs(for ballots: [Ballot]) -> [Input] {
    var inputs: [Input] = []
    for voter in Set(ballots.flatMap { $0.voters }).sorted() {
      // Only a candidate has to apply its entries.
      let isCandidate = ballots.contains { $0.candidate == voter }
      inputs += repairs(of: voter).filter { isCandidate || $0 != .holdApplication(voter, false) }
    }
    let links = ballots.flatMap { ballot in ballot.supporters.flatMap { Link.both(ballot.candidate, $0) } }
    return inputs + (stopsVotes(on: links) ? [.heal] : [])
  }

  /// A slow link only delays an election.
  func stopsVotes(on links: [Link]) -> Bool {
    hasLinkFaults && links.contains { !faults(on: $0, [.preVote, .preVoteResponse, .vote, .voteResponse]).isEmpty }
  }

  /// The inputs that remove a node's faults. A node that is going to crash first writes as much as it still can.
  func repairs(of id: NodeID) -> [Input] {
    guard let node = node(id), node.crashPoint != nil else { return faults(of: id).flatMap { $0.fix } }
    var rehearsal = Rehearsal(self)
    if node.isDiskStalled { rehearsal.apply(.stallDisk(id, false)) }
    rehearsal.finishWrites(of: id)
    if rehearsal.state.running(id) != nil { rehearsal.apply(.crash(id, .now)) }
    return rehearsal.inputs + rehearsal.state.faults(of: id).flatMap { $0.fix }
  }
}
