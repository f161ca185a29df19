import HistoryChecker
import Raft

extension Cluster {
  /// Passes an observation to the checkers and records any violations.
  mutating func check(_ observation: Observation) {
    note(invariants.check(observation, event: eventCount), seenAt: observation.node)
  }

  private mutating func note(_ found: [Violation], seenAt node: NodeID) {
    if found.isEmpty { return }
    var found = found
    if !settings.fastPath {
      for position in found.indices { found[position].rule = Invariants.classicRules(behind: found[position].checker) }
    }
    // Attribute a violation to a disk fault only if no protocol rule is disabled, because a disabled rule could be the real cause.
    if settings.mutants.isEmpty {
      for position in found.indices { found[position].diskFault = diskFaultDescription(behind: node) }
    }
    draft.add(found)
    violations.append(contentsOf: found)
  }

  /// Checks that the result of a read is linearizable.
  mutating func checkReadResult(_ answer: ReadAnswer) {
    guard let wrong = clientHistory.note(answer) else { return }
    note(
      [Violation(checker: Linearizability.name, rule: Linearizability.rule, explanation: wrong, event: eventCount)],
      seenAt: answer.request.node)
  }

  /// Checks that each write that a client is told has committed is the one at that index.
  mutating func checkOutcomes(in ready: Ready, at position: Int) {
    guard nodes[position].trackedWrites != nil else { return }
    noteCommitIndexes(at: position)
    let id: NodeID = nodes[position].id
    for believed in nodes[position].trackedWrites?.committed(in: ready) ?? [] {
      guard let real: Entry = commits[believed.index]?.entry, real.data != believed.data else { continue }
      let wrong: String =
        "\(nodeName(id)) tells its client that \(EntryValue(believed).quoted) is committed at index \(real.index), which has "
        + EntryValue(real).quoted
      note([Violation(checker: Linearizability.name, rule: Linearizability.rule, explanation: wrong, event: eventCount)], seenAt: id)
    }
  }

  /// Whether the checks that came with release 0.13 run. A stored run or the scenario of a mutant lists every violation that it expects.
  private var checksApplications: Bool { settings.rules >= .release13 && !settings.isRecorded && settings.mutants.broken.keepsProtocol }

  /// Checks that all nodes have the same members at an index.
  mutating func checkMembers(_ members: ConfState, at index: LogIndex, of position: Int, isChange: Bool) {
    if checksApplications { check(.members(nodes[position].id, members, index: index, isChange: isChange)) }
  }

  /// Checks what `RawNode.membership(at:)` would put into a snapshot of the application's state.
  mutating func checkMembersForSnapshot(at position: Int) {
    guard checksApplications, settings.mutants.isEmpty else { return }
    let index: LogIndex = nodes[position].application.appliedIndex
    do throws(RaftError) {
      guard let members: ConfState = try nodes[position].raft?.raw.membership(at: index) else { return }
      checkMembers(members, at: index, of: position, isChange: false)
    } catch {
      check(.halted(nodes[position].id, reason: "it cannot take a snapshot: \(error)"))
    }
  }

  /// Tells the checkers that the network or a client has repeated a write, which may then commit twice.
  mutating func noteRepeat(of payload: [UInt8], by id: NodeID) {
    if let request: RequestID = ApplicationCommand.request(in: payload) { check(.repeated(id, request)) }
  }

  /// Checks that no node's own resending commits a write twice (rule E13).
  private mutating func checkFirstCommit(of entry: Entry, by id: NodeID) {
    guard settings.fastPath, let request: RequestID = ApplicationCommand.request(in: entry.data) else { return }
    let breaksResending: Bool = !settings.mutants.broken.isDisjoint(with: [.resentForwardHasNoTerm, .forwardOutlivesLeader])
    if checksApplications || breaksResending { check(.requestCommitted(id, request, entry)) }
  }

  /// Checks the entries that a leader appends, before they are durable.
  mutating func checkLeaderAppend(_ entries: [Entry], at position: Int) {
    // Register the entries' values now, because event explanations need them before a slow disk finishes the write.
    for entry in entries { values.learn(entry) }
    guard !entries.isEmpty, let status = inspect(position, { $0.basicStatus }), status.softState.role == .leader else { return }
    check(.led(nodes[position].id, term: status.hardState.term, entries))
  }

  /// Reports an applied client request to the checkers. If the request was submitted at this node, also marks it as complete.
  mutating func noteEffect(_ effect: Effect, of entry: Entry, at position: Int) {
    let isEffective: Bool
    switch effect {
    case .none, .foreign: return
    case .duplicate: isEffective = false
    case .recorded, .stored: isEffective = true
    }
    guard let request = ApplicationCommand.request(in: entry.data) else { return }
    let id = nodes[position].id
    if isEffective { check(.tookEffect(id, request, index: entry.index)) }
    if request.client == id { clientHistory.end(request, event: eventCount) }
  }

  /// Reports a write that has just become durable to the safety checkers.
  mutating func noteWritten(_ write: StorageWrite, at position: Int) {
    let id = nodes[position].id
    if let state = write.hardState { check(.hardState(id, state)) }
    if let first = write.entries.first {
      for entry in write.entries {
        values.learn(entry)
        draft.touch(id, entry.index)
      }
      let previous = inspect(position) { (try? $0.storage.term(at: first.index - 1)) ?? 0 } ?? 0
      check(.appended(id, previousTerm: previous, write.entries))
    }
    for change in write.slotWrites {
      guard case .insert(let entry) = change else { continue }
      values.learn(entry)
      draft.touch(id, entry.index)
      check(.slotFilled(id, entry))
    }
  }

  /// Reports a new campaign to the checkers, before any of its state is durable.
  mutating func noteCampaign(at position: Int) {
    guard inspect(position, { $0.replica.role == .candidate }) == true, let raft = nodes[position].raft else { return }
    let term = raft.replica.term
    guard term != nodes[position].observed.candidateTerm else { return }
    nodes[position].observed.candidateTerm = term
    check(.campaigned(nodes[position].id, term: term, slots: raft.replica.slots.entries))
  }

  /// Checks that the state that an outgoing message relies on is already on the sender's disk (rules R11 and R18).
  mutating func checkOutgoing(_ message: Message, at position: Int) {
    if message.kind == .fastProposal { for entry in message.entries { values.learn(entry) } }
    guard message.kind.isCheckedAgainstDisk && !message.reject else { return }
    check(.promised(message, disk: disk(at: position)))
  }

  /// Checks that what the application is given is backed by the node's disk (rule R19).
  mutating func checkHandedOut(snapshot: Snapshot? = nil, entries: [Entry] = [], at position: Int) {
    guard let last = entries.last?.position ?? snapshot?.position else { return }
    // A stored scenario of another mutant lists every violation that it expects, and would fail on a new one.
    guard settings.mutants.isEmpty || settings.mutants.broken.contains(.appliedBeforeTermDurable) else { return }
    check(.handedOut(nodes[position].id, last: last, disk: disk(at: position)))
  }

  /// Reports changes to the node's classic and fast commit indexes to the safety checkers, along with the newly committed entries.
  mutating func noteCommitIndexes(at position: Int) {
    guard let (commit, fast) = inspect(position, { ($0.replica.log.committed, $0.replica.log.fast) }) else { return }
    let before = nodes[position].observed
    guard commit != before.commit || fast != before.fast else { return }
    let id = nodes[position].id
    check(.commitIndexes(id, commit: commit, fast: fast))
    nodes[position].observed.commit = commit
    nodes[position].observed.fast = fast
    let reach = min(max(commit, fast), inspect(position) { $0.replica.log.lastIndex } ?? 0)
    let acknowledged: LogIndex = max(commit, inspect(position) { $0.replica.directCommit.acknowledged } ?? 0)
    var index = max(before.knownCommit + 1, inspect(position) { $0.replica.log.firstIndex } ?? 0)
    while index <= reach {
      let entry: Entry? = inspect(position) { $0.replica.log.entry(at: index) } ?? nil
      if let entry { noteCommitted(entry, track: index <= acknowledged ? .classic : .fast, at: position) }
      index += 1
    }
  }

  private mutating func noteCommitted(_ entry: Entry, track: CommitTrack, at position: Int) {
    let id = nodes[position].id
    let term = nodes[position].raft?.term ?? entry.term
    check(.committed(id, entry, term: term))
    let isDirect: Bool = inspect(position) { $0.replica.directCommit.index >= entry.index } == true
    let isLeader: Bool = inspect(position) { $0.replica.role == .leader } == true
    if commits.note(entry, track: track, node: id, isLeader: isLeader, isDirect: isDirect, event: eventCount, cause: cause) {
      draft.mark(track == .fast ? .commitFast : .commitClassic)
      checkFirstCommit(of: entry, by: id)
    } else if let before = commits[entry.index], !entry.hasSameValue(as: before.entry) {
      draft.add(.committedConflictingValue(id, entry.index, EntryValue(entry)))
    } else if isDirect {
      draft.mark(.directCommit)
    } else if isLeader, settings.recordsDecisions, entry.isClientsValue, let first = commits[entry.index], first.entry.term < term {
      draft.add(development: .recommitted(by: id, entry.index, EntryValue(entry)))
    }
  }

  /// If the node has just become leader, reports its election to the safety checkers.
  mutating func noteRole(at position: Int) {
    let known = nodes[position].observed.leaderTerm
    guard inspect(position, { $0.replica.role == .leader && $0.replica.term != known }) == true, let raft = nodes[position].raft else {
      return
    }
    let status = raft.basicStatus
    nodes[position].observed.leaderTerm = status.hardState.term
    noteLeader(nodes[position].id, of: status.hardState.term)
    draft.mark(.election)
    let log = raft.replica.log
    check(.elected(nodes[position].id, term: status.hardState.term, firstIndex: log.firstIndex, log: entries(of: log, at: position)))
  }

  /// A node's whole log. It shares the stable part with the disk, because a copy would make each election slower than the one before.
  private func entries(of log: RaftLog, at position: Int) -> PagedArray<Entry> {
    let disk = disk(at: position)
    guard disk.firstIndex() == log.firstIndex else { return PagedArray(log.allEntries) }
    var entries = disk.sharedEntries
    entries.truncate(to: Int(log.unstable.offset - log.firstIndex))
    for index in log.firstIndex + LogIndex(entries.count)..<log.lastIndex + 1 {
      if let entry = log.entry(at: index) { entries.append(entry) }
    }
    return entries
  }

  /// Records the node as the newest leader if its term is the highest so far.
  mutating func noteLeader(_ id: NodeID, of term: Term) {
    if term > leaderTermLast { newestLeader = EventContext.Leader(node: id, term: term) }
  }

  /// If the node has halted, reports that to the safety checkers.
  mutating func noteHalt(at position: Int) {
    guard let halted = inspect(position, { $0.haltReason }), let reason = halted else { return }
    let id: NodeID = nodes[position].id
    // A node whose disk has lost data is right to halt (rule D6).
    if !Legacy(release: settings.rules).overlooksLostState && diskFaults.contains(where: { $0.node == id }) { return }
    check(.halted(id, reason: withNodeNames(reason)))
  }
}

extension MessageKind {
  /// Whether the sender must persist some state before sending a message of this kind. Such messages are checked against the sender's disk.
  fileprivate var isCheckedAgainstDisk: Bool {
    switch self {
    case .vote, .voteResponse, .append, .heartbeat, .timeoutNow, .snapshot, .appendResponse, .fastProposal, .fastVote: true
    case .hup, .beat, .propose, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum, .transferLeader, .readIndex,
      .readIndexResponse, .preVote, .preVoteResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse,
      .forgetLeader:
      false
    }
  }
}
