import Explanations
import Raft
import Runs
import Simulation
import Testing

/// A checker that cannot fail proves nothing, so each is tested with one history that violates its property and one that does not.
extension PagedArray: ExpressibleByArrayLiteral {
  @usableFromInline package init(arrayLiteral elements: Element...) { self.init(elements) }
}

@Suite("Safety checkers") struct CheckerTests {
  private func content(_ sequence: UInt64) -> ContentID { ContentID(node: 2, incarnation: 1, sequence: sequence) }

  private func entry(_ index: LogIndex, _ term: Term, _ value: String, _ sequence: UInt64 = 0) -> Entry {
    let command = ApplicationCommand(request: RequestID(client: 2, number: sequence + 1), operation: .record(value))
    return Entry(
      term: term, index: index, insertedBy: .leader, content: sequence == 0 ? .none : content(sequence), data: command.encoded)
  }

  /// Returns the names of the properties that the history violates.
  private func broken(by observations: [Observation]) -> [String] {
    var invariants = Invariants()
    var names: [String] = []
    for (event, observation) in observations.enumerated() {
      for violation in invariants.check(observation, event: event) {
        names.append(violation.checker)
        #expect(!violation.explanation.isEmpty)
        #expect(violation.event == event)
      }
    }
    return names
  }

  @Test("Two leaders of one term") func oneLeader() {
    let first = Observation.elected(1, term: 2, firstIndex: 1, log: [])
    #expect(broken(by: [first, .elected(2, term: 3, firstIndex: 1, log: [])]) == [])
    #expect(broken(by: [first, .elected(2, term: 2, firstIndex: 1, log: [])]) == ["one-leader"])
    #expect(broken(by: [first, .started(1, applied: 0), first]) == ["one-leader"], "the same node, in another incarnation")
  }

  @Test("Two votes in one term, even across a restart; a decreasing term") func oneVote() {
    let first = Observation.hardState(3, HardState(term: 2, vote: 1))
    #expect(broken(by: [first, .hardState(3, HardState(term: 2, vote: 1, commit: 5)), .hardState(3, HardState(term: 3, vote: 2))]) == [])
    #expect(broken(by: [first, .started(3, applied: 0), .hardState(3, HardState(term: 2, vote: 2))]) == ["one-vote"])
    #expect(broken(by: [first, .hardState(3, HardState(term: 1))]) == ["one-vote"])
  }

  @Test("Different entries with the same index and term; the same entry after different predecessors") func logMatching() {
    let first = Observation.appended(1, previousTerm: 1, [entry(5, 2, "a", 1)])
    #expect(broken(by: [first, .appended(2, previousTerm: 1, [entry(5, 2, "a", 1)])]) == [])
    #expect(broken(by: [first, .appended(2, previousTerm: 1, [entry(5, 3, "b", 2)])]) == [])
    #expect(broken(by: [first, .appended(2, previousTerm: 1, [entry(5, 2, "b", 2)])]) == ["log-matching"])
    #expect(broken(by: [first, .appended(2, previousTerm: 2, [entry(5, 2, "a", 1)])]) == ["log-matching"])
    #expect(broken(by: [first, .appended(2, previousTerm: 0, [entry(5, 2, "a", 1)])]) == [])
  }

  @Test("A new leader without a committed value, or with another one") func leaderCompleteness() {
    let committed = Observation.committed(1, entry(2, 1, "a", 1), term: 1)
    #expect(broken(by: [committed, .elected(2, term: 2, firstIndex: 2, log: [entry(2, 2, "a", 1)])]) == [])
    #expect(broken(by: [committed, .elected(2, term: 2, firstIndex: 3, log: [])]) == [])
    #expect(broken(by: [committed, .elected(2, term: 2, firstIndex: 2, log: [])]) == ["leader-completeness"])
    #expect(broken(by: [committed, .elected(2, term: 2, firstIndex: 2, log: [entry(2, 2, "b", 2)])]) == ["leader-completeness"])
  }

  @Test("A node that is elected again is checked wherever its log has changed, or more has committed") func secondElection() {
    let log = (1...200).map { entry(LogIndex($0), 1, "v\($0)", UInt64($0)) }
    let commits = log.map { Observation.committed(1, $0, term: 1) }
    func elected(_ term: Term, _ log: [Entry]) -> Observation { .elected(2, term: term, firstIndex: 1, log: PagedArray(log)) }
    #expect(broken(by: commits + [elected(2, log), elected(3, log)]) == [])
    for position in [0, 63, 64, 199] {
      var changed = log
      changed[position] = entry(LogIndex(position + 1), 2, "other", 999)
      #expect(broken(by: commits + [elected(2, log), elected(3, changed)]) == ["leader-completeness"])
      #expect(broken(by: commits + [elected(2, log), elected(3, Array(log[..<position]))]) == ["leader-completeness"])
      let later = Observation.committed(3, log[position], term: 3)
      #expect(broken(by: commits[..<position] + [elected(2, changed), later, elected(4, changed)]) == ["leader-completeness"])
    }
  }

  @Test("A deposed leader commits an entry that its successor lacks") func lateCommit() {
    let elected = Observation.elected(2, term: 2, firstIndex: 2, log: [entry(2, 2, "b", 2)])
    #expect(broken(by: [elected, .committed(1, entry(2, 1, "a", 1), term: 1)]) == ["leader-completeness"])
    #expect(broken(by: [elected, .committed(1, entry(2, 1, "b", 2), term: 1)]) == [])
  }

  @Test("Two values committed or applied at one index, in any terms; configuration changes are compared by their data") func oneValue() {
    let first = Observation.committed(1, entry(2, 1, "a", 1), term: 1)
    #expect(broken(by: [first, .committed(2, entry(2, 5, "a", 1), term: 5)]) == [])
    #expect(broken(by: [first, .committed(2, entry(2, 1, "b", 2), term: 1)]) == ["one-value"])
    #expect(broken(by: [.started(2, applied: 1), first, .applied(2, entry(2, 1, "b", 2), history: 1, knownCommit: 2)]) == ["one-value"])
    let change = Entry(term: 1, index: 3, kind: .confChange, data: [1])
    let other = Entry(term: 2, index: 3, kind: .confChange, data: [2])
    #expect(broken(by: [.committed(1, change, term: 1), .committed(2, other, term: 2)]) == ["one-value"])
  }

  @Test("One fast proposal at two indexes; classic proposals may be duplicated") func oneIndex() {
    let first = Observation.committed(1, entry(2, 1, "a", 1), term: 1)
    #expect(broken(by: [first, .committed(1, entry(3, 1, "a", 1), term: 1)]) == ["one-index"])
    #expect(broken(by: [.committed(1, entry(2, 1, "a"), term: 1), .committed(1, entry(3, 1, "a"), term: 1)]) == [])
  }

  @Test("One content ID for two payloads") func contentIdentity() {
    #expect(broken(by: [.slotFilled(1, entry(2, 1, "a", 1)), .slotFilled(2, entry(2, 1, "b", 1))]) == ["content-identity"])
    #expect(
      broken(by: [.slotFilled(1, entry(2, 1, "a", 1)), .appended(2, previousTerm: 1, [entry(7, 2, "b", 1)])]) == ["content-identity"])
    #expect(broken(by: [.slotFilled(1, entry(2, 1, "a", 1)), .appended(2, previousTerm: 1, [entry(2, 2, "a", 1)])]) == [])
  }

  @Test("A commit index may decrease across a restart, but not while the node runs") func commitIndexes() {
    let ahead = Observation.commitIndexes(1, commit: 5, fast: 7)
    #expect(broken(by: [ahead, .commitIndexes(1, commit: 6, fast: 7)]) == [])
    #expect(broken(by: [ahead, .commitIndexes(1, commit: 4, fast: 7)]) == ["frontiers"])
    #expect(broken(by: [ahead, .commitIndexes(1, commit: 5, fast: 6)]) == ["frontiers"])
    #expect(broken(by: [ahead, .started(1, applied: 0), .commitIndexes(1, commit: 5, fast: 0)]) == [])
  }

  @Test("An entry applied beyond both commit indexes") func appliedBounds() {
    let applied = entry(1, 1, "a", 1)
    #expect(broken(by: [.applied(1, applied, history: 1, knownCommit: 1)]) == [])
    #expect(broken(by: [.applied(1, applied, history: 1, knownCommit: 0)]) == ["applied-bounds"])
  }

  @Test("Applied sequences that differ, have gaps or repeat entries; a snapshot that does not match them") func appliedAgree() {
    let first = Observation.applied(1, entry(1, 1, "a", 1), history: 10, knownCommit: 9)
    #expect(broken(by: [first, .applied(2, entry(1, 2, "a", 1), history: 10, knownCommit: 9)]) == [])
    #expect(broken(by: [first, .applied(2, entry(1, 2, "a", 1), history: 11, knownCommit: 9)]) == ["applied-agree"])
    #expect(broken(by: [first, .applied(1, entry(3, 1, "c", 3), history: 12, knownCommit: 9)]) == ["applied-agree"])
    #expect(broken(by: [first, .applied(1, entry(1, 1, "a", 1), history: 10, knownCommit: 9)]) == ["frontiers", "applied-agree"])
    #expect(broken(by: [first, .restored(2, application: Application(), index: 1)]) == ["applied-agree"])
  }

  @Test("Votes and acknowledgements that are not on disk, or that differ from the leader's log") func durablePromises()
    throws
  {
    var disk = MemoryStorage()
    let held = entry(2, 1, "a", 1)
    try disk.write(
      StorageWrite(hardState: HardState(term: 3, vote: 1), entries: [entry(1, 1, "n", 9)], slotWrites: [.insert(held)]))
    func vote(_ entry: Entry, _ term: Term) -> Observation {
      .promised(Message(kind: .fastVote, to: 1, from: 2, term: term, entries: [entry]), disk: disk)
    }
    #expect(broken(by: [vote(held, 3), vote(entry(1, 1, "n", 9), 3)]) == [])
    #expect(broken(by: [vote(entry(2, 1, "b", 2), 3)]) == ["durable-promises"])
    #expect(broken(by: [vote(entry(3, 1, "b", 2), 3)]) == ["durable-promises"])
    // The node votes for `b` at index 1, but its disk holds an entry from the leader of term 1 there. This is legal for a vote in term 1,
    // because that leader's entry may overwrite `b` in the same write. It is not legal for a vote in term 3.
    #expect(broken(by: [vote(entry(1, 1, "b", 2), 1)]) == [])
    #expect(broken(by: [vote(entry(1, 1, "b", 2), 3)]) == ["durable-promises"])
    #expect(broken(by: [.promised(Message(kind: .voteResponse, to: 4, from: 2, term: 2), disk: disk)]) == [])
    #expect(broken(by: [vote(held, 4)]) == ["durable-promises"])
    #expect(broken(by: [.promised(Message(kind: .voteResponse, to: 1, from: 2, term: 3), disk: disk)]) == [])
    #expect(broken(by: [.promised(Message(kind: .voteResponse, to: 4, from: 2, term: 3), disk: disk)]) == ["durable-promises"])
    #expect(broken(by: [.promised(Message(kind: .appendResponse, to: 1, from: 2, index: 1), disk: disk)]) == [])
    #expect(broken(by: [.promised(Message(kind: .appendResponse, to: 1, from: 2, term: 3, index: 2), disk: disk)]) == ["durable-promises"])
    let acknowledged = Observation.promised(Message(kind: .appendResponse, to: 1, from: 2, term: 3, index: 1), disk: disk)
    #expect(broken(by: [.elected(1, term: 3, firstIndex: 1, log: [entry(1, 1, "n", 9)]), acknowledged]) == [])
    #expect(broken(by: [.elected(1, term: 3, firstIndex: 1, log: [entry(1, 3, "n", 9)]), acknowledged]) == ["durable-promises"])
  }

  @Test("R19: an entry or snapshot that is applied before it, or the term of its commit, is on disk") func durableApplies() {
    let value = entry(1, 1, "x")
    func history(storedIndex: LogIndex, storedTerm: Term) -> [Observation] {
      let snapshot = Snapshot(confState: ConfState(voters: [1, 2]), index: storedIndex, term: 1)
      let disk = MemoryStorage(snapshot: snapshot, hardState: HardState(term: storedTerm))
      return [.committed(1, value, term: 3), .committed(2, value, term: 4), .handedOut(2, last: value.position, disk: disk)]
    }
    #expect(broken(by: history(storedIndex: 1, storedTerm: 3)) == [])
    #expect(broken(by: history(storedIndex: 1, storedTerm: 2)) == ["durable-applies"])
    #expect(broken(by: history(storedIndex: 0, storedTerm: 3)) == ["durable-applies"])
  }

  @Test("R18: requests for votes whose term, vote, log or slots are not on disk") func durableRequests() throws {
    var disk = MemoryStorage()
    let held = entry(3, 2, "a", 1)
    try disk.write(
      StorageWrite(
        hardState: HardState(term: 3, vote: 2), entries: [entry(1, 1, "n", 8), entry(2, 2, "n", 9)], slotWrites: [.insert(held)]))
    func request(_ term: Term, from sender: NodeID = 2, logTerm: Term = 2, index: LogIndex = 2) -> Observation {
      .promised(Message(kind: .vote, to: 1, from: sender, term: term, logTerm: logTerm, index: index), disk: disk)
    }
    let campaign = Observation.campaigned(2, term: 3, slots: [held])
    #expect(broken(by: [campaign, request(3), request(2)]) == [])
    #expect(broken(by: [campaign, request(4)]) == ["durable-promises"], "the term")
    #expect(broken(by: [request(3, from: 4)]) == ["durable-promises"], "the vote")
    #expect(broken(by: [campaign, request(3, index: 4)]) == ["durable-promises"], "the log's end")
    #expect(broken(by: [campaign, request(3, index: 3)]) == [], "a slot is durable too; counting it violates R8 instead")
    #expect(broken(by: [campaign, request(3, logTerm: 3)]) == ["durable-promises"], "the log's last term")
    #expect(broken(by: [.campaigned(2, term: 3, slots: []), request(3)]) == ["durable-promises"], "a slot's removal")
    #expect(broken(by: [.campaigned(2, term: 3, slots: [held, entry(4, 2, "b", 2)]), request(3)]) == ["durable-promises"], "a slot")
    #expect(broken(by: [.campaigned(2, term: 3, slots: [entry(3, 2, "b", 2)]), request(3)]) == ["durable-promises"], "a slot's value")
  }

  @Test("Messages that depend on a term, snapshot, incarnation or reported entry that is not on disk") func durableOthers() throws {
    var disk = MemoryStorage(snapshot: Snapshot(index: 1, term: 1), hardState: HardState(term: 3, vote: 2, incarnation: 1))
    try disk.write(StorageWrite(slotWrites: [.insert(entry(2, 1, "a", 1))]))
    func broken(_ change: (inout Message) -> Void, _ kind: MessageKind, term: Term = 3) -> [String] {
      var message = Message(kind: kind, to: 1, from: 2, term: term)
      change(&message)
      return self.broken(by: [.promised(message, disk: disk)])
    }
    for kind in [MessageKind.append, .heartbeat, .timeoutNow] {
      #expect(broken({ _ in }, kind) == [] && broken({ _ in }, kind, term: 2) == [])
      #expect(broken({ _ in }, kind, term: 4) == ["durable-promises"])
      #expect(broken({ $0.from = 3 }, kind) == ["durable-promises"])
    }
    #expect(broken({ $0.snapshot = Snapshot(index: 1, term: 1) }, .snapshot) == [])
    #expect(broken({ $0.snapshot = Snapshot(index: 2, term: 1) }, .snapshot) == ["durable-promises"])
    #expect(broken({ $0.entries = [self.entry(3, 1, "b", 2)] }, .fastProposal) == [])
    disk.setHardState(HardState(term: 3, vote: 2))
    #expect(broken({ $0.entries = [self.entry(3, 1, "b", 2)] }, .fastProposal) == ["durable-promises"])
    #expect(
      broken(
        {
          $0.to = 2
          $0.from = 3
          $0.entries = [self.entry(2, 1, "a", 1)]
        }, .voteResponse) == [])
    #expect(
      broken(
        {
          $0.to = 2
          $0.from = 3
          $0.entries = [self.entry(2, 1, "b", 2)]
        }, .voteResponse) == ["durable-promises"])
  }

  @Test("A leader that rewrites its log or leaves a gap within one term") func leaderAppendOnly() {
    let elected = Observation.elected(1, term: 2, firstIndex: 2, log: [entry(2, 1, "a", 1), entry(3, 2, "n")])
    func led(_ entries: Entry..., term: Term = 2) -> Observation { .led(1, term: term, entries) }
    #expect(broken(by: [elected, led(entry(4, 2, "b", 2)), led(entry(5, 2, "c", 3))]) == [])
    #expect(broken(by: [led(entry(3, 2, "n")), elected, led(entry(4, 2, "b", 2))]) == [])
    #expect(broken(by: [elected, led(entry(3, 2, "b", 2))]) == ["leader-append-only"])
    #expect(broken(by: [elected, led(entry(2, 2, "a", 1))]) == ["leader-append-only"])
    #expect(broken(by: [elected, led(entry(5, 2, "b", 2))]) == ["leader-append-only"])
    #expect(broken(by: [led(entry(3, 2, "b", 2)), elected]) == ["leader-append-only"])
    #expect(broken(by: [elected, .led(1, term: 3, [entry(3, 3, "b", 2)])]) == [])
    #expect(broken(by: [elected, .started(1, applied: 0), led(entry(3, 2, "b", 2))]) == [])
  }

  @Test("A request that takes effect twice") func exactlyOnce() {
    let first = Observation.tookEffect(1, RequestID(client: 2, number: 1), index: 4)
    #expect(broken(by: [first, .tookEffect(3, RequestID(client: 2, number: 1), index: 4)]) == [])
    #expect(broken(by: [first, .tookEffect(1, RequestID(client: 2, number: 2), index: 5)]) == [])
    #expect(broken(by: [first, .tookEffect(1, RequestID(client: 2, number: 1), index: 5)]) == ["exactly-once"])
    #expect(broken(by: [first, .tookEffect(3, RequestID(client: 2, number: 1), index: 5)]) == ["exactly-once"])
  }

  @Test("A halted node is reported once") func noHalt() {
    let halted = Observation.halted(1, reason: "two payloads under one name")
    #expect(broken(by: [halted, halted]) == ["no-halt"])
    #expect(broken(by: [halted, .started(1, applied: 0), halted]) == ["no-halt", "no-halt"])
  }

  @Test("Every property has a name and a description, and can be used in scenarios") func catalogue() throws {
    for invariant in Invariants.catalogue {
      #expect(try Command.parse("expect violation \(invariant.name)") == .expect(.violation(invariant.name)))
      #expect(invariant.property.hasSuffix("."))
      #expect(invariant.rule.split(separator: ", ").allSatisfy { Rule(name: String($0)) != nil })
    }
  }
}
