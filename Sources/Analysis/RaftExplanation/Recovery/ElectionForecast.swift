import Raft
import RaftSession
import RaftSimulation

/// Every election that the present logs allow, and what its winner would keep.
///
/// No rule is repeated here: each election is held on a copy of the cluster. That takes time in a large cluster, so it is done in slices.
package struct ElectionForecast: Sendable {
  package struct Row: Sendable {
    package let ballot: Ballot
    package let outcome: ElectionOutcome
    /// Whether a node must restart, or a fault be removed, before these nodes can vote.
    package let needsRepair: Bool
  }

  /// Rows with the same outcome.
  package struct Group: Sendable {
    /// Positions in ``ElectionForecast/rows``.
    package var rows: [Int]
    package var quorumCount: Int
    package let needsRepair: Bool
  }

  private struct GroupKey: Hashable {
    var needsRepair: Bool
    var voters: [NodeID]?
    var winner: NodeID?
    var kept: Int?
    var reason: ElectionOutcome.Reason?
  }

  /// The leaders that the forecast assumes to crash first.
  package let crashed: [NodeID]
  package let indexes: [OpenIndex]
  /// The number of open indexes after those in ``indexes``.
  package let omittedIndexCount: Int
  /// Sorted by voters and candidate once the forecast is complete. The rows that need no repair come first.
  package private(set) var rows: [Row] = []
  /// The elections that failed for another reason than the candidate's log. They are no evidence either way.
  package private(set) var untried: [(ballot: Ballot, reason: String)] = []
  package private(set) var doneCount: Int = 0

  /// The cluster after the assumed crashes.
  let start: Cluster
  /// The same with every fault removed and every lease expired. That changes each node by itself, so all elections can share it.
  private let ready: Cluster
  private let ballots: [Ballot]
  /// From a candidate to a node that has refused its log.
  private var refusals: Set<Link> = []

  /// Creates a forecast in which no election has been held yet.
  package init(of cluster: Cluster) {
    crashed = cluster.nodes.filter { $0.raft?.role == .leader }.map { $0.id }
    let start = cluster.applying(crashed.map { .crash($0, .now) })
    let ids = start.nodes.map { $0.id }
    var rehearsal = Rehearsal(start)
    for input in ids.flatMap({ start.faults(of: $0) }).flatMap({ $0.fix }) { rehearsal.apply(input) }
    if start.hasLinkFaults { rehearsal.apply(.heal) }
    rehearsal.prepareToVote(ids)
    self.start = start
    ready = rehearsal.state
    ballots = Ballot.all(in: rehearsal.state)
    let open = OpenIndex.all(in: rehearsal.state)
    indexes = open.indexes
    omittedIndexCount = open.omittedCount
  }

  /// Creates a complete forecast.
  package init(completing cluster: Cluster) {
    self.init(of: cluster)
    advance(by: .max)
  }

  package var ballotCount: Int { ballots.count }
  package var isComplete: Bool { doneCount == ballots.count }
  package var isFastPath: Bool { start.settings.fastPath }
  package var nodeIDs: [NodeID] { start.nodes.map { $0.id } }
  package var winners: [NodeID] { Set(rows.map { $0.ballot.candidate }).sorted() }

  /// The voters that every quorum refuses.
  package var losers: [NodeID] {
    Set(ballots.map { $0.candidate }).subtracting(winners).subtracting(untried.map { $0.ballot.candidate }).sorted()
  }

  /// Holds up to `count` more elections.
  package mutating func advance(by count: Int) {
    if isComplete { return }
    for ballot in ballots[doneCount...].prefix(count) {
      doneCount += 1
      if opponents(of: ballot).isEmpty { hold(ballot) }
    }
    if isComplete { rows.sort(by: Self.precedes) }
  }

  /// The supporters that are known to refuse the candidate's log.
  package func opponents(of ballot: Ballot) -> [NodeID] {
    ballot.supporters.filter { refusals.contains(Link(from: ballot.candidate, to: $0)) }
  }

  private mutating func hold(_ ballot: Ballot) {
    let election: StagedElection
    do { election = try StagedElection(ballot, in: ready) } catch { return untried.append((ballot, error.message)) }
    for voter in election.opponents { refusals.insert(Link(from: ballot.candidate, to: voter)) }
    guard let victory = election.victory, victory.grants.allSatisfy(ballot.voters.contains) else {
      if election.opponents.isEmpty { untried.append((ballot, election.note)) }
      return
    }
    // With a broken rule, fewer votes than a quorum may be enough.
    let counted = Ballot(candidate: ballot.candidate, supporters: ballot.supporters.filter(victory.grants.contains))
    if counted != ballot && rows.contains(where: { $0.ballot == counted }) { return }
    let outcome = ElectionOutcome(of: victory, at: indexes, in: ready)
    rows.append(Row(ballot: counted, outcome: outcome, needsRepair: !repairs(for: counted).isEmpty))
  }

  private static func precedes(_ one: Row, _ other: Row) -> Bool {
    if one.needsRepair != other.needsRepair { return other.needsRepair }
    if one.outcome.voters != other.outcome.voters { return one.outcome.voters.lexicographicallyPrecedes(other.outcome.voters) }
    return one.ballot.candidate < other.ballot.candidate
  }

  /// The commands that hold an election in the cluster as it is now.
  package func commands(for ballot: Ballot) -> [String] {
    (crashed.map { .crash($0, .now) } + repairs(for: ballot)).map { "\(Command(for: $0))" } + [ballot.command]
  }

  func repairs(for ballot: Ballot) -> [Input] {
    // Only a candidate has to apply its entries.
    let faults = ballot.voters.flatMap { voter in
      start.faults(of: voter).filter { voter == ballot.candidate || $0 != .pausedApplication(voter) }
    }
    let links = ballot.supporters.flatMap { Link.both(ballot.candidate, $0) }
    let isCutOff = links.contains { !start.faults(on: $0, [.preVote, .preVoteResponse, .vote, .voteResponse]).isEmpty }
    return faults.flatMap { $0.fix } + (isCutOff ? [.heal] : [])
  }

  /// Groups the rows by their choice at one open index or, if `position` is nil, by their winner.
  ///
  /// - Parameter quorumCountMax: The rows that need a repair, and those that do not, keep a group for each quorum if they have no more
  ///   quorums than this.
  package func groups(at position: Int?, listingUpTo quorumCountMax: Int) -> [Group] {
    let isListed = [false, true].map { needsRepair in
      Set(rows.filter { $0.needsRepair == needsRepair }.map { $0.outcome.voters }).count <= quorumCountMax
    }
    var groups: [Group] = []
    var places: [GroupKey: Int] = [:]
    for (number, row) in rows.enumerated() {
      var key = GroupKey(needsRepair: row.needsRepair)
      if isListed[row.needsRepair ? 1 : 0] { key.voters = row.outcome.voters }
      if position == nil { key.winner = row.ballot.candidate }
      key.kept = position.flatMap { row.outcome.choices[$0].kept }
      key.reason = position.map { row.outcome.choices[$0].reason }
      guard let place = places[key] else {
        places[key] = groups.count
        groups.append(Group(rows: [number], quorumCount: 1, needsRepair: row.needsRepair))
        continue
      }
      if groups[place].rows.last.map({ rows[$0].outcome.voters }) != row.outcome.voters { groups[place].quorumCount += 1 }
      groups[place].rows.append(number)
    }
    if position != nil { return groups }
    return [false, true].flatMap { needsRepair in
      winners.flatMap { winner in groups.filter { $0.needsRepair == needsRepair && rows[$0.rows[0]].ballot.candidate == winner } }
    }
  }
}
