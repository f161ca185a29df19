import Raft
import RandomSchedules
import Simulation

/// A cluster that runs in simulated time. For each proposal, it records when it committed, and whether its outcome was reported as unknown.
struct TimedCluster: Sendable {
  struct UnknownOutcome: Sendable {
    let content: ContentID
    let index: LogIndex
    let time: UInt64
  }

  private(set) var cluster: Cluster
  private(set) var inputs: [Input] = []
  private(set) var committedAt: [String: UInt64] = [:]
  private(set) var unknown: [String: UnknownOutcome] = [:]
  private(set) var failure: ScheduleFailure?
  /// The number of empty entries that leaders appended at the indexes of fast proposals, or below them.
  private(set) var noopCount: Int = 0
  private(set) var hasRefusedChange: Bool = false
  /// The microseconds between the leader's own proposals, or nil if it makes none.
  var loadInterval: UInt64?
  /// Whether every proposal should have expired by now, so that a leader has no reason to append one.
  var isIdle: Bool = false
  private var repeatChecker = RepeatedWriteChecker()
  private var values: [ContentID: String] = [:]
  /// The simulated time up to which the cluster has run. This can be later than `cluster.time`, which stops at the last event.
  private var horizon: UInt64 = 0
  private var nextLoadAt: UInt64 = 0

  init(_ settings: ClusterSettings) { cluster = Cluster(settings: settings) }

  var leaderTerm: Term { cluster.leader.flatMap { cluster.running($0)?.replica.term } ?? 0 }

  var leaderVoters: [NodeID]? { cluster.leader.flatMap { cluster.running($0)?.replica.tracker.voterNodes } }

  var hasLeaderCommitted: Bool { cluster.commits.records.last?.entry.term == leaderTerm }

  var hasPendingProposals: Bool { cluster.nodes.contains { cluster.running($0.id)?.replica.proposer.pendingCount ?? 0 > 0 } }

  func isOnFastTrack(_ value: String) -> Bool { values.values.contains(value) }

  /// Whether the leader filled the proposal's index itself, and no later proposal of that node has committed (rule E7.3).
  func leaderCanRuleOut(_ outcome: UnknownOutcome) -> Bool {
    guard let noop: LogIndex = cluster.leader.flatMap({ cluster.running($0)?.replica.leadership?.fast.noop }) else { return false }
    let hasLaterCommit: Bool = cluster.commits.records.contains {
      !$0.entry.content.isMoved && $0.entry.content.node == outcome.content.node && $0.entry.content > outcome.content
    }
    return outcome.index >= noop && !hasLaterCommit
  }

  /// Whether a classic proposal gets from `node` to the leader, if each node forwards it to the leader that it knows now.
  func canForward(from node: NodeID) -> Bool {
    sequence(first: node) { [cluster] in cluster.running($0)?.replica.leader }.prefix(cluster.nodes.count).contains { $0 == cluster.leader }
  }

  mutating func apply(_ input: Input) {
    inputs.append(input)
    let commitCount: Int = cluster.commits.records.count
    let record: EventRecord = cluster.apply(input)
    for commit in cluster.commits.records.dropFirst(commitCount) where committedAt[commit.tag] == nil {
      committedAt[commit.tag] = cluster.time
    }
    for case .decision(let node, let decision) in record.facts {
      if case .fastProposed(_, let content, attempt: 1) = decision, case .propose(_, let value) = input { values[content] = value }
      if case .proposalSettled(.unknown(let content, let index)) = decision, let value: String = values[content] {
        unknown[value] = UnknownOutcome(content: content, index: index, time: cluster.time)
      }
      if case .confChangeRefused = decision { hasRefusedChange = true }
      noteAppend(decision, by: node)
    }
    if failure == nil { failure = record.violations.first.map { .violation($0) } ?? cluster.wrongOutcome(in: record) }
    if failure == nil { failure = repeatChecker.observe(record, in: cluster) }
  }

  /// Counts no-ops, and checks that an idle cluster appends only what an election requires: the values that a majority reports, and the
  /// new leader's no-op.
  private mutating func noteAppend(_ decision: Decision, by node: NodeID) {
    let index: LogIndex
    switch decision {
    case .decided(let place, let content, _, _, _, _, _):
      if values[content] == nil { noopCount += 1 }
      index = place
    case .appended(let place, _, _, .proposal), .recovered(let place, _, _, _, byMajority: false): index = place
    default: return
    }
    guard isIdle, failure == nil, let entry: Entry = cluster.running(node)?.replica.log.entry(at: index) else { return }
    failure = .revived(value: EntryValue(entry).tag)
  }

  mutating func dropMessages(exceptTo node: NodeID) {
    for item in cluster.network.messages where item.message.to != node { apply(.drop(item.number)) }
  }

  /// Runs for a time that is counted from the last event, even if an earlier run stopped before its horizon.
  mutating func playOn(for microseconds: UInt64) {
    horizon = cluster.time
    play(for: microseconds)
  }

  mutating func play(for microseconds: UInt64, until isDone: (TimedCluster) -> Bool = { _ in false }) {
    horizon += microseconds
    while failure == nil && !isDone(self) && min(cluster.network.nextDeliverable?.dueAt ?? .max, cluster.nextTickAt) <= horizon {
      if let loadInterval, cluster.time >= nextLoadAt, let leader: NodeID = cluster.leader {
        nextLoadAt = cluster.time + loadInterval
        apply(.propose(node: leader, value: "b\(cluster.requests.count)"))
      } else {
        apply(cluster.nextDueInput)
      }
    }
  }
}
