import Raft
import Runs
import Simulation

/// Candidates in a state from which they can campaign, and the elections that they can hold there.
///
/// A node counts votes in its own configuration. An election that fails can tell it of a newer one, and so give it other quorums, or make
/// it a voter in the first place.
struct BallotSet: Sendable {
  /// The rounds that lead to this state.
  let earlierRounds: Script
  let ballots: [Ballot]

  var state: Cluster { earlierRounds.state }

  /// The ballots of all nodes as they are, followed by a set for each node that can learn of another configuration.
  ///
  /// - Parameter faulty: The same cluster before its faults were removed.
  static func all(in cluster: Cluster, repairing faulty: Cluster) -> [BallotSet] {
    var ballotSets = [BallotSet(earlierRounds: Script(cluster), ballots: Ballot.all(in: cluster))]
    var known = cluster.nodes.map { [$0.confState] }
    var next = 0
    while next < ballotSets.count {
      let start = ballotSets[next].earlierRounds
      next += 1
      for (position, node) in start.state.nodes.enumerated() {
        guard let rounds = informing(node, after: start, repairing: faulty) else { continue }
        guard let membership = rounds.state.node(node.id)?.confState else { continue }
        if known[position].contains(membership) { continue }
        known[position].append(membership)
        ballotSets.append(BallotSet(earlierRounds: rounds, ballots: Ballot.all(in: rounds.state).filter { $0.candidate == node.id }))
      }
    }
    return ballotSets
  }

  /// The requests whose refusal would tell a candidate of another configuration, although no staged round has.
  static func unstagedRefusals(among ballotSets: [BallotSet]) -> [Ballot] {
    let cluster = ballotSets[0].state
    guard cluster.settings.options[.shareCommit] else { return [] }
    return cluster.nodes.compactMap { node in
      let staysUninformed = ballotSets.allSatisfy { $0.state.node(node.id)?.confState == node.confState }
      guard staysUninformed, cluster.isVoter(node.id, at: node.id), let change = node.uncommittedChange else { return nil }
      let informant = cluster.nodes.first { $0.id != node.id && $0.knownCommit >= change && cluster.isVoter($0.id, at: node.id) }
      return informant.map { Ballot(candidate: node.id, supporters: [$0.id]) }
    }
  }

  /// Finds a round between the node and one other that elects nobody, and after which the node has another configuration.
  private static func informing(_ node: SimulatedNode, after start: Script, repairing faulty: Cluster) -> Script? {
    guard let change = node.uncommittedChange else { return nil }
    func faultCount(_ other: SimulatedNode) -> Int { faulty.faults(hindering: [Ballot(candidate: node.id, supporters: [other.id])]).count }
    let informants = start.state.nodes.filter { $0.id != node.id && $0.knownCommit >= change }
    for other in informants.sorted(by: { faultCount($0) < faultCount($1) }) {
      let asking = Script.Step.election(Ballot(candidate: node.id, supporters: [other.id]))
      let asked = Script.Step.election(Ballot(candidate: other.id, supporters: [node.id]))
      let reply = [Link(from: node.id, to: other.id)]
      let askedInVain = [.input(.block(reply, .voteResponse)), asked, .input(.unblock(reply, .voteResponse))]
      for round in [[asking], [asked], askedInVain] {
        var script = start
        do { try script.run(round) } catch { continue }
        if script.state.leader == nil && script.state.node(node.id)?.confState != node.confState { return script }
      }
    }
    return nil
  }
}

extension SimulatedNode {
  /// The index of the first membership change in the node's log that it does not know to be committed.
  var uncommittedChange: LogIndex? { logEntries(from: currentHardState.commit + 1).first { $0.kind.isConfChange }?.index }
}
