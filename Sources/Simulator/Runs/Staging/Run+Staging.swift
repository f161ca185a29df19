import Raft
import Simulation

extension Run {
  /// Runs `propose … to …`, and says who has the value.
  mutating func propose(_ value: String, at selector: NodeSelector, to others: [NodeSelector]) throws(CommandFailure) -> String {
    let proposer = try running(selector)
    let proposal = try StagedProposal(value, at: proposer, to: try nodes(others, all: cluster.nodes.map { $0.id }), in: cluster)
    for input in proposal.rehearsal.inputs { apply(input) }
    return proposal.note
  }

  /// Runs `campaign … with …`, and says how the election went.
  mutating func campaign(at selector: NodeSelector, with others: [NodeSelector]) throws(CommandFailure) -> String {
    let candidate = try running(selector)
    let voters = try nodes(others, all: cluster.running(candidate)?.replica.tracker.voterNodes ?? [])
    let election = try StagedElection(Ballot(candidate: candidate, supporters: voters.filter { $0 != candidate }), in: cluster)
    for input in election.rehearsal.inputs { apply(input) }
    return election.note
  }

  /// Resolves a list of nodes, without repetitions. The word `all` stands for those of `all` that are running.
  private func nodes(_ selectors: [NodeSelector], all: [NodeID]) throws(CommandFailure) -> [NodeID] {
    var nodes: [NodeID] = []
    for selector in selectors {
      let named = selector == .all ? all.filter { cluster.running($0) != nil } : [try known(selector)]
      nodes += named.filter { !nodes.contains($0) }
    }
    return nodes
  }
}
