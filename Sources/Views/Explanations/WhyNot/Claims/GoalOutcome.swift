import Raft
import Runs
import Simulation

extension Goal {
  /// Returns how the "why not" question was resolved between the `start` and `end` states. Nil if it is still unresolved in `end`.
  func outcome(from start: Cluster, to end: Cluster) -> GoalOutcome? {
    guard isDecided(in: end), let result = result(in: end) else { return nil }
    if case .loses(let value) = result { return GoalOutcome(result: result, replaced: value) }
    var outcome = GoalOutcome(result: result, replaced: isReplaced(in: end) ? expected.map(EntryValue.init) : nil)
    if case .commits(let index, _, _) = result, let term = start.actingLeader.flatMap(start.running)?.term {
      outcome.replacesLeader = end.commits[index].map { $0.entry.term > term } == true
    }
    if outcome.replaced != nil { return outcome }
    outcome.areFastProposalsOff = subject == .fastTrack && !end.fastProposalsOn
    outcome.lacksFastQuorum = subject == .fastTrack && end.actingLeader.map(end.hasFastQuorum) == false
    if case .elect(let node) = subject {
      outcome.noteLosses(from: start, to: end, leader: node)
    } else if let leader = end.actingLeader {
      outcome.noteLosses(from: start, to: end, leader: leader)
    }
    return outcome
  }

  /// Whether a no-op takes the index, in place of the value that the user has in mind.
  func isOnlyFilled(by outcome: GoalOutcome) -> Bool {
    if case .commits(_, .noop, _) = outcome.result { expected == nil } else { false }
  }

  private func result(in end: Cluster) -> GoalOutcome.Result? {
    func commit(at index: LogIndex) -> GoalOutcome.Result? {
      end.commits[index].map { .commits(index, $0.value, end.settings.fastPath ? $0.track : nil) }
    }
    if let record = record(in: end) { return record.commit == nil ? .loses(record.value) : commit(at: record.index) }
    return switch subject {
    case .commit(let index, _): commit(at: index)
    case .elect(let node): .elected(node)
    case .fastTrack: end.actingLeader.map { .fastTrackOpens($0) }
    case .read(let number):
      end.readAnswers.last { $0.request.number == number }.map { .reads($0.request.node, key: $0.request.key, value: $0.value) }
    case .lag(let node):
      end.actingLeader.map { $0 == node ? .elected(node) : .catchesUp(node, leader: $0, last: end.node($0)?.lastLogIndex ?? 0) }
    }
  }
}

/// How a "why not" question is eventually settled, and which entries may be lost along the way.
struct GoalOutcome: Hashable, Sendable {
  enum Result: Hashable, Sendable {
    case commits(LogIndex, EntryValue, CommitTrack?)
    case loses(EntryValue)
    case elected(NodeID)
    case fastTrackOpens(NodeID)
    case reads(NodeID, key: String, value: String?)
    case catchesUp(NodeID, leader: NodeID, last: LogIndex)
  }

  var result: Result
  /// If a different value commits instead of the expected one, this holds the expected value. Otherwise it is nil.
  var replaced: EntryValue?
  /// Whether the committed entry comes from a successor of the present leader.
  var replacesLeader: Bool = false
  /// Whether the fast track opens while no node may propose on it.
  var areFastProposalsOff: Bool = false
  var lacksFastQuorum: Bool = false
  /// Uncommitted entries that the new leader lacks. Raft allows them to be overwritten.
  var endangered: [Entry] = []
  /// The entries of ``endangered`` that no node has any more, or whose index is committed with another value.
  var superseded: [Entry] = []
  /// Committed entries that the new leader lacks. This is possible only with a disabled rule or a faulty disk.
  var lost: [Entry] = []

  /// How far it is from what the user wants. 0 is best.
  var harm: Int {
    if !lost.isEmpty { return 3 }
    if replaced != nil { return 2 }
    return endangered.isEmpty ? 0 : 1
  }

  fileprivate mutating func noteLosses(from start: Cluster, to end: Cluster, leader: NodeID) {
    let former: NodeID? = start.actingLeader
    // Check every node, including the final leader, whose own entries may have been overwritten by another leader in between.
    for node in start.nodes {
      let doomed: [Entry] = start.conflictingEntries(of: node, with: former)
      for entry in end.conflictingEntries(of: node, with: leader) where !entry.data.isEmpty && entry.index > start.commits.lastIndex {
        if !doomed.contains(entry), !endangered.contains(where: { $0.index == entry.index && $0.data == entry.data }) {
          endangered.append(entry)
        }
      }
    }
    endangered.sort { $0.index < $1.index }
    // When a node is elected, it has not overwritten anything yet.
    let term: Term? = result == .elected(leader) ? end.running(leader)?.term : nil
    superseded = endangered.filter { entry in
      if term == nil && !end.nodes.contains(where: { $0.entry(at: entry.index)?.data == entry.data }) { return true }
      return end.commits[entry.index].map { $0.entry.term < term ?? .max && $0.entry.data != entry.data } == true
    }
    let known: LogIndex = start.running(leader)?.knownCommit ?? 0
    guard let log = end.replica(of: leader)?.log, known < start.commits.lastIndex else { return }
    lost = (known + 1...start.commits.lastIndex).compactMap { start.commits[$0]?.entry }.filter { entry in
      !entry.data.isEmpty && entry.index >= log.firstIndex && log.entry(at: entry.index)?.data != entry.data
    }
  }
}
