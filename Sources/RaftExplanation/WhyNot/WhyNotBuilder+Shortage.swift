import Raft
import RaftSimulation

/// An open fast track on which too few can vote for a new value. Whoever proposes it sends it to all, so it is the proposer that a voter has to hear, and
/// the leader that has to hear the voter.
extension WhyNotBuilder {
  /// Says who keeps new values from being committed fast, and why; nothing where enough voters can vote.
  func addShortage(to answer: inout WhyNot, at leader: NodeID, _ replica: Replica) {
    let voters = replica.tracker.voterNodes
    let quorum = replica.fastCommitQuorum(voters: voters.count)
    let proposers = cluster.nodes.filter { $0.id != leader && $0.raft?.replica.leader == leader }.map(\.id)
    let hindrances = proposers.map { proposer in
      voters.filter { $0 != leader }.compactMap { voter in
        hindrance(ofVoter: voter, at: leader, proposer).map { WhyNot.Obstacle(node: voter, text: $0) }
      }
    }
    let none = voters.filter { $0 != leader }.map {
      WhyNot.Obstacle(node: $0, text: "hears no proposal: nobody who could make one knows the leader")
    }
    let fewest = hindrances.min { $0.count < $1.count } ?? none
    if voters.count - fewest.count >= quorum { return }
    let present = voters.filter { voter in !fewest.contains { $0.node == voter } }
    answer.headline +=
      "; but nothing new can commit fast now: that takes \(quorum) of \(voters.count) votes, and only \(nodeNames(present)) can vote"
    answer.obstacles += fewest
  }

  /// Whether a word of the leader is on its way to a voter that will take it.
  private func isAboutToHear(_ voter: NodeID, from leader: NodeID) -> Bool {
    let term = cluster.running(voter)?.replica.term ?? 0
    return cluster.network.messages.contains { item in
      item.link == Link(from: leader, to: voter) && [.append, .heartbeat].contains(item.message.kind) && item.message.term >= term
        && cluster.network.status(of: item) == .inFlight
    }
  }

  /// What keeps a voter's vote for a new value from being given or from arriving; nil where nothing does.
  private func hindrance(ofVoter voter: NodeID, at leader: NodeID, _ proposer: NodeID) -> String? {
    guard let node = cluster.node(voter), node.isAlive else { return "is down" }
    if let closure = closure(of: Link(from: voter, to: leader), to: .fastVote) { return "its votes do not arrive: \(closure)" }
    if let stall = stalledDisk(of: voter) { return stall }
    if node.raft?.replica.leader != leader && !isAboutToHear(voter, from: leader) {
      return "votes for nothing before it has heard from \(nodeName(leader))"
    }
    if voter == proposer { return nil }
    return closure(of: Link(from: proposer, to: voter), to: .fastProposal).map { "hears no proposal of \(nodeName(proposer)): \($0)" }
  }
}
