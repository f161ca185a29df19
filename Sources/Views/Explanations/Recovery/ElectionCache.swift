import Raft
import Runs
import Simulation

/// Remembers the elections that were won, so that one which only swaps supporters in the same state need not be held again.
struct ElectionCache: Sendable {
  /// A number for each node of a cluster. Nodes with the same number are interchangeable as supporters.
  typealias Likeness = [NodeID: Int]

  private struct Profile: Hashable, Sendable {
    let state: VoterState
    let term: Term
    /// Both are nil unless it matters which node votes, as it does during a membership change.
    let id: NodeID?
    let commit: LogIndex?
  }

  private struct Key: Hashable, Sendable {
    let candidate: NodeID
    /// The candidate's, and then those of the supporters in ascending order.
    let profiles: [Int]
  }

  private var profiles: [Profile: Int] = [:]
  private var outcomes: [Key: (supporters: [NodeID], outcome: ElectionOutcome)] = [:]

  mutating func likeness(in cluster: Cluster) -> Likeness {
    let isUniform = cluster.settings.mutants.isEmpty && cluster.nodes.allSatisfy { Self.isPlain($0, in: cluster) }
    var likeness: Likeness = [:]
    for node in cluster.nodes {
      let hardState = node.currentHardState
      let profile = Profile(
        state: VoterState(node), term: hardState.term, id: isUniform ? nil : node.id, commit: isUniform ? nil : hardState.commit)
      let number = profiles[profile] ?? profiles.count
      profiles[profile] = number
      likeness[node.id] = number
    }
    return likeness
  }

  private static func isPlain(_ node: SimulatedNode, in cluster: Cluster) -> Bool {
    guard let replica = node.raft?.replica, replica.haltReason == nil, node.ownSettings.isEmpty else { return false }
    return !replica.tracker.config.voters.isJoint && node.confState == cluster.nodes[0].confState && node.uncommittedChange == nil
  }

  func outcome(of ballot: Ballot, _ likeness: Likeness) -> ElectionOutcome? {
    let supporters = Self.sortedSupporters(of: ballot, likeness)
    return outcomes[Self.key(ballot.candidate, supporters, likeness)].map { $0.outcome.replacing($0.supporters, with: supporters) }
  }

  mutating func add(_ outcome: ElectionOutcome, of ballot: Ballot, _ likeness: Likeness) {
    let supporters = Self.sortedSupporters(of: ballot, likeness)
    outcomes[Self.key(ballot.candidate, supporters, likeness)] = (supporters, outcome)
  }

  private static func sortedSupporters(of ballot: Ballot, _ likeness: Likeness) -> [NodeID] {
    ballot.supporters.sorted { likeness[$0, default: 0] < likeness[$1, default: 0] }
  }

  private static func key(_ candidate: NodeID, _ supporters: [NodeID], _ likeness: Likeness) -> Key {
    Key(candidate: candidate, profiles: ([candidate] + supporters).map { likeness[$0, default: 0] })
  }
}
