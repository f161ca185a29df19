import Raft
import Testing

/// Each test also runs on the classic track, which shows that it expects what etcd/raft does.
@Suite("etcd/raft's settings mean the same on the fast track") struct EtcdSettingsTests {
  enum Mode: CaseIterable {
    case classic, fast, tuned, withoutMoves, recommended

    func config(id: NodeID) -> Config {
      var config = self == .withoutMoves || self == .recommended ? Config.recommended(id: id) : Config.published(id: id)
      config.enableFastPath = self != .classic
      config.rules.yieldsUnderContention = self == .recommended
      config.rules.movesLosers = self == .recommended
      if self == .tuned { config.rules.tune() }
      return config
    }
  }

  /// Five nodes that node 1 leads, with its no-op committed at index 2.
  private func elected(_ mode: Mode, _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(5) { config in
      config = mode.config(id: config.id)
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  private func payload(_ number: Int) -> [UInt8] { [UInt8](repeating: UInt8(number), count: 100) }

  private func values(_ entries: [Entry]) -> [[UInt8]] { entries.map(\.data).filter { !$0.isEmpty } }

  /// Two followers propose three values each, at the same moment.
  private func proposeSix(in cluster: inout TestCluster) throws {
    try cluster[2].propose(batch: (1...3).map(payload))
    try cluster[3].propose(batch: (4...6).map(payload))
  }

  @Test("A follower's proposal is fast in every mode but the classic one", arguments: Mode.allCases) func track(mode: Mode) throws {
    var cluster = try elected(mode)
    #expect(try (cluster[2].propose([1]).forwardedTo == 1) == (mode == .classic))
  }

  @Test("DisableProposalForwarding: only the leader may propose", arguments: Mode.allCases) func forwarding(mode: Mode) throws {
    var cluster = try elected(mode) { $0.disableProposalForwarding = true }
    let refusal = RaftError.proposalDropped(.forwardingDisabled(leader: 1))
    #expect(throws: refusal) { try cluster[2].propose([1]) }
    #expect(throws: refusal) { try cluster[3].propose(batch: [[2], [3]]) }
    try cluster[1].propose([4])
    try cluster.tick(30)
    #expect(cluster.applied.map(values) == Array(repeating: [[4]], count: 5))
  }

  @Test("A recording of release 0.9 keeps its fast proposals") func recordedForwarding() throws {
    var cluster = try elected(.recommended) { config in
      config.disableProposalForwarding = true
      config.rules.legacy.release = .release9
    }
    try cluster[2].propose([1])
    try cluster.settle()
    #expect(values(cluster.applied[0]) == [[1]])
  }

  @Test("MaxSizePerMsg limits every append", arguments: Mode.allCases) func messageSize(mode: Mode) throws {
    var cluster = try elected(mode) { $0.sizePerMessageMax = 150 }
    var counts: [Int] = []
    cluster.onReady = { counts += $1.messages.filter { $0.kind == .append }.map { values($0.entries).count } }
    try proposeSix(in: &cluster)
    try cluster.tick(60)
    #expect(counts.max() == 1)
    #expect(values(cluster.applied[4]).count == 6)
  }

  @Test("MaxCommittedSizePerReady limits every Ready", arguments: Mode.allCases) func committedSize(mode: Mode) throws {
    var cluster = try elected(mode) { $0.committedSizePerReadyMax = 150 }
    var counts: [Int] = []
    cluster.onReady = { counts.append(values($1.committedEntries).count) }
    try proposeSix(in: &cluster)
    try cluster.tick(60)
    #expect(counts.max() == 1)
    #expect(values(cluster.applied[4]).count == 6)
  }

  @Test("MaxUncommittedEntriesSize limits the leader's log", arguments: Mode.allCases) func uncommittedSize(mode: Mode) throws {
    var cluster = try elected(mode) { $0.uncommittedEntriesSizeMax = 250 }
    // The votes of three nodes let the leader choose a value, but not commit it.
    cluster.isLost = { $0.kind == .append || $0.from > 3 || $0.to > 3 }
    for number in 1...6 {
      try cluster[2].propose(payload(number))
      try cluster.tick()
    }
    #expect(try values(cluster[1].storage.entries(from: 3, to: cluster[1].storage.lastIndex() + 1, sizeInBytesMax: .max)).count == 2)
    #expect(values(cluster.applied[0]).isEmpty)
  }

  @Test("MaxInflightMsgs and MaxInflightBytes limit what a silent follower is sent", arguments: Mode.allCases, [false, true])
  func inflights(mode: Mode, limitsBytes: Bool) throws {
    var cluster = try elected(mode) { config in
      config.sizePerMessageMax = 150
      if limitsBytes { config.inflightBytesMax = 200 } else { config.inflightMessagesMax = 2 }
    }
    var sent: [[UInt8]] = []
    cluster.onReady = { sent += $1.messages.filter { $0.kind == .append && $0.to == 5 }.flatMap { values($0.entries) } }
    cluster.isLost = { $0.from == 5 }
    for number in 1...6 {
      try cluster[2].propose(payload(number))
      try cluster.settle()
    }
    #expect(sent == [payload(1), payload(2)])
    #expect(values(cluster.applied[0]).count == 6)
  }

  @Test("Applied: a restart repeats no entry", arguments: Mode.allCases) func applied(mode: Mode) throws {
    var cluster = try elected(mode)
    try cluster[2].propose([1])
    while values(cluster.applied[1]).isEmpty { try cluster.hop() }
    try cluster.restart(1, keepsApplied: true)
    try cluster.tick(3)
    try cluster[2].propose([2])
    try cluster.tick(3)
    #expect(values(cluster.applied[1]) == [[1], [2]])
  }

  @Test("AsyncStorageWrites: nothing is promised outside a write's responses", arguments: Mode.allCases)
  func asyncWrites(mode: Mode) throws {
    var cluster = try elected(mode) { $0.asyncStorageWrites = true }
    var kinds: Set<MessageKind> = []
    cluster.onReady = { kinds.formUnion($1.messages.map(\.kind)) }
    try cluster[2].propose([1])
    try cluster.settle()
    #expect(kinds.contains(.storageAppend) && kinds.isDisjoint(with: [.appendResponse, .fastVote]))
    #expect(values(cluster.applied[4]) == [[1]])
  }

  @Test("HeartbeatTick sets the pace of heartbeats", arguments: Mode.allCases) func heartbeats(mode: Mode) throws {
    var cluster = try elected(mode) { $0.heartbeatTicks = 3 }
    var count = 0
    cluster.onReady = { count += $1.messages.count { $0.kind == .heartbeat && $0.to == 5 } }
    for number in 1...9 {
      try cluster[2].propose(payload(number))
      try cluster.tick()
    }
    #expect(count == 3)
  }

  @Test("ElectionTick and CheckQuorum: proposals keep no leader in office", arguments: Mode.allCases) func timeouts(mode: Mode) throws {
    var cluster = try elected(mode) { $0.checkQuorum = true }
    cluster.isLost = { $0.from == 1 }
    var leaders: [NodeID?] = []
    for number in 1...60 {
      _ = try? cluster[2].propose(payload(number))
      _ = try? cluster[3].propose(payload(100 + number))
      try cluster.tick()
      leaders.append(cluster[4].basicStatus.softState.leader)
    }
    #expect(leaders.prefix(9).allSatisfy { $0 == 1 })
    #expect(leaders[20] != 1)
    #expect(cluster[1].basicStatus.softState.role != .leader)
  }

  @Test("PreVote: a proposer that is cut off keeps its term", arguments: Mode.allCases) func preVote(mode: Mode) throws {
    var cluster = try elected(mode) { $0.preVote = true }
    cluster.isLost = { $0.from == 2 || $0.to == 2 }
    try cluster[2].propose([1])
    try cluster.tick(40)
    #expect(cluster[2].basicStatus.softState.role == .preCandidate && cluster[2].basicStatus.hardState.term == 2)
  }

  @Test("ReadOnlyOption: a read covers a write that its proposer has just applied", arguments: Mode.allCases, [false, true])
  func reads(mode: Mode, usesLease: Bool) throws {
    var cluster = try elected(mode) { config in
      config.checkQuorum = true
      config.readOnlyOption = usesLease ? .leaseBased : .safe
      // A timed lease would keep these nodes, which start with a log, from campaigning at once.
      config.rules.timesEveryLease = false
    }
    try cluster[2].propose([1])
    while values(cluster.applied[1]).isEmpty { try cluster.hop() }
    try cluster[1].requestReadIndex(context: [9])
    try cluster.settle()
    #expect(cluster.readStates[0].map(\.index) == [3])

    // Only a lease answers without a quorum.
    cluster.isLost = { _ in true }
    try cluster[1].requestReadIndex(context: [10])
    try cluster.settle()
    #expect(cluster.readStates[0].count == (usesLease ? 2 : 1))
  }

  @Test("StepDownOnRemoval decides whether a removed leader stays", arguments: Mode.allCases, [false, true])
  func removal(mode: Mode, stepsDown: Bool) throws {
    var cluster = try elected(mode) { $0.stepDownOnRemoval = stepsDown }
    try cluster[1].proposeConfChange(.v2(ConfChangeV2(changes: [ConfChangeSingle(kind: .removeNode, node: 1)])))
    try cluster.settle()
    #expect(cluster[1].basicStatus.softState.role == (stepsDown ? .follower : .leader))
  }

  @Test("DisableConfChangeValidation is refused", arguments: Mode.allCases.dropFirst()) func validation(mode: Mode) {
    let error = #expect(throws: ConfigError.self) { try elected(mode) { $0.disableConfChangeValidation = true } }
    #expect(error?.field == "disableConfChangeValidation")
  }
}
