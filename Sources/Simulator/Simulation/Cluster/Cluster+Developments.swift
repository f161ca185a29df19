import Raft

// Finds the developments of an event while the state right after it is at hand.
extension Cluster {
  mutating func noteDevelopments(in record: inout EventRecord) {
    var found = actions(in: record)
    if let violation = record.violations.first { found.insert(.violation(violation), at: 0) }
    for commit in firstCommits(in: record) { found.append(commit) }
    for position in record.facts.indices {
      if let development = development(ofFactAt: position, in: record) { found.append(development) }
    }
    var followers = exchange(&laggingFollowers, with: LaggingFollowers())
    for repair in followers.note(record, in: self) { found.append(repair) }
    laggingFollowers = followers
    if found.isEmpty { return }
    found += record.developments
    record.developments = found
  }

  /// Every node applies a change, and a new node applies the old ones too. Only the first time is news.
  mutating func noteMembership(changingTo members: ConfState, at position: Int, index: LogIndex) {
    guard settings.recordsDecisions, index > lastMembershipIndex else { return }
    lastMembershipIndex = index
    let former = nodes[position].confState
    if former != members { draft.add(development: .membershipChanged(from: former, to: members)) }
  }

  private func actions(in record: EventRecord) -> [Development] {
    var found: [Development] = []
    for fact in record.facts {
      switch fact {
      case .requested(let request, let value): found.append(.proposed(request.client, [value]))
      case .recorded(let node, .proposed(let values)) where !values.isEmpty: found.append(.proposed(node, values))
      case .readAsked(let read): found.append(.readAsked(read.node, key: read.key))
      case .crashed(let node, _): found.append(.crashed(node))
      case .restarted(let node, _): found.append(.restarted(node))
      case .linksCut: found.append(.linksCut)
      default: break
      }
    }
    if !found.isEmpty { return found }
    if record.changes.contains(.fault) { return [.acted(.fault)] }
    if record.changes.contains(.heal) { return [record.input == .heal ? .networkHealed : .acted(.heal)] }
    switch record.input {
    case .snapshot, .compact: return record.changes.contains(.snapshot) ? [.acted(.snapshot)] : []
    default: return record.facts.contains { $0.isCommand } ? [.acted(.command)] : []
    }
  }

  private mutating func firstCommits(in record: EventRecord) -> [Development] {
    let isFast = record.changes.contains(.commitFast)
    guard isFast || record.changes.contains(.commitClassic) else { return [] }
    let made = commits.made(in: record.number)
    guard let first = made.first, let last = made.last else { return [] }
    let main = made.last { $0.entry.isClientsValue } ?? last
    var found: [Development] = [.committed(first.index...last.index, main.value, isFast: isFast)]
    for commit in made where commit.requestPosition == nil {
      guard let id = commit.request, let request = requestHistory.record(of: id), request.commit != nil else { continue }
      requestHistory.noteSecondCommit(of: id, at: commit.index)
      found.append(.duplicated(commit.index, commit.value, first: request.index))
    }
    return found
  }

  private func development(ofFactAt position: Int, in record: EventRecord) -> Development? {
    switch record.facts[position] {
    case .voteSplit(let split): return .voteSplit(split)
    case .handedOver(let node, let handover):
      return .retried(by: node, EntryValue(Entry(data: handover.payload)), from: handover.lostIndex, to: nil)
    case .decision(let node, .moved(_, let from, let to)):
      return self.node(node)?.logEntry(at: to).map { .moved(by: node, EntryValue($0), from: from, to: to) }
    case .decision(let node, .roleChanged(let role, let term, let leader)):
      if role == .leader { return .elected(node, term) }
      // The fact before a change of role has the node's former state.
      guard position > 0, case .was(node, let former) = record.facts[position - 1] else { return nil }
      if former.role == .candidate { return .candidacyFailed(node, former.term) }
      guard former.role == .leader else { return nil }
      if term > former.term { return .steppedDown(node, former.term, .higherTerm(term, leader: leader)) }
      return .steppedDown(node, former.term, former.isVoter && record.hasLostQuorum(at: node) ? .noQuorum : .removed)
    case .decision(let node, let decision):
      guard let commit = decision.directCommit else { return development(of: decision, at: node) }
      if commits[commit.indexes.lowerBound]?.event == record.number { return nil }
      return .countedDirectly(by: node, commit.indexes, commit.track, commit.count)
    default: return nil
    }
  }

  private func development(of decision: Decision, at node: NodeID) -> Development? {
    switch decision {
    case .decided(let index, let content, let votesForValue, let votes, _, let voters, let cause):
      let chosen = values.value(of: content) ?? self.node(node)?.logEntry(at: index).map { EntryValue($0) } ?? .noop
      return .chosen(by: node, index, chosen, votesForValue: votesForValue, votes: votes, voters: voters, cause)
    case .proposalSettled(.reproposed(let content, let from, let to)):
      return values.value(of: content).map { .retried(by: node, $0, from: from, to: to) }
    case .slotReplaced(let index, let content, _):
      let new = self.node(node)?.logEntry(at: index).map { EntryValue($0) }
      return values.value(of: content).map { .replaced(node, index, old: $0, new: new) }
    case .entriesCut(let leader, let positions, let contents): return truncation(at: node, of: positions, contents, by: leader)
    case .snapshotRestored(let position, rebased: true): return .installedSnapshot(node, position.index)
    default: return nil
    }
  }

  private func truncation(at id: NodeID, of positions: [EntryPosition], _ contents: [ContentID], by leader: NodeID) -> Development? {
    guard let first = positions.first else { return nil }
    let dropped = zip(positions, contents).map { position, content in values.value(of: content) ?? values.value(at: position) ?? .noop }
    return .truncated(id, from: first.index, dropped, leader: leader, isSameValues: false)
  }
}

extension Entry {
  /// False for a no-op and for a membership change.
  package var isClientsValue: Bool { !data.isEmpty && !kind.isConfChange }
}

extension EventRecord {
  fileprivate func hasLostQuorum(at node: NodeID) -> Bool {
    facts.contains { if case .decision(node, .quorumLost) = $0 { true } else { false } }
  }
}

extension Fact {
  /// Whether the user asked the cluster for something that is neither a request nor a fault.
  fileprivate var isCommand: Bool {
    switch self {
    case .memberAsked, .jointAsked, .leaveAsked, .transferAsked, .forgetAsked, .fastProposalsSwitched: true
    default: false
    }
  }
}
