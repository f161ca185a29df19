import Raft
import Testing

@Suite("E8: elections carry the commit index") struct SharedCommitTests {
  private func cluster(_ count: Int, learners: Int = 0, fast: Bool, isShared: @escaping (NodeID) -> Bool) throws -> TestCluster {
    var cluster = try TestCluster(count, learners: learners) {
      $0 = Config.recommended(id: $0.id)
      $0.enableFastPath = fast
      $0.rules.sharesCommitInElections = isShared($0.id)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// Commits a change at index 3 without S1 telling anyone. Only S1 has the write that follows it.
  private func commitUnannounced(_ change: ConfChangeV2, in cluster: inout TestCluster) throws {
    try cluster[1].proposeConfChange(.v2(change))
    try cluster.drain()
    try cluster.hop()
    try cluster[1].propose([7])
    cluster.isLost = { $0.from == 1 }
    try cluster.settle()
    cluster.isLost = { _ in false }
  }

  private func leaders(_ cluster: TestCluster) -> [NodeID] {
    cluster.nodes.map(\.basicStatus).filter { $0.softState.role == .leader }.map(\.id)
  }

  private let removal = ConfChangeV2(changes: [ConfChangeSingle(kind: .removeNode, node: 1)])

  @Test("The survivor of two nodes is elected only if both have the setting", arguments: [false, true], [[], [1], [2], [1, 2]])
  func removedLeader(fast: Bool, sharing: [NodeID]) throws {
    var cluster = try cluster(2, fast: fast) { sharing.contains($0) }
    try commitUnannounced(removal, in: &cluster)
    try cluster.tick(80)
    #expect(leaders(cluster) == (sharing.count == 2 ? [2] : []))
  }

  @Test("Three voters are replaced by three others", arguments: [false, true], [false, true])
  func replacedVoters(fast: Bool, isShared: Bool) throws {
    var cluster = try cluster(3, learners: 3, fast: fast) { _ in isShared }
    let changes = (1...6).map { ConfChangeSingle(kind: $0 <= 3 ? .removeNode : .addNode, node: NodeID($0)) }
    try cluster[1].proposeConfChange(.v2(ConfChangeV2(transition: .jointExplicit, changes: changes)))
    try cluster.tick(2)
    try cluster[1].proposeConfChange(.v2(ConfChangeV2()))
    try cluster.drain()
    try cluster.hop()
    // Only the old voters get the next write, and the news that the joint configuration has ended.
    try cluster[1].propose([7])
    cluster.isLost = { $0.to > 3 }
    try cluster.settle()
    cluster.isLost = { _ in false }
    try cluster.tick(100)
    #expect(leaders(cluster).count == (isShared ? 1 : 0))
    #expect(leaders(cluster).allSatisfy { $0 > 3 })
  }

  @Test("A removed leader whose commit index was lost in a crash still tells the survivor", arguments: [false, true])
  func lostCommitIndex(fast: Bool) throws {
    var cluster = try cluster(2, fast: fast) { _ in true }
    let stored = cluster[1].storage.hardState
    try commitUnannounced(removal, in: &cluster)
    cluster[1].storage.setHardState(stored)
    try cluster.restart(0, keepsApplied: true)
    try cluster.tick(80)
    #expect(leaders(cluster) == [2])
  }

  /// A follower in term 2 whose uncommitted entry at index 2 has term 2.
  private func follower(applied: LogIndex = 0, entry: Entry? = nil) throws -> RawNode<MemoryStorage> {
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3, 4, 5]), index: 1, term: 1)
    var storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 2, commit: 1, incarnation: 1))
    try storage.append([entry ?? Entry(term: 2, index: 2, content: ContentID(node: 2, incarnation: 1, sequence: 1), data: [7])])
    var config = Config.recommended(id: 1)
    config.applied = applied
    return try RawNode(underTest: config, storage: storage)
  }

  private func preVote(term: Term, committed: EntryPosition) -> Message {
    var message = Message(kind: .preVote, to: 1, from: 2, term: term, logTerm: 4, index: 3, fastPath: true)
    message.commitPosition = committed
    return message
  }

  @Test(
    "A node commits only an entry that it has, with that term",
    arguments: [(EntryPosition(term: 2, index: 2), 2), (EntryPosition(term: 3, index: 2), 1), (EntryPosition(term: 2, index: 3), 1)])
  func matching(position: EntryPosition, commit: Int) throws {
    var node = try follower()
    try node.step(preVote(term: 5, committed: position))
    #expect(node.basicStatus.hardState.commit == LogIndex(commit))
  }

  @Test("A node that learns from a pre-vote acknowledges nothing to a leader that may lack the entry") func deposedLeader() throws {
    var node = try follower()
    try node.step(preVote(term: 5, committed: EntryPosition(term: 2, index: 2)))
    let other = Entry(term: 3, index: 2, content: ContentID(node: 3, incarnation: 1, sequence: 1))
    try node.step(Message(kind: .append, to: 1, from: 3, term: 3, logTerm: 1, index: 1, entries: [other], commit: 1, fastPath: true))
    #expect(node.basicStatus.hardState.term == 4)
    #expect(node.ready().messages.filter { $0.kind == .appendResponse }.map(\.index) == [0])
  }

  @Test("A leader ignores the commit index of a late vote") func lateVote() throws {
    var node = try follower()
    try node.campaign()
    for kind in [MessageKind.preVoteResponse, .voteResponse] {
      for voter: NodeID in [2, 3] { try node.step(Message(kind: kind, to: 1, from: voter, term: 3, fastPath: true)) }
      while node.hasReady() {
        let ready = node.ready()
        try node.storage.write(ready.storageWrite, mustSync: ready.mustSync)
        node.advance()
      }
    }
    try #require(node.basicStatus.softState.role == .leader)
    var late = Message(kind: .voteResponse, to: 1, from: 4, term: 3, fastPath: true)
    late.commitPosition = EntryPosition(term: 2, index: 2)
    try node.step(late)
    #expect(node.basicStatus.hardState.commit == 1)
  }

  @Test("A pre-vote that brings no news leaves the term alone") func noNews() throws {
    var node = try follower()
    try node.step(preVote(term: 5, committed: EntryPosition(term: 1, index: 1)))
    #expect(node.basicStatus.hardState.term == 2)
  }

  @Test("A request carries the classic commit index, although more is committed on the fast track") func classicOnly() throws {
    var node = try follower()
    try node.step(Message(kind: .heartbeat, to: 1, from: 2, term: 2, commit: 1, fastCommit: 2, fastPath: true))
    #expect(node.fastStatus.fast == 2)
    try node.campaign()
    let requests = node.ready().messages.filter { $0.kind == .preVote }
    #expect(requests.map(\.commitPosition) == Array(repeating: EntryPosition(term: 1, index: 1), count: 4))
  }

  @Test("A candidate that learns of an unapplied membership change stops campaigning") func stopsCampaigning() throws {
    let (kind, data) = AnyConfChange.v1(ConfChange(kind: .removeNode, node: 5)).encoded()
    var node = try follower(entry: Entry(term: 2, index: 2, kind: kind, data: data))
    try node.campaign()
    var refusal = Message(kind: .preVoteResponse, to: 1, from: 2, term: 2, reject: true, fastPath: true)
    try node.step(refusal)
    #expect(node.basicStatus.softState.role == .preCandidate)
    refusal.commitPosition = EntryPosition(term: 2, index: 2)
    try node.step(refusal)
    #expect(node.basicStatus.softState.role == .follower)
  }

  @Test("A deposed leader cannot put a membership change at an applied index") func changeAtAppliedIndex() throws {
    var node = try follower(applied: 2)
    let (kind, data) = AnyConfChange.v1(ConfChange(kind: .removeNode, node: 5)).encoded()
    let change = Entry(term: 1, index: 2, kind: kind, data: data)
    let append = Message(kind: .append, to: 1, from: 3, term: 3, logTerm: 1, index: 1, entries: [change], commit: 1, fastPath: true)
    #expect(throws: RaftError.self) { try node.step(append) }
    #expect(node.ready().entries.isEmpty)
  }
}
