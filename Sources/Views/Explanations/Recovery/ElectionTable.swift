import Raft
import Runs
import Simulation

/// Every election that can be held after one contingency, and what its winner would keep.
package struct ElectionTable: Sendable {
  package struct Row: Sendable {
    package let ballot: Ballot
    package internal(set) var outcome: ElectionOutcome
    let repairs: Repairs
    /// The failed rounds from which the candidate learns its configuration.
    let earlierRounds: [Script.Step]

    /// Whether a node must restart, or a fault be removed, before these nodes can vote.
    package var needsRepair: Bool { repairs.count > 0 }
  }

  package let contingency: Contingency
  package let indexes: [OpenIndex]
  /// Sorted by repairs, voters and candidate once the table is complete. The rows that need the fewest repairs come first.
  package internal(set) var rows: [Row] = []
  /// The elections that failed for another reason than the candidate's log. They are no evidence either way.
  package private(set) var untried: [(ballot: Ballot, reason: String)] = []
  /// The positions in ``rows`` for each set of voters, once the table is complete.
  private(set) var rowsByVoters: [[NodeID]: [Int]] = [:]
  private(set) var doneCount: Int = 0
  /// The candidates that can win the campaign that they have begun, even if some of their voters can no longer vote.
  let winnersUnderWay: [NodeID]

  /// The cluster before the contingency.
  private let start: Cluster
  private let ballotSets: [(ballotSet: BallotSet, likeness: ElectionCache.Likeness)]
  private let agenda: [(ballotSet: Int, ballot: Ballot)]
  /// From a candidate to a node that has refused its log.
  private var refusals: Set<Link> = []
  /// The candidates that some quorum does not refuse.
  private var unrefused: Set<NodeID> = []

  /// - Parameter ready: The cluster after the contingency, with every node ready to vote.
  init(_ contingency: Contingency, from start: Cluster, ready: Cluster, indexes: [OpenIndex], cache: inout ElectionCache) {
    self.contingency = contingency
    self.start = start
    self.indexes = indexes
    winnersUnderWay = start.nodes.map { $0.id }.filter { start.canFinishCampaign(of: $0) && contingency.state.canFinishCampaign(of: $0) }
    let all = BallotSet.all(in: ready, repairing: start)
    ballotSets = all.map { ($0, cache.likeness(in: $0.state)) }
    agenda = all.indices.flatMap { number in all[number].ballots.map { (number, $0) } }
    for ballot in BallotSet.unstagedRefusals(among: all) {
      giveUp(ballot, because: "a refusal may tell \(nodeName(ballot.candidate)) of a membership change")
    }
  }

  var ballotCount: Int { agenda.count }
  var isComplete: Bool { doneCount == agenda.count }
  package var winners: [NodeID] { Set(rows.map { $0.ballot.candidate }).sorted() }
  var candidates: [NodeID] { Set(agenda.map { $0.ballot.candidate }).sorted() }

  func isAlwaysRefused(_ node: NodeID) -> Bool { !unrefused.contains(node) }

  /// The supporters that are known to refuse the candidate's log.
  func opponents(of ballot: Ballot) -> [NodeID] {
    ballot.supporters.filter { refusals.contains(Link(from: ballot.candidate, to: $0)) }
  }

  /// Deals with the next ballot, and returns whether that took an election.
  mutating func advance(_ cache: inout ElectionCache) -> Bool {
    let ballot = agenda[doneCount].ballot
    let ballotSet = ballotSets[agenda[doneCount].ballotSet].ballotSet
    let likeness = ballotSets[agenda[doneCount].ballotSet].likeness
    doneCount += 1
    defer { if isComplete { finish() } }
    guard opponents(of: ballot).isEmpty else { return false }
    if let outcome = cache.outcome(of: ballot, likeness) {
      add(ballot, outcome, in: ballotSet)
      return false
    }
    guard let outcome = hold(ballot, in: ballotSet.state) else { return true }
    // With a broken rule, fewer votes than a quorum may be enough.
    let counted = Ballot(candidate: ballot.candidate, supporters: ballot.supporters.filter(outcome.voters.contains))
    if counted == ballot { cache.add(outcome, of: ballot, likeness) }
    add(counted, outcome, in: ballotSet)
    return true
  }

  private mutating func hold(_ ballot: Ballot, in cluster: Cluster) -> ElectionOutcome? {
    let election: StagedElection
    do { election = try StagedElection(ballot, in: cluster) } catch {
      giveUp(ballot, because: error.message)
      return nil
    }
    for voter in election.opponents { refusals.insert(Link(from: ballot.candidate, to: voter)) }
    if let victory = election.victory, victory.grants.allSatisfy(ballot.voters.contains) {
      return ElectionOutcome(of: victory, at: indexes, before: cluster, victory: election.rehearsal.state)
    }
    guard election.opponents.isEmpty else { return nil }
    if election.hasLearnedMembership {
      // Another set of ballots has the elections in the new configuration.
      unrefused.insert(ballot.candidate)
    } else {
      giveUp(ballot, because: election.note)
    }
    return nil
  }

  private mutating func giveUp(_ ballot: Ballot, because reason: String) {
    untried.append((ballot, reason))
    unrefused.insert(ballot.candidate)
  }

  private mutating func add(_ ballot: Ballot, _ outcome: ElectionOutcome, in ballotSet: BallotSet) {
    let alike = rowsByVoters[outcome.voters] ?? []
    if alike.contains(where: { rows[$0].ballot.candidate == ballot.candidate }) { return }
    let rounds = ballotSet.earlierRounds.steps
    let repairs = Repairs(of: start.faults(hindering: Self.ballots(in: rounds) + [ballot], in: contingency.state))
    rowsByVoters[outcome.voters] = alike + [rows.count]
    rows.append(Row(ballot: ballot, outcome: outcome, repairs: repairs, earlierRounds: rounds))
    unrefused.insert(ballot.candidate)
  }

  private mutating func finish() {
    rows.sort(by: Self.precedes)
    rowsByVoters = [:]
    for (number, row) in rows.enumerated() { rowsByVoters[row.outcome.voters, default: []].append(number) }
  }

  private static func precedes(_ one: Row, _ other: Row) -> Bool {
    if one.repairs.count != other.repairs.count { return one.repairs.count < other.repairs.count }
    if one.repairs != other.repairs { return one.repairs.condition ?? "" < other.repairs.condition ?? "" }
    if one.outcome.voters != other.outcome.voters { return one.outcome.voters.lexicographicallyPrecedes(other.outcome.voters) }
    return one.ballot.candidate < other.ballot.candidate
  }

  private static func ballots(in steps: [Script.Step]) -> [Ballot] {
    steps.compactMap { if case .election(let ballot) = $0 { ballot } else { nil } }
  }

  /// The election with the same voters, and if possible with the same winner.
  package func row(like outcome: ElectionOutcome) -> Row? {
    let alike = (rowsByVoters[outcome.voters] ?? []).map { rows[$0] }
    return alike.first { $0.outcome.winner == outcome.winner } ?? alike.first
  }

  /// The steps that lead from the cluster before the contingency to the point at which an election can be held.
  func preparation(for ballot: Ballot) -> [Script.Step] {
    let alike = (rowsByVoters[ballot.voters] ?? []).map { rows[$0] }
    let rounds = alike.first { $0.ballot.candidate == ballot.candidate }?.earlierRounds ?? []
    let repairs = contingency.state.repairs(for: Self.ballots(in: rounds) + [ballot])
    return contingency.script.steps + repairs.map { .input($0) } + rounds
  }
}
