import Raft
import Testing

/// Checks that the library matches etcd/raft in details where several behaviours would be reasonable. These tests cover what the
/// transcript tests, which compare whole clusters, cannot express.
@Suite("Details that match etcd/raft") struct AgreementTests {
  @Test("Entry sizes match etcd/raft's encoding, which omits the kind of a normal entry") func sizes() {
    let plain = Entry(term: 1, index: 127)
    #expect(plain.sizeInBytes == 4)
    #expect(Entry(term: 128, index: 1 << 14).sizeInBytes == 7)
    #expect(Entry(term: 1, index: 1, data: [7]).sizeInBytes == 7)
    let long = [UInt8](repeating: 7, count: 128)
    #expect(Entry(term: 1, index: 1, data: long).sizeInBytes == 135)
    #expect(Entry(term: 1, index: 1, kind: .confChangeV2, data: ConfChangeV2().encoded()).sizeInBytes == 10)
    #expect(Entry(term: .max, index: .max, kind: .confChange).sizeInBytes == 24)
    // Fast-track fields do not count towards the size.
    let named = Entry(term: 1, index: 127, insertedBy: .leader, content: ContentID(node: 1, incarnation: 2, sequence: 3))
    #expect(named.sizeInBytes == plain.sizeInBytes)
  }

  @Test("The empty entry that replaces a rejected change encodes its kind on every node") func rejectedChange() throws {
    var cluster = try Classic.led(2)
    let change = AnyConfChange.v2(ConfChangeV2(changes: [ConfChangeSingle(kind: .addLearnerNode, node: 3)]))
    for _ in 0..<2 { try cluster[1].proposeConfChange(change) }
    try cluster[1].propose([])
    try cluster.settle()
    // The sizes of the no-op, the membership change, the empty entry that replaces the refused second change, and the empty proposal.
    let sizes: [UInt64] = [4, 16, 6, 4]
    for id in NodeID(1)...2 {
      let entries = cluster[id].replica.log.allEntries
      #expect(entries.map(\.sizeInBytes) == sizes)
    }
  }

  @Test("A leader that steps down drops the reads that wait for its first commit") func postponedRead() throws {
    var cluster = try Classic.unled(3)
    cluster.isLost = { $0.kind == .appendResponse }
    try cluster[1].campaign()
    try cluster.settle()
    cluster[1].readIndex(context: [1])
    cluster[3].readIndex(context: [3])
    try cluster.settle()
    #expect(cluster[1].replica.postponedReads.count == 2)
    cluster.isLost = { _ in false }
    try cluster[2].campaign()
    try cluster.settle()
    #expect(cluster.role(1) == .follower && cluster[1].replica.postponedReads.isEmpty)
    try cluster[1].campaign()
    try cluster.settle()
    #expect(cluster.role(1) == .leader && cluster.readStates.allSatisfy(\.isEmpty))
  }

  @Test("A restart drops pending reads") func postponedReadAndRestart() throws {
    var cluster = try Classic.unled(3)
    cluster.isLost = { $0.kind == .appendResponse }
    try cluster[1].campaign()
    try cluster.settle()
    cluster[1].readIndex(context: [1])
    try cluster.drain()
    try cluster.restart(0)
    cluster.isLost = { _ in false }
    try cluster[1].campaign()
    try cluster.settle()
    #expect(cluster.role(1) == .leader && cluster.readStates[0].isEmpty)
  }

  @Test("An acknowledgement beyond the log counts as a match and triggers a snapshot; the fast track rejects it", arguments: [false, true])
  func acknowledgementBeyondTheLog(fast: Bool) throws {
    var cluster = try TestCluster(3, fast: fast)
    try cluster[1].campaign()
    try cluster.settle()
    let last = cluster[1].replica.log.lastIndex
    let before = cluster[1].status
    var message = Message(kind: .appendResponse, to: 1, from: 2, term: 2, index: last + 2, fastPath: fast)
    if fast {
      #expect(throws: RaftError.self) { try cluster[1].step(message) }
      #expect(cluster[1].status.progress == before.progress)
      return
    }
    try cluster[1].step(message)
    #expect(try cluster.outbox(.snapshot).map(\.to) == [2])
    let progress = try #require(cluster[1].status.progress[2])
    #expect(progress.match == last + 2 && progress.state == .snapshot)
    // Even if a quorum acknowledges an index beyond the end of the leader's log, the leader does not commit that index.
    message.from = 3
    try cluster[1].step(message)
    #expect(cluster.commit(1) == last)
  }

  @Test("A snapshot without a term is rejected unless takesTermlessMessages is set", arguments: [false, true])
  func termless(takes: Bool) throws {
    var cluster = try Classic.unled(3) { $0.rules.legacy.etcd.takesTermlessMessages = takes }
    try cluster[2].campaign()
    try cluster.drain()
    var message = Message(kind: .snapshot, to: 2, from: 1)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1)
    if takes { try cluster[2].step(message) } else { #expect(throws: RaftError.self) { try cluster[2].step(message) } }
    #expect(cluster.role(2) == (takes ? .follower : .candidate))
    #expect(cluster[2].basicStatus.hardState == (takes ? HardState(commit: 1) : HardState(term: 2, vote: 2, commit: 1)))
  }

  @Test("While a snapshot is not persisted, the log ends at the snapshot even if later entries were acknowledged")
  func failedSnapshotWrite() throws {
    var cluster = try Classic.led(3) { $0.asyncStorageWrites = true }
    cluster.isolate(3)
    try cluster.receive(.snapshot, from: 1, to: 3, term: 2) {
      $0.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 5, term: 2)
    }
    try cluster.receive(.append, from: 1, to: 3, term: 2) {
      ($0.logTerm, $0.index, $0.commit, $0.entries) = (2, 5, 6, [Entry(term: 2, index: 6, data: [1])])
    }
    // The write fails, and its responses are lost.
    let write = try #require(cluster[3].ready().messages.first { $0.kind == .storageAppend })
    #expect(write.snapshot?.index == 5 && write.entries.count == 1)
    #expect(cluster[3].replica.log.lastIndex == 6)
    let answer = Message(kind: .storageAppendResponse, to: 3, from: .localAppendThread, term: 2, logTerm: 2, index: 6)
    try cluster[3].step(answer)
    #expect(cluster[3].replica.log.lastIndex == 5 && cluster[3].replica.log.lastPosition.term == 2)
    // A heartbeat may repeat the commit index that the node already knows, even though that index is beyond the end of its log. A heartbeat
    // with a higher commit index halts the node.
    try cluster.receive(.heartbeat, from: 1, to: 3, term: 2) { $0.commit = 6 }
    var copy = cluster[3]
    #expect(throws: RaftError.self) { try copy.step(Message(kind: .heartbeat, to: 3, from: 1, term: 2, commit: 7)) }
    // Once the snapshot is persisted, the node finds that the entry is not.
    var second = Message(kind: .storageAppendResponse, to: 3, from: .localAppendThread, term: 2)
    second.snapshot = write.snapshot
    try cluster[3].storage.applySnapshot(try #require(write.snapshot))
    try? cluster[3].step(second)
    #expect(cluster[3].haltReason?.contains("the stored log ends at index 5") == true)
  }
}
