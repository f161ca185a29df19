import Raft
import Simulation

extension Cluster {
  /// The running leader with the highest term.
  package var leaderNode: SimulatedNode? { leader.flatMap { node($0) } }

  /// The highest index at which any node has an entry.
  package var lastIndex: LogIndex {
    nodes.map { max($0.lastLogIndex, $0.slotEntries.last?.index ?? 0, $0.unstoredEntries.last?.index ?? 0) }.max() ?? 0
  }

  /// Returns true if no reply from the voter can reach `counter`, the node that counts the votes. A crashed voter is still considered
  /// reachable while a message that it sent to `counter` is in flight.
  package func isUnreachable(_ voter: NodeID, from counter: NodeID) -> Bool {
    if voter == counter { return false }
    if network.isCut(Link(from: voter, to: counter)) { return true }
    return node(voter)?.isAlive != true && !network.messages.contains { $0.sender == voter && $0.message.to == counter }
  }
}

extension Cluster {
  /// The leader with the highest term so far, even if it has since stepped down or crashed.
  package var latestLeader: (node: NodeID, term: Term)? {
    var leaders: [(node: NodeID, term: Term)] = nodes.compactMap { node in
      node.raft.flatMap { $0.role == .leader ? (node.id, $0.term) : nil }
    }
    // Elections are sorted by start time, not by term, so collect the winners of the last few elections and pick the highest term.
    for election in elections.elections.reversed().lazy.filter({ $0.isWon }).prefix(nodes.count) {
      leaders.append((election.candidate, election.term))
    }
    return leaders.max { $0.term < $1.term }
  }
}

extension Election {
  package var isWon: Bool { if case .won = outcome { true } else { false } }
}
