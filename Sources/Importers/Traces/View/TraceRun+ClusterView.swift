import ClusterView
import Raft
import TextFormats

extension TraceRun {
  /// How many indexes past the end of the longest log to search for self-approved entries (fast-track proposals that a node has stored
  /// outside its log).
  private static let slotWindow: Int = 64

  /// Returns the view of the cluster after event number `step`.
  ///
  /// - Parameters:
  ///   - indexes: The log indexes to include.
  ///   - first: The first event whose messages are included. By default, only recent messages are.
  package func view(at step: Int, indexes: ClosedRange<LogIndex>, messagesFrom first: Int? = nil) -> ClusterView {
    var view: ClusterView = logView(at: step, indexes: indexes)
    let messages: [MessageView] = messageViews(at: step, from: first)
    let start: Int = first ?? messages.first?.sentIn ?? 1
    let range: Range<Int> = milestones.partitionPoint { $0.event >= min(start, step) }..<milestones.partitionPoint { $0.event > step }
    var notes: [SequenceNote] = milestones[range].suffix(first == nil ? 100 : .max).map { (note: SequenceNote) -> SequenceNote in
      var note: SequenceNote = note
      note.text = (note.node.map { view.name(of: $0) + " " } ?? "") + note.text
      return note
    }
    if step > 0, let count = replay.messages.ambiguousReceives[Int32(step - 1)], let node = line(of: step).node {
      notes.append(SequenceNote(.other, event: step, node: node, text: "\(view.name(of: node)) receives one of \(count) matching sends"))
    }
    view.messages = messages.filter { $0.status.isPending }
    view.sequence = SequenceRow.rows(messages: messages, notes: notes)
    view.tallies = tallies(states(at: step), at: step, view)
    view.waves = Wave.waves(of: messages, notes: milestones[range].suffix(notes.count).map(BoardNote.init))
    return view
  }

  /// Returns a view of the nodes and their logs after event number `step`, without messages and votes.
  package func logView(at step: Int, indexes: ClosedRange<LogIndex>) -> ClusterView {
    let states: [NodeState] = states(at: step)
    let names: [String] = nodeNames
    let range: ClosedRange<Int> = Int(indexes.lowerBound)...Int(indexes.upperBound)
    let leader: NodeState? = latestLeader(states)
    let committed: Int = states.compactMap { $0.commit }.max() ?? 0
    var view = ClusterView()
    view.isComplete = false
    view.lastIndex = lastIndex(at: step)
    view.term = Term(states.filter { !$0.isDown }.compactMap { $0.term }.max() ?? 0)
    view.fastTrack = replay.isFast ? .open : .unsupported
    view.violatedProperty = violatedRule(at: step)?.rawValue
    view.columns = range.map { (index: Int) -> LogColumn in
      var column = LogColumn(index: LogIndex(index))
      // A trace does not say on which track Fast Raft committed an entry.
      if index <= committed && !replay.isFast { column.track = .classic }
      return column
    }
    view.nodes = replay.allNodes.map { (node: Node) -> NodeView in
      let state: NodeState = states[Int(node)]
      var row = NodeView(id: Self.id(node), name: names[Int(node)], role: role(state, leader), term: Term(state.term ?? 0))
      row.isTermKnown = state.term != nil
      row.commitIndex = LogIndex(max(state.commit ?? 0, state.log.snapshotIndex))
      if state.log.hasKnownEnd { row.logEnd = LogIndex(state.log.tip.map(replay.logs.index) ?? state.log.snapshotIndex) }
      let line: Int = replay[node].line(at: step - 1)
      row.cells = range.map { cell(node, line: line, index: $0, step: step, leader: leader) }
      return row
    }
    if let membership = (leader ?? states.first)?.membership.map({ replay.memberships[Int($0)] }),
      membership.voters.count < states.count || !membership.outgoing.isEmpty
    {
      func list(_ nodes: [Node]) -> String { nodes.map { names[Int($0)] }.joined(separator: " ") }
      view.membership = "voters " + list(membership.voters) + (membership.outgoing.isEmpty ? "" : "; outgoing " + list(membership.outgoing))
    }
    return view
  }

  /// The highest index at which a node is known to have an entry.
  package func lastIndex(at step: Int) -> LogIndex {
    let last: Int = states(at: step).map { max($0.log.tip.map(replay.logs.index) ?? 0, $0.commit ?? 0, $0.applied ?? 0) }.max() ?? 0
    guard replay.isFast else { return LogIndex(last) }
    let top: Int? = (last + 1...last + Self.slotWindow).last { index in
      replay.allNodes.contains { slot(of: $0, at: index, line: replay[$0].line(at: step - 1)) != nil }
    }
    return LogIndex(top ?? last)
  }

  /// Returns the log indexes whose display may change at event number `step`, or nil if none does.
  package func changedIndexes(at step: Int) -> ClosedRange<LogIndex>? {
    let last: LogIndex = lastIndex(at: step)
    let previous: LogIndex = lastIndex(at: step - 1)
    var starts: [Int] = findings.filter { $0.step == step || $0.step == step - 1 }.compactMap { $0.index }
    if last > previous { starts.append(Int(previous) + 1) }
    for (new, old) in zip(states(at: step), states(at: step - 1)) {
      if new.incarnation != old.incarnation || new.log.snapshotIndex != old.log.snapshotIndex || new.log.hasKnownEnd != old.log.hasKnownEnd
      {
        starts.append(1)
      }
      if new.commit != old.commit { starts.append(min(new.commit ?? 0, old.commit ?? 0) + 1) }
      // A change of leader can affect any uncommitted entry, because conflicts are marked by comparing with the leader's log.
      if (new.role == .leader) != (old.role == .leader) { starts.append((new.commit ?? 0) + 1) }
    }
    if let (node, line) = nodeLine(of: step), let changed = replay[node].lines[line].changedIndex { starts.append(changed) }
    if case .slot(let index, _) = replay.events[step - 1].body { starts.append(index) }
    guard let first = starts.min().map({ LogIndex(max($0, 1)) }), first <= max(last, previous) else { return nil }
    return first...max(last, previous)
  }

  func states(at step: Int) -> [NodeState] { replay.nodes.map { $0[$0.line(at: step - 1)] } }

  private func latestLeader(_ states: [NodeState]) -> NodeState? {
    states.filter { $0.role == .leader }.max { $0.term ?? 0 < $1.term ?? 0 }
  }

  private func role(_ state: NodeState, _ leader: NodeState?) -> NodeView.Role {
    if state.isDown { return .crashed }
    return switch state.role {
    case .leader: state.term ?? .max < leader?.term ?? 0 ? .staleLeader : .leader
    case .candidate: .candidate
    case .preCandidate: .preCandidate
    case .follower: .follower
    case .learner: .learner
    case nil: .unreported
    }
  }

  private func slot(of node: Node, at index: Int, line: Int) -> Symbol? {
    guard let versions = replay[node].slots[index] else { return nil }
    let count: Int = versions.partitionPoint { $0.line > line }
    return count > 0 && replay[node][versions[count - 1].line].incarnation == replay[node][line].incarnation
      ? versions[count - 1].value : nil
  }

  private func cell(_ node: Node, line: Int, index: Int, step: Int, leader: NodeState?) -> LogCell {
    let current: NodeLine = replay[node].lines[line]
    let log: NodeLog = current.state.log
    var cell = LogCell(.empty)
    if index <= log.snapshotIndex {
      cell.state = .compacted
    } else if index <= log.tip.map(replay.logs.index) ?? 0 {
      let entry: TraceEntry = replay.logs.entry(at: index, in: log) ?? TraceEntry()
      let commit: Commits.Commit? = commits.byIndex[index].flatMap { $0.position < step ? $0 : nil }
      let reference: TraceEntry? = commit?.entry ?? leader.flatMap { $0.isDown ? nil : replay.logs.entry(at: index, in: $0.log) }
      let isConflict: Bool = reference?.differs(from: entry, comparingTerms: !replay.isFast) ?? false
      cell.state = index <= current.state.commit ?? 0 ? .committed : isConflict ? .conflict : .leaderApproved
      cell.value = entry.value.map(value) ?? "?"
      cell.term = entry.term.map { Term($0) }
      cell.isKnown = entry.term != nil
      let wasCommitted = line > 0 && index <= replay[node][line - 1].commit ?? 0
      if cell.state == .committed && !wasCommitted { cell.committedIn = Int(current.position) + 1 }
    } else if let held = slot(of: node, at: index, line: line) {
      (cell.state, cell.value) = (.selfApproved, value(held))
    } else {
      cell.isKnown = log.hasKnownEnd
    }
    cell.isViolation = findings.contains { $0.step == step && $0.certainty == .violation && $0.node == node && $0.index == index }
    return cell
  }

  private func value(_ symbol: Symbol) -> String {
    let bytes: ArraySlice<UInt8> = replay.events.source.symbols.bytes(of: symbol)
    return bytes.isEmpty ? "\"\"" : TraceReport.oneLine(String(decoding: bytes.prefix(1024), as: UTF8.self))
  }

  /// Returns the tallies for display, based on what the nodes report: which nodes store the leader's uncommitted entries, and the
  /// election votes in the highest term.
  private func tallies(_ states: [NodeState], at step: Int, _ view: ClusterView) -> [VoteTally] {
    func marks(_ owner: Node, _ isCounted: (NodeState) -> Bool) -> [NodeID: VoteTally.Mark] {
      let voters: [Node] = replay.membership(of: states[Int(owner)]).map { $0.value.voters + $0.value.outgoing } ?? Array(replay.allNodes)
      let pairs: [(NodeID, VoteTally.Mark)] = voters.map { voter in
        (Self.id(voter), !isCounted(states[Int(voter)]) ? .missing : voter == owner ? .own : .counted)
      }
      return Dictionary(keepingFirst: pairs)
    }
    func thresholds(_ owner: Node, _ marks: [NodeID: VoteTally.Mark], _ unit: String, to effect: String) -> [VoteTally.Threshold] {
      let members = replay.membership(of: states[Int(owner)])?.value
      return members?.thresholds(unit, to: effect) { marks[Self.id($0)] != .missing } ?? []
    }
    var tallies: [VoteTally] = []
    let leader = view.leader.map { Node($0.value - 1) }
    let firstOpen = leader.flatMap { states[Int($0)].commit }.map { $0 + 1 }
    let laterOpen = view.columns.map { Int($0.index) }.filter { $0 > firstOpen ?? .max }
    for index in firstOpen.map({ [$0] + laterOpen }) ?? [] {
      guard let leader, let entry = replay.logs.entry(at: index, in: states[Int(leader)].log), entry.term != nil else { continue }
      var tally = VoteTally(index: LogIndex(index), purpose: .replication)
      let holders: [NodeID: VoteTally.Mark] = marks(leader) { replay.logs.entry(at: index, in: $0.log)?.term == entry.term }
      tally.options = [VoteTally.Option(label: Replay.shortened(entry.value.map(value) ?? "?", to: 12), marks: holders)]
      tally.thresholds = thresholds(leader, holders, "node", to: "make a majority")
      if tallies.isEmpty { tally.note = "Nodes that report having the entry. The leader may not know of them yet." }
      tallies.append(tally)
    }
    guard let term = states.compactMap({ $0.term }).max() else { return tallies }
    var tally = VoteTally(title: "term \(term)", purpose: .election)
    let winner: Node? = elections[term].flatMap { $0.position < step ? $0.node : nil }
    for candidate in replay.allNodes where states.contains(where: { $0.term == term && $0.vote == .node(candidate) }) {
      var option = VoteTally.Option(
        label: view.name(of: Self.id(candidate)), marks: marks(candidate) { $0.term == term && $0.vote == .node(candidate) })
      option.node = Self.id(candidate)
      option.hasLost = winner != nil && winner != candidate
      if tally.options.allSatisfy({ $0.count < option.count }) {
        tally.thresholds = thresholds(candidate, option.marks, "vote", to: "win")
      }
      tally.options.append(option)
    }
    if winner != nil { tally.outcome = .reached("elected") }
    return tally.options.isEmpty ? tallies : tallies + [tally]
  }
}

extension Membership {
  /// One threshold for each half of the configuration.
  fileprivate func thresholds(_ unit: String, to effect: String, isCounted: (Member) -> Bool) -> [VoteTally.Threshold] {
    let halves = outgoing.isEmpty ? [(voters, unit)] : [(voters, "new voter"), (outgoing, "old voter")]
    return halves.map { members, unit in
      let count = members.count(where: isCounted)
      let majority = members.count / 2 + 1
      var threshold = VoteTally.Threshold(count, of: majority, unit, to: effect, isReached: count >= majority)
      threshold.needsUnit = !outgoing.isEmpty
      return threshold
    }
  }
}

extension BoardNote {
  fileprivate init(_ milestone: SequenceNote) {
    let kind: Kind =
      switch milestone.kind {
      case .elected: .election
      case .commit: .commit
      case .crash: .crash
      case .restart: .restart
      case .violation: .violation
      default: .other
      }
    self.init(kind, event: milestone.event, node: milestone.node, milestone.text)
  }
}
