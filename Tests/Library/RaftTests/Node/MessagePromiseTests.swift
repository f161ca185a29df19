import Raft
import Testing

/// Rules R11 and R18: which kinds of message must wait for a write, and which may be sent before it.
@Suite("Which messages wait for a write") struct MessagePromiseTests {
  private func node(fast: Bool = false, asynchronous: Bool = true, early: Bool = false) throws -> RawNode<MemoryStorage> {
    var config = Config.published(id: 1)
    config.enableFastPath = fast
    config.asyncStorageWrites = asynchronous
    config.rules.legacy.etcd.sendsVoteRequestsBeforeDurable = early
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 0, term: 0)
    return try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState()))
  }

  @Test("Every kind documents when it may be sent, with a reason and a source", arguments: MessageKind.allCases)
  func table(kind: MessageKind) {
    let promise = kind.promise
    #expect(promise.reason.hasSuffix(".") && !promise.source.isEmpty)
  }

  @Test("Only vote requests, votes and append responses wait for writes; fast proposals wait for the incarnation")
  func orders() {
    let waiting = MessageKind.allCases.filter { $0.promise.order == .afterWrites }
    #expect(waiting == [.appendResponse, .vote, .voteResponse, .preVoteResponse, .fastVote])
    #expect(MessageKind.allCases.filter { $0.promise.order == .afterIncarnation } == [.fastProposal])
  }

  @Test("R18: vote requests are sent only after the term, the vote and the log are persisted", arguments: [false, true])
  func requestsWait(fast: Bool) throws {
    var node = try node(fast: fast)
    try node.campaign()
    let ready = node.ready()
    #expect(!ready.messages.contains { $0.kind == .vote })
    let write = try #require(ready.messages.first { $0.kind == .storageAppend })
    #expect(write.storageWrite.hardState?.term == 1 && write.storageWrite.hardState?.vote == 1)
    #expect(write.responses.filter { $0.kind == .vote }.map(\.to) == [2, 3])
  }

  @Test("R18: a vote request queues after earlier pending writes")
  func requestsQueue() throws {
    var node = try node()
    try node.campaign()
    _ = node.ready()
    // Another election timeout expires before the write completes.
    try node.campaign()
    let ready = node.ready()
    #expect(!ready.messages.contains { $0.kind == .vote })
    let write = try #require(ready.messages.first { $0.kind == .storageAppend })
    #expect(write.responses.filter { $0.kind == .vote }.map(\.term) == [2, 2])
  }

  @Test("A pre-vote request is sent at once, since it promises nothing") func preVotesDoNotWait() throws {
    var config = Config.published(id: 1)
    config.asyncStorageWrites = true
    config.preVote = true
    var node = try RawNode(config: config, storage: try node().storage)
    try node.campaign()
    #expect(node.ready().messages.filter { $0.kind == .preVote }.map(\.to) == [2, 3])
  }

  @Test("Vote requests are in the Ready itself with sendsVoteRequestsBeforeDurable or synchronous writes")
  func etcdOrder() throws {
    for (asynchronous, early) in [(true, true), (false, false), (false, true)] {
      var node = try node(asynchronous: asynchronous, early: early)
      try node.campaign()
      let ready = node.ready()
      #expect(ready.messages.filter { $0.kind == .vote }.map(\.to) == [2, 3])
      #expect(ready.hardState?.vote == 1 && ready.mustSync)
    }
  }

  @Test("The fast track rejects sendsVoteRequestsBeforeDurable") func switchRefused() {
    let error = #expect(throws: ConfigError.self) { try node(fast: true, early: true) }
    #expect(error?.field == "sendsVoteRequestsBeforeDurable")
  }
}
