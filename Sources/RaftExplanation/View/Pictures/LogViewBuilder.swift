import ClusterView
import Raft
import RaftSimulation

/// Builds the contents of the Logs pane: each node's role, and the state of its log at each index.
struct LogViewBuilder {
  private let cluster: Cluster
  private let rows: [NodeRow]
  private let values: ValueNames
  private let latestLeader: (node: NodeID, term: Term)?

  init(cluster: Cluster, rows: [NodeRow], values: ValueNames) {
    self.cluster = cluster
    self.rows = rows
    self.values = values
    latestLeader = cluster.latestLeader
  }

  func columns(indexes: ClosedRange<LogIndex>?) -> [LogColumn] {
    guard let indexes else { return [] }
    return indexes.map { index in
      var column: LogColumn = LogColumn(index: index)
      guard let commit = cluster.commits[index] else { return column }
      column.track = commit.track == .fast ? .fast : .classic
      column.delays = commit.delaysAtLeader
      return column
    }
  }

  func nodes(indexes: ClosedRange<LogIndex>?) -> [NodeView] {
    // A timeout is drawn from the range between one and two times the setting.
    let scale: Int = max(2 * cluster.settings.electionTicks - 1, rows.compactMap { $0.electionClock?.timeoutTicks }.max() ?? 0)
    let isRepairing: Bool = rows.contains { $0.isAlive && $0.progress.map { $0.state != .replicate } == true }
    return rows.map { row in
      var node: NodeView = NodeView(id: row.id, name: nodeName(row.id), role: role(of: row), term: row.term)
      node.pendingWrites = row.waitingWrites.map { $0.text }
      if let clock = row.electionClock, clock.timeoutTicks > 0, [.follower, .candidate, .preCandidate].contains(node.role) {
        node.timer = NodeView.Timer(ticksLeft: max(clock.timeoutTicks - clock.elapsedTicks, 0), scale: scale)
      }
      if isRepairing && node.role != .leader { node.progress = row.progress.map { NodeView.Progress(next: $0.next, match: $0.match) } }
      guard let indexes else { return node }
      node.cells = zip(indexes, row.cells).enumerated().map { position, pair in
        var cell: LogCell = cell(pair.1, at: pair.0, position: position)
        cell.isViolation = !cluster.violations.isEmpty && isViolation(row, at: pair.0, position: position)
        return cell
      }
      return node
    }
  }

  private func role(of row: NodeRow) -> NodeView.Role {
    if row.isUnknown { return .unknown }
    if !row.isAlive { return .crashed }
    return switch row.role {
    case .leader: row.term < latestLeader?.term ?? 0 ? .staleLeader : .leader
    case .candidate: .candidate
    case .preCandidate: .preCandidate
    case .follower: row.isLearner ? .learner : row.isMember ? .follower : .nonMember
    }
  }

  private func cell(_ source: CellView, at index: LogIndex, position: Int) -> LogCell {
    guard case .entry(let entry) = source else { return LogCell(source == .compacted ? .compacted : .empty) }
    var cell: LogCell = LogCell(entry.approval == .selfApproved ? .selfApproved : .leaderApproved)
    if entry.isCommitted {
      cell.state = .committed
    } else if let reference = reference(at: index, position: position), !reference.isSameEntry(as: entry.entry) {
      cell.state = .conflict
    }
    cell.value = entry.value.displayText
    cell.term = entry.approval == .leaderApproved ? entry.term : nil
    cell.rivalRank = entry.approval == .selfApproved ? values.rivalRank(of: entry.content, at: index) : 0
    cell.isDurable = entry.isDurable
    cell.isNew = entry.changedByEvent
    return cell
  }

  /// Returns the entry that every node should have at this index: the committed entry or, if there is none, the latest leader's entry (even
  /// if that leader has crashed). Any other entry at this index is shown as a conflict.
  private func reference(at index: LogIndex, position: Int) -> Entry? {
    if let commit = cluster.commits[index] { return commit.entry }
    return rows.first { $0.id == latestLeader?.node }?.approvedEntry(at: position)?.entry
  }

  /// Returns whether the node's log at this index violates state machine safety, leader completeness, log matching or exactly-once commits.
  private func isViolation(_ row: NodeRow, at index: LogIndex, position: Int) -> Bool {
    if row.cells[position] == .compacted { return false }
    let held: EntryView? = row.approvedEntry(at: position)
    if let commit = cluster.commits[index], held?.entry.isSameEntry(as: commit.entry) != true {
      if held?.isCommitted == true || (role(of: row) == .leader && row.term >= commit.entry.term) { return true }
    }
    guard let held else { return false }
    let others: [EntryView] = rows.compactMap { $0.approvedEntry(at: position) }
    if others.contains(where: { $0.term == held.term && !$0.entry.hasSameValue(as: held.entry) }) { return true }
    guard held.isCommitted, held.content != .none else { return false }
    return row.cells.indices.contains { other in
      other != position && row.approvedEntry(at: other).map { $0.isCommitted && $0.content == held.content } == true
    }
  }
}

extension Cluster {
  /// The leader with the highest term so far, even if it has since stepped down or crashed.
  var latestLeader: (node: NodeID, term: Term)? {
    var leaders: [(node: NodeID, term: Term)] = nodes.compactMap { node in
      node.raft.flatMap { $0.replica.role == .leader ? (node.id, $0.replica.term) : nil }
    }
    // Elections are sorted by start time, not by term, so collect the winners of the last few elections and pick the highest term.
    for election in elections.elections.reversed().lazy.filter({ $0.isWon }).prefix(nodes.count) {
      leaders.append((election.candidate, election.term))
    }
    return leaders.max { $0.term < $1.term }
  }
}

extension Election {
  var isWon: Bool { if case .won = outcome { true } else { false } }
}

extension NodeRow {
  fileprivate func approvedEntry(at position: Int) -> EntryView? {
    guard case .entry(let entry) = cells[position], entry.approval == .leaderApproved else { return nil }
    return entry
  }
}

extension Entry {
  /// Returns whether two entries at the same index are the same. Terms are compared only for entries without a content ID, because recovery
  /// gives an entry a new term.
  fileprivate func isSameEntry(as other: Entry) -> Bool { hasSameValue(as: other) && (content != .none || term == other.term) }
}
