import Raft
import RaftSimulation

/// Whatever only a leader does, while nobody leads.
extension WhyNotBuilder {
  /// The answer with what does it: messages that are on their way, time, or an election that somebody starts. Where nobody can be elected either, it says
  /// why.
  func leaderless(_ answer: WhyNot) -> WhyNot {
    var answer = answer
    findWays(for: &answer, from: cluster)
    if !answer.ways.isEmpty { return answer }
    answer.wait = wait(for: answer)
    if answer.ticks != nil { return answer }
    if let election = electionFirst(answer) { return election }
    if answer.wait == nil { addFailingElection(to: &answer) }
    return answer
  }

  /// For a value that nobody else would commit: the answer with an election before it, at a node that holds the value or is sent it. Nil where that does
  /// not do it.
  private func electionFirst(_ answer: WhyNot) -> WhyNot? {
    guard cluster.isQuorumAlive, let expected = answer.expected else { return nil }
    for approach in [ElectionApproach.plain, ElectionApproach(takesEntries: true)] {
      for candidate in candidates {
        guard let (inputs, state) = opening(of: approach, for: candidate),
          state.node(candidate)?.entry(at: expected.index)?.data == expected.data, state.leadsToEnd(answer.isReached)
        else { continue }
        var other = answer
        other.opening = inputs
        findWays(for: &other, from: state)
        other.wait = nil
        if !other.ways.isEmpty { return other }
      }
    }
    return nil
  }

  /// Who may campaign.
  private var candidates: [NodeID] {
    cluster.nodes.filter { $0.raft?.replica.tracker.config.voters.contains($0.id) == true }.map(\.id)
  }

  /// Says of the node with the newest log what it lacks to be elected.
  private func addFailingElection(to answer: inout WhyNot) {
    guard let id = authority, candidates.contains(id) else { return }
    let election = whyNotElected(id)
    guard !election.hasHappened, election.ways.isEmpty, election.ticks == nil else { return }
    answer.headline += "; and \(nodeName(id)) cannot be elected as it is"
    answer.needs = election.needs
    answer.obstacles = election.obstacles
  }
}
