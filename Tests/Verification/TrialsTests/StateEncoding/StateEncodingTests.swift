import Raft
import RandomSchedules
import Runs
import Simulation
import StateSearch
import Testing
import Trials

/// State encodings are written by hand and could miss a field, so these tests use reflection to mutate every stored field.
// Serialized, because class instances are mutated in place.
@Suite("The state encoding covers every field", .serialized)
struct StateEncodingTests {
  /// States from random schedules, covering a range of settings, memberships and faults.
  private static let randomStates: [Cluster] = (1...6 as ClosedRange<UInt64>).flatMap { seed in
    var schedule = RandomSchedule(seed: seed)
    return [60, 150].map { count in
      schedule.run(eventCount: count)
      return schedule.cluster
    }
  }

  /// States captured while something is in progress: a read, a fast commit, a snapshot that waits for the classic commit, conflicting
  /// proposals, the leader's choice of a value, or an election.
  private static func intermediateStates() throws -> [Cluster] {
    var run = Run(settings: ClusterSettings(nodeCount: 5))
    var states: [Cluster] = []
    for line in ["campaign 1", "settle", "read 1 k", "propose 2 x"] { try run.perform(line: line) }
    for _ in 1...40 {
      try run.perform(line: "step")
      var other = run
      try other.perform(line: "snapshot 1")
      states.append(other.cluster)
    }
    let contention = ["propose 3 y", "propose 4 z", "step 9", "tick", "propose 2 w", "step 5"]
    let later = ["crash 1", "campaign 2", "step 6", "step 2", "step 2", "cut 2 3"]
    let faults = ["block 2>3 MsgApp", "backup 2", "backup 3", "latency 2>3 40"]
    for line in contention + later + faults {
      try run.perform(line: line)
      states.append(run.cluster)
    }
    return states.reversed()
  }

  private static func leaseholder() throws -> Leadership {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 timed-leases", rules: .current))
    for line in ["campaign 1", "settle", "tick", "deliver all", "deliver all"] { try run.perform(line: line) }
    return try #require(run.cluster.running(1)?.replica.leadership)
  }

  /// The states of a proposer that has some copies, and of a leader that holds a read for it.
  private static func directStates() throws -> [Any] {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 tuned direct checkquorum lease-reads", rules: .current))
    for line in ["campaign 1", "settle", "propose 2 x", "deliver 2>1", "deliver all 1>2", "read 1 k"] { try run.perform(line: line) }
    let append = try #require(run.cluster.network.messages.first { $0.message.release != nil }).message
    let leadership = try #require(run.cluster.running(1)?.replica.leadership)
    // A node stores runs of votes, and encodes their tallies.
    return [leadership, leadership.fast.possibleEntries.tallies, try #require(run.cluster.running(2)?.replica.direct), append]
  }

  /// The states of a leader that has moved one loser and cannot move another yet, and of their proposer.
  private static func moveStates() throws -> [Any] {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 recommended yields off", rules: .current))
    let lines = ["campaign 1", "settle", "propose 1 x", "propose 2 y", "deliver 2>1", "transfer 3", "propose 2 z", "deliver all 2>1"]
    for line in lines { try run.perform(line: line) }
    return [try #require(run.cluster.running(1)?.replica.leadership), try #require(run.cluster.running(2)?.replica.proposer)]
  }

  /// A `ContentionDetector` that is waiting for forwarded proposals. Sampled states rarely contain one.
  private static var passedProposals: ContentionDetector {
    var watch = ContentionDetector()
    watch.noteForwarded(2)
    return watch
  }

  /// A node between `ready()` and `advance()`, which a simulated node never is between events.
  private static func nodeWithOutstandingWrite() throws -> RawNode<MemoryStorage> {
    var node = try RawNode(config: Config.published(id: 1), storage: MemoryStorage())
    try node.bootstrap(peers: [Peer(id: 1)])
    _ = node.ready()
    return node
  }

  /// A node that has delivered a membership change, which a simulated node applies within the same event.
  private static func nodeWithAwaitedChange() throws -> RawNode<MemoryStorage> {
    var node = try RawNode(config: Config.published(id: 1), storage: MemoryStorage())
    try node.bootstrap(peers: [Peer(id: 1)])
    try node.storage.write(node.ready().storageWrite)
    node.advance()
    _ = node.ready()
    return node
  }

  /// A leader that has appended a forwarded proposal, whose place a simulated leader never remembers.
  private static func leaderWithForwardedProposal() throws -> Leadership {
    var storage = MemoryStorage()
    try storage.applySnapshot(Snapshot(confState: ConfState(voters: [1], learners: [2])))
    var node = try RawNode(config: Config(id: 1), storage: storage)
    try node.campaign()
    while node.hasReady() {
      try node.storage.write(node.ready().storageWrite)
      node.advance()
    }
    var proposal = Message(kind: .propose, to: 1, from: 2, entries: [Entry(data: [7])])
    proposal.rejectHint = 5
    try node.step(proposal)
    return try #require(node.replica.leadership)
  }

  /// S2 resends a forward as in 0.13, S3's snapshot is under way, every node has rejected a change, and S4 has a habit.
  private static func clusterWithBooks() throws -> Cluster {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 recommended vetoes rules=0.13", rules: .current))
    let lines =
      "configure 4 reuses-contexts=on; crash 4; restart 4; campaign 1; settle; crash 3; propose 1 a; settle; compact 1; add 6; wait 50ms; "
      + "restart 3; play until messages 1 MsgSnap; fast off; propose 2 b; tick 2"
    for line in lines.split(separator: "; ") { try run.perform(line: String(line)) }
    return run.cluster
  }

  private static var freshSlot: FreshSlots {
    var fresh = FreshSlots()
    fresh.refresh(2, ticks: 1)
    return fresh
  }

  private static var lossyLinks: LinkTable<Int> {
    var losses = LinkTable(repeating: 0)
    losses[Link(from: 1, to: 2)] = 30
    return losses
  }

  /// Values that rarely or never occur in runs of correct nodes.
  private nonisolated(unsafe) static let rareValues: [Any] = [
    String?("stopped") as Any, CrashPoint?(.beforeWrite) as Any, Snapshot?(Snapshot(index: 3, term: 1)) as Any,
    passedProposals, freshSlot, FreshSlots(), lossyLinks, [NodeSetting(.preVote, 1), NodeSetting(.inflightBytes, 5)],
    ConfState?(ConfState()) as Any, UInt32(7), EntryKind.confChange, SteppingAsideCause?(.slowDisk) as Any,
    [RejectedChange(index: 2, members: ConfState())],
    SlotWrite.insert(Entry(index: 9)), CampaignVotes(), EntryPosition?(EntryPosition(term: 1, index: 2)) as Any,
  ]

  /// Stored as a `Result` so that a setup error fails every test.
  private nonisolated(unsafe) static let foundValues = Result {
    var values = FoundValues(skipping: NotEncoded.always.keys)
    for value in rareValues { values.search(value) }
    values.search(try leaseholder())
    values.search(try clusterWithBooks())
    values.search(try leaderWithForwardedProposal())
    values.search(try nodeWithOutstandingWrite())
    values.search(try nodeWithAwaitedChange())
    for state in try directStates() + moveStates() { values.search(state) }
    for cluster in try intermediateStates() { values.search(cluster) }
    for cluster in randomStates { values.search(cluster) }
    return values
  }

  @Test("The run digest, used by share tokens and state comparisons")
  func digest() throws { try check(omitting: [], NotEncoded.always) }

  @Test("The fingerprint of an onward search, apart from irrelevant fields")
  func onward() throws {
    try check(omitting: OnwardSearch.omissions, NotEncoded.always.merging(NotEncoded.onward) { first, _ in first })
  }

  private func check(omitting omissions: StateOmissions, _ exceptions: [String: String]) throws {
    let values = try Self.foundValues.get()
    var met: Set<String> = []
    var typeCount = 0
    for found in values.byType.values {
      let states = found.compactMap { $0.value as? any StateEncodable }
      guard let first = states.first, !(first is UInt64) else { continue }
      typeCount += 1
      for field in StoredField.all(of: type(of: first), isFlattened: Self.isFlattened) {
        let name = "\(typeName(type(of: first))).\(field.name)"
        if let exception = exceptions.keys.first(where: { name == $0 || name.hasPrefix($0 + ".") }) {
          met.insert(exception)
          continue
        }
        let isNoticed = states.contains { Self.notices(field, in: $0, values, omissions) }
        #expect(isNoticed, "\(name): no other value changes the encoding")
      }
    }
    #expect(typeCount > 25)
    for name in exceptions.keys { #expect(met.contains(name), "\(name) is excepted, and there is no such field") }
  }

  /// Whether the test mutates the fields of `type` one by one. This applies to the project's structs that have no encoding of their own.
  private static func isFlattened(_ type: Any.Type) -> Bool {
    String(reflecting: type).starts(with: ownModule) && !(type is any StateEncodable.Type) && !(type is any Collection.Type)
      && !NotEncoded.wholes.contains { typeName(type).hasPrefix($0) }
  }

  private static func notices<State: StateEncodable>(
    _ field: StoredField, in state: State, _ values: FoundValues, _ omissions: StateOmissions
  ) -> Bool {
    let before = state.fingerprint(omitting: omissions)
    return values.values(of: field.type).contains { other in
      field.withValue(other, in: state) { $0.fingerprint(omitting: omissions) } != before
    }
  }
}
