import Foundation
import Raft
import Testing

@Suite("Awaiting the outcome of a proposal or a read") struct NodeOutcomeTests {
  /// One node of a two-node cluster. Each test processes its `Ready`s by hand.
  private func node(_ change: (inout Config) -> Void = { _ in }) throws -> Node<MemoryStorage> {
    var config = Config.published(id: 1)
    change(&config)
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2]), index: 1, term: 1)
    return try Node.restart(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1)))
  }

  /// Processes all pending `Ready`s and returns their messages.
  private func drain(_ node: Node<MemoryStorage>) async throws -> [Message] {
    var messages: [Message] = []
    while await node.hasReady {
      let ready = try #require(try await node.nextReady())
      try await node.persist(ready)
      messages += ready.messages
      await node.advance()
    }
    return messages
  }

  private func lead(_ node: Node<MemoryStorage>) async throws {
    try await node.campaign()
    _ = try await drain(node)
    try await node.step(Message(kind: .voteResponse, to: 1, from: 2, term: 2))
    _ = try await drain(node)
  }

  /// The context of an append: the proposal's number as a varint, and the index and the count of its entries.
  private func placing(_ proposal: Message, at index: UInt8) -> [UInt8] {
    let groups = (0..<9).map { UInt8(truncatingIfNeeded: proposal.rejectHint >> (7 * $0)) | 0x80 }
    return groups + [0, index, 1]
  }

  private func wait(until condition: () async -> Bool) async {
    while await !condition() { await Task.yield() }
  }

  @Test("A leader's proposal is committed at the index where it was appended") func committed() async throws {
    let node = try node()
    try await lead(node)
    let outcome = Task { try await node.commit([7]) }
    await wait { await node.waitingOutcomeCount == 1 }
    _ = try await drain(node)
    try await node.step(Message(kind: .appendResponse, to: 1, from: 2, term: 2, index: 3))
    _ = try await drain(node)
    #expect(try await outcome.value == .committed(3))
  }

  @Test("A deposed leader's proposal is lost once another entry commits at its index") func lost() async throws {
    let node = try node()
    try await lead(node)
    let outcome = Task { try await node.commit([7]) }
    await wait { await node.waitingOutcomeCount == 1 }
    _ = try await drain(node)
    let entries = [Entry(term: 3, index: 2), Entry(term: 3, index: 3, data: [8])]
    try await node.step(Message(kind: .append, to: 1, from: 2, term: 3, logTerm: 1, index: 1, entries: entries, commit: 3))
    _ = try await drain(node)
    #expect(try await outcome.value == .lost)
  }

  @Test("A fast proposal is followed across its handover to the classic track") func handedOver() async throws {
    let node = try node {
      ($0.enableFastPath, $0.rules.yieldsUnderContention) = (true, false)
      $0.rules.tune()
    }
    func append(_ data: [UInt8], at index: LogIndex, context: [UInt8] = []) async throws -> [Message] {
      let entry = Entry(
        term: 1, index: index, insertedBy: .leader, content: ContentID(node: 2, incarnation: 1, sequence: index), data: data)
      var message = Message(
        kind: .append, to: 1, from: 2, term: 1, logTerm: 1, index: index - 1, entries: [entry], commit: index, fastPath: true)
      message.context = context
      try await node.step(message)
      return try await drain(node)
    }
    _ = try await append([], at: 2)
    let outcome = Task { try await node.commit([7]) }
    await wait { await node.waitingOutcomeCount == 1 }
    #expect(try await drain(node).contains { $0.kind == .fastProposal && $0.index == 3 })
    let handover = try #require(try await append([8], at: 3).first { $0.kind == .propose })
    #expect(handover.entries.map(\.data) == [[7]])
    _ = try await append([7], at: 4, context: placing(handover, at: 4))
    #expect(try await outcome.value == .committed(4))
  }

  @Test("A forwarded proposal is recognized by its number, and its outcome is unknown after a timeout") func forwarded() async throws {
    let node = try node()
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    let first = Task { try await node.commit([7]) }
    await wait { await node.waitingOutcomeCount == 1 }
    let second = Task { try await node.commit([7], ticksMax: 3) }
    await wait { await node.waitingOutcomeCount == 2 }
    let proposal = try #require(try await drain(node).first { $0.kind == .propose })
    let entries = [Entry(term: 2, index: 2), Entry(term: 2, index: 3, data: [7]), Entry(term: 2, index: 4, data: [7])]
    var append = Message(kind: .append, to: 1, from: 2, term: 2, logTerm: 1, index: 1, entries: entries, commit: 4)
    append.context = placing(proposal, at: 4)
    try await node.step(append)
    _ = try await drain(node)
    #expect(try await first.value == .committed(4))
    for _ in 0..<3 { await node.tick() }
    #expect(try await second.value == .unknown)
  }

  @Test("The time of a call includes its wait for a leader", arguments: [false, true]) func leaderless(isQuiesced: Bool) async throws {
    let node = try node()
    func tick() async { if isQuiesced { await node.tickQuiesced() } else { await node.tick() } }
    let never = Task { try await node.commit([7], ticksMax: 2) }
    let late = Task { try await node.commit([8], ticksMax: 3) }
    await wait { await node.waitingProposalCount == 2 }
    for _ in 0..<2 { await tick() }
    try #require(await node.waitingProposalCount == 1)
    #expect(try await never.value == .lost)
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    #expect(try await drain(node).filter { $0.kind == .propose }.map(\.entries[0].data) == [[8]])
    await tick()
    try #require(await node.waitingOutcomeCount == 0)
    #expect(try await late.value == .unknown)
  }

  @Test("A call at a removed node ends in time") func removed() async throws {
    let node = try node()
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    try await node.applyConfChange(.v1(ConfChange(kind: .removeNode, node: 1)))
    let outcome = Task { try await node.commit([7], ticksMax: 1) }
    await wait { await node.waitingProposalCount == 1 }
    await node.tick()
    try #require(await node.waitingProposalCount == 0)
    #expect(try await outcome.value == .lost)
  }

  @Test("Thousands of calls that time out together take linear time") func manyTimeouts() async throws {
    let node = try node()
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    let outcomes = (0..<4000).map { _ in Task { try await node.commit([7], ticksMax: 1) } }
    await wait { await node.waitingOutcomeCount == outcomes.count }
    func costs(_ node: isolated Node<MemoryStorage>) throws -> (proposing: Int, tick: Int) {
      var other = try Pond(fast: false)[2].node
      let proposing = try threadNanoseconds { for _ in outcomes { try other.propose([7]) } }
      return (proposing, threadNanoseconds { node.tick() })
    }
    let (proposing, tick) = try await costs(node)
    #expect(tick < 50 * proposing)
    for outcome in outcomes { #expect(try await outcome.value == .unknown) }
  }

  /// The CPU time of `body`, which other tests do not affect.
  private func threadNanoseconds(_ body: () throws -> Void) rethrows -> Int {
    func now() -> Int {
      var time = timespec()
      clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
      return time.tv_sec * 1_000_000_000 + time.tv_nsec
    }
    let start = now()
    try body()
    return now() - start
  }

  @Test("A caller can wait until an index is applied") func applied() async throws {
    let node = try node()
    try await node.waitUntilApplied(1)
    let waits = [2, 3, 3].map { (index: LogIndex) in Task { try await node.waitUntilApplied(index) } }
    await wait { await node.waitingApplyCount == 3 }
    let entries = [Entry(term: 2, index: 2, data: [7])]
    try await node.step(Message(kind: .append, to: 1, from: 2, term: 2, logTerm: 1, index: 1, entries: entries, commit: 2))
    try await node.persist(try #require(try await node.nextReady()))
    await node.advance()
    #expect(try await node.nextReady()?.committedEntries == entries)
    #expect(await node.waitingApplyCount == 3)
    await node.advance()
    try await waits[0].value
    waits[1].cancel()
    await #expect(throws: CancellationError.self) { try await waits[1].value }
    await node.stop()
    await #expect(throws: RaftError.stopped) { try await waits[2].value }
  }

  @Test("Waiting callers get an error when the node stops or their task is cancelled") func ended() async throws {
    let node = try node()
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    let cancelled = Task { try await node.commit([7]) }
    let stopped = Task { try await node.commit([8]) }
    let read = Task { try await node.readIndex() }
    await wait { await node.waitingOutcomeCount == 2 }
    cancelled.cancel()
    await #expect(throws: CancellationError.self) { try await cancelled.value }
    await wait { await node.waitingReadCount == 1 }
    await node.stop()
    await #expect(throws: RaftError.stopped) { try await stopped.value }
    await #expect(throws: RaftError.stopped) { try await read.value }
  }

  @Test("A proposal that waited for a leader fails if the node stops before its caller resumes")
  func stoppedBeforeResuming() async throws {
    let node = try node()
    let outcome = Task { try await node.commit([7]) }
    await wait { await node.waitingProposalCount == 1 }
    func findLeaderAndStop(_ node: isolated Node<MemoryStorage>) throws {
      try node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
      node.stop()
    }
    try await findLeaderAndStop(node)
    // The caller resumes within a few turns. If it then waits, cancelling it gives the wrong error instead of a hang.
    for _ in 0..<1000 where await node.waitingOutcomeCount > 0 { await Task.yield() }
    outcome.cancel()
    await #expect(throws: RaftError.stopped) { try await outcome.value }
  }

  @Test("A read is retried after an election timeout, the first response still counts, and no Ready has it") func read() async throws {
    let node = try node()
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    let index = Task { try await node.readIndex() }
    await wait { await node.waitingReadCount == 1 }
    let first = try await drain(node).filter { $0.kind == .readIndex }
    try await node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2))
    for _ in 0..<9 { await node.tick() }
    #expect(try await drain(node).allSatisfy { $0.kind != .readIndex })
    await node.tick()
    let again = try await drain(node).filter { $0.kind == .readIndex }
    #expect(first.count == 1 && again.count == 1)
    try await node.step(Message(kind: .readIndexResponse, to: 1, from: 2, term: 2, index: 9, entries: first[0].entries))
    #expect(try await node.nextReady()?.readStates == [])
    #expect(try await index.value == 9)
  }

  @Test("Rejected requests throw their reason") func rejections() async throws {
    let node = try node()
    await #expect(throws: RaftError.transferRefused(.noLeader)) { try await node.transferLeader(to: 2) }
    await #expect(throws: RaftError.readRefused(.noLeader)) { try await node.readIndex(context: [1]) }
    try await lead(node)
    await #expect(throws: RaftError.transferRefused(.alreadyLeader)) { try await node.transferLeader(to: 1) }
    await #expect(throws: RaftError.transferRefused(.stranger)) { try await node.transferLeader(to: 3) }
    try await node.transferLeader(to: 2)
    await #expect(throws: RaftError.transferRefused(.underWay)) { try await node.transferLeader(to: 2) }
    await #expect(throws: RaftError.proposalDropped(.transferUnderWay(to: 2))) { try await node.propose([1]) }
    for _ in 0..<10 { await node.tick() }
    let change = AnyConfChange.v1(ConfChange(kind: .addNode, node: 3))
    try await node.proposeConfChange(change)
    await #expect(throws: RaftError.confChangeRefused(.changePending(index: 3, applied: 1))) { try await node.proposeConfChange(change) }
  }
}

@Suite("Tracking the outcomes of proposals") struct ProposalTrackerTests {
  private static func ready(_ entries: Entry...) -> Ready {
    var ready = Ready()
    ready.committedEntries = entries
    return ready
  }

  private func outcomes(_ follower: inout ProposalTracker, _ ready: Ready) -> [String] {
    follower.outcomes(in: ready).map { "\($0.0) \($0.1)" }
  }

  @Test("A fast proposal is tracked by content ID, whichever index it ends up at") func fast() {
    var follower = ProposalTracker()
    let content = ContentID(node: 1, incarnation: 1, sequence: 4)
    _ = follower.follow(.fast(content), payload: [7])
    var ready = Ready()
    ready.fastOutcomes = [.reproposed(content: content, from: 5, to: 6)]
    #expect(outcomes(&follower, ready) == [])
    ready.fastOutcomes = [.committed(content: content, index: 6)]
    #expect(outcomes(&follower, ready) == ["1 committed(6)"])
    #expect(outcomes(&follower, ready) == [])
  }

  @Test("An appended proposal is tracked by index and term, or by content ID") func appended() {
    var follower = ProposalTracker()
    _ = follower.follow(.appended(index: 5, term: 2, content: .none), payload: [1])
    _ = follower.follow(.appended(index: 5, term: 4, content: .none), payload: [2])
    #expect(outcomes(&follower, Self.ready(Entry(term: 2, index: 5, data: [1]))) == ["1 committed(5)", "2 lost"])
    let content = ContentID(node: 1, incarnation: 1, sequence: 4)
    _ = follower.follow(.appended(index: 6, term: 4, content: content), payload: [3])
    // A later leader re-stamps the entry with its term, but the content ID stays the same.
    #expect(outcomes(&follower, Self.ready(Entry(term: 5, index: 6, content: content, data: [3]))) == ["3 committed(6)"])
  }

  @Test("A forwarded proposal succeeds only at the place that the leader has named") func forwarded() {
    var follower = ProposalTracker()
    for number: UInt64 in 1...3 { _ = follower.follow(.forwarded(leader: 2, number: number), payload: [1]) }
    var ready = Self.ready(Entry(term: 2, index: 5, data: [1]), Entry(term: 2, index: 6, data: [1]), Entry(term: 3, index: 7, data: [1]))
    ready.placements = [
      Placement(number: 2, position: EntryPosition(term: 2, index: 6), content: .none),
      Placement(number: 3, position: EntryPosition(term: 2, index: 7), content: .none),
    ]
    #expect(outcomes(&follower, ready) == ["2 committed(6)", "3 unknown"])
    ready = Ready()
    ready.snapshot = Snapshot(index: 9, term: 2)
    #expect(outcomes(&follower, ready) == ["1 unknown"])
  }

  @Test("A forgotten proposal has no outcome") func forgotten() {
    var follower = ProposalTracker(ticksMax: 1)
    for index: LogIndex in 1...9 { _ = follower.follow(.appended(index: index, term: 2, content: .none), payload: [1]) }
    for number: UInt64 in [1, 3, 10] { follower.forget(number) }
    _ = follower.follow(.forwarded(leader: 2, number: 1), payload: [1])
    #expect(outcomes(&follower, Self.ready(Entry(term: 2, index: 1), Entry(term: 2, index: 2))) == ["2 committed(2)"])
    #expect(follower.tick().map(\.0) == Array(4...10))
  }

  @Test("A batch gets receipts with consecutive indexes") func batch() throws {
    var cluster = try Classic.led(3)
    let receipts = try cluster[1].propose(batch: [[1], [2]])
    #expect(receipts == [.appended(index: 3, term: 2, content: .none), .appended(index: 4, term: 2, content: .none)])
    #expect(try cluster[2].propose(batch: [[1], [2]]) == [.forwarded(leader: 1, number: 1), .forwarded(leader: 1, number: 2)])
  }
}
