import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Who won, who failed to, and who stopped leading.
struct LeaderNews {
  let step: StepFacts

  private var cluster: Cluster { step.cluster }

  var items: [NewsItem] { elections + splitVotes + stepDowns + failedCandidacies }

  /// The latest comes first, because that leader is the one in the picture.
  private var elections: [NewsItem] {
    step.milestones { if case .elected(let node, let term) = $0 { (node: node, term: term) } else { nil } }.reversed().map { found in
      let winner = found.value
      let sentence = "\(nodeName(winner.node)) is elected leader of term \(winner.term)."
      var item = NewsItem(.election, event: found.event, .election, sentence, about: Subject([winner.node]))
      item.term = winner.term
      let election = step.election(of: winner.node, in: winner.term)
      item.reasons = [election.flatMap(recovery), staleLeader(before: winner.term)].compactMap { $0 }
      return item
    }
  }

  private func recovery(in election: Election) -> String? {
    guard let first = election.recoveries.first, let last = election.recoveries.last else { return nil }
    let values = election.recoveries.compactMap { cluster.values.value(of: $0.content) }
    return "From the voters' reports it recovers \(values.newsNames) at \(indexRange(first.index, last.index))."
  }

  private func staleLeader(before term: Term) -> String? {
    guard let stale = cluster.nodes.lazy.compactMap({ $0.raft }).first(where: { $0.role == .leader && $0.term < term }) else { return nil }
    return "\(nodeName(stale.replica.id)) is stale: it still acts as leader of term \(stale.term)."
  }

  private var splitVotes: [NewsItem] {
    step.milestones { if case .voteSplit(let split) = $0 { split } else { nil } }.reversed().map { found in
      let split = found.value
      // More candidates can join the term after it is split, so the sentence names none.
      var item = NewsItem(.splitVote, event: found.event, .election, "The vote in term \(split.term) is split.")
      item.term = split.term
      return item
    }
  }

  private var stepDowns: [NewsItem] {
    step.milestones { development -> (node: NodeID, term: Term, cause: Development.StepDownCause)? in
      guard case .steppedDown(let node, let term, let cause) = development else { return nil }
      return (node, term, cause)
    }.map { found in
      let former = found.value
      var reason =
        switch former.cause {
        case .higherTerm(let term, let leader?) where leads(leader, in: term): "\(nodeName(leader)) leads term \(term)"
        case .higherTerm(let term, _): "it has heard of term \(term)"
        case .noQuorum: "it has not heard from a majority"
        case .removed: "it is no longer a voter"
        }
      if case .higherTerm(_, nil) = former.cause, let sender = removedSender(in: found.event) {
        reason += " from \(nodeName(sender)), which does not know that it was removed"
      }
      let statement = "\(nodeName(former.node)) steps down"
      var item = NewsItem(.stepDown, event: found.event, .election, statement, cause: reason, nodes: [former.node])
      item.term = former.term
      return item
    }
  }

  /// A message can outlast its sender's leadership.
  private func leads(_ node: NodeID, in term: Term) -> Bool { cluster.running(node).map { $0.role == .leader && $0.term == term } == true }

  private func removedSender(in event: Int) -> NodeID? {
    cluster.unawareRemovedNodes.first { node in
      step.run.record(of: event)?.delivered?.sender == node && step.run.cluster(after: event).unawareRemovedNodes.contains(node)
    }
  }

  private var failedCandidacies: [NewsItem] {
    let found = step.milestones { if case .candidacyFailed(let node, let term) = $0 { (node: node, term: term) } else { nil } }
    // A node that crashed before its vote was on disk can campaign in the same term again.
    let failures = found.filter { step.election(of: $0.value.node, in: $0.value.term)?.isWon != true }
    return Group.groups(of: failures) { $0.term == $1.term }.reversed().map { group in
      let subject = Subject(group.values.map { $0.node })
      let term = group.first.term
      let statement = "\(subject.names) did not win term \(term)"
      let cause = subject.isOne ? step.election(of: group.first.node, in: term).flatMap(Self.shortfall) : nil
      var item = NewsItem(.failedCandidacy, event: group.lastEvent, .election, statement, cause: cause, nodes: subject.nodes)
      item.term = term
      if !cluster.isQuorumAlive { item.reasons = ["There is no quorum, so nobody can win."] }
      return item
    }
  }

  private static func shortfall(of election: Election) -> String? {
    if case .lost(_, .otherLeader(let winner)) = election.outcome { return "\(nodeName(winner)) did" }
    guard let count = election.count else { return "no other node's vote had reached it" }
    if count.outgoing != nil { return count.missing("vote").map { "it needed " + $0 } }
    return "it had \(count.incoming.agreeing.count) of the \(counted(count.incoming.needed, "vote")) needed"
  }
}
