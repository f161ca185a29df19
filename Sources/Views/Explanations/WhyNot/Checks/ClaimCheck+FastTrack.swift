import Raft
import Simulation

extension ClaimCheck {
  func lacksPayload(_ leader: NodeID, _ index: LogIndex) -> Bool {
    let candidates = cluster.tally(at: index, of: leader)?.candidates ?? []
    return !candidates.isEmpty && candidates.allSatisfy { $0.entry.lacksPayload } && cluster.node(leader)?.entry(at: index) == nil
  }

  func undecided(_ leader: NodeID, _ index: LogIndex, _ voted: [NodeID], _ needed: Int) -> Bool {
    guard let replica = cluster.replica(of: leader), replica.log.lastIndex < index else { return false }
    return (cluster.tally(at: index, of: leader)?.candidates.flatMap { $0.voters } ?? []).sorted() == voted
      && cluster.votesToChoose(at: index, of: replica) == needed
  }

  func fastVoted(_ node: NodeID, _ leader: NodeID, _ index: LogIndex, _ value: EntryValue) -> Bool {
    cluster.tally(at: index, of: leader)?.candidates.contains {
      Explainer(cluster).value(of: $0.entry) == value && $0.voters.contains(node)
    } == true
  }

  func fastQuorumLost(_ leader: NodeID, _ index: LogIndex) -> Bool {
    cluster.isFastVoteSplit(at: index, of: leader)
      && Playout(cluster).end.commits[index].map { $0.track == .fast && $0.committedBy == leader } != true
  }

  func wouldForward(_ node: NodeID, _ hasStaleSlots: Bool) -> Bool {
    let facts: [Fact] = cluster.facts(proposingAt: node)
    return facts.contains { if case .forwarded(node, _, .proposal) = $0 { true } else { false } }
      && !facts.contains { if case .decision(node, .classicProposed) = $0 { true } else { false } }
      && cluster.settings.fastPath && cluster.replica(of: node)?.hasStaleSlots == hasStaleSlots
  }

  func noFastCommit(_ leader: NodeID, _ voters: [NodeID], _ needed: Int, _ hindrance: FastProbe.Hindrance) -> Bool {
    let probes: [FastProbe] = FastProbe.all(in: cluster, leader: leader)
    return !probes.contains { $0.commitsFast }
      && FastProbe.best(of: probes).map { $0.voters == voters && $0.hindrance == hindrance } == true
      && cluster.replica(of: leader).map { $0.fastCommitQuorum(voters: $0.tracker.voterNodes.count) } == needed
  }
}
