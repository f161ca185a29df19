import Raft
import Testing

@Suite("Config validation") struct ConfigTests {
  struct Wrong: CustomTestStringConvertible, Sendable {
    var field: String
    var change: @Sendable (inout Config) -> Void
    var testDescription: String { field }
  }

  static let wrong: [Wrong] = [
    Wrong(field: "id") { $0.id = noNode },
    Wrong(field: "id") { $0.id = .localAppendThread },
    Wrong(field: "id") { $0.id = .localApplyThread },
    Wrong(field: "heartbeatTicks") { $0.heartbeatTicks = 0 },
    Wrong(field: "heartbeatTicks") { $0.heartbeatTicks = -1 },
    Wrong(field: "electionTicks") { $0.electionTicks = $0.heartbeatTicks },
    Wrong(field: "electionTicks") { $0.electionTicks = .max },
    Wrong(field: "inflightMessagesMax") { $0.inflightMessagesMax = 0 },
    Wrong(field: "inflightMessagesMax") { $0.inflightMessagesMax = -1 },
    Wrong(field: "inflightBytesMax") { $0.inflightBytesMax = $0.sizePerMessageMax - 1 },
    Wrong(field: "readOnlyOption") { $0.readOnlyOption = .leaseBased },
    Wrong(field: "fastWindow") { $0.fastWindow = 0 },
    Wrong(field: "fastWindow") { $0.fastWindow = .max },
    Wrong(field: "fastDecisionTicks") { $0.rules.fastDecisionTicks = 0 },
    Wrong(field: "fastRetransmitTicks") { $0.rules.fastRetransmitTicks = 0 },
    Wrong(field: "fastBackOffTicksMax") { $0.rules.fastBackOffTicksMax = 0 },
    Wrong(field: "fastProposalsMax") { $0.fastProposalsMax = 0 },
    Wrong(field: "sendsVoteRequestsBeforeDurable") {
      $0.enableFastPath = true
      $0.rules.legacy.etcd.sendsVoteRequestsBeforeDurable = true
    },
    Wrong(field: "takesTermlessMessages") {
      $0.enableFastPath = true
      $0.rules.legacy.etcd.takesTermlessMessages = true
    },
    Wrong(field: "disableConfChangeValidation") {
      $0.enableFastPath = true
      $0.disableConfChangeValidation = true
    },
  ]

  @Test("An invalid value is rejected, and the error names its field", arguments: wrong) func rejected(_ wrong: Wrong) throws {
    var config = Config.published(id: 1)
    wrong.change(&config)
    let error = #expect(throws: ConfigError.self) { try RawNode(underTest: config, storage: MemoryStorage()) }
    #expect(error?.field == wrong.field && error?.description.hasPrefix("\(wrong.field) ") == true)
  }

  @Test("Boundary values are accepted") func limits() throws {
    var config = Config.published(id: 1, electionTicks: 2, heartbeatTicks: 1, sizePerMessageMax: 10, inflightMessagesMax: 1)
    config.inflightBytesMax = 10
    config.checkQuorum = true
    config.readOnlyOption = .leaseBased
    _ = try RawNode(underTest: config, storage: MemoryStorage())
  }

  @Test("An applied index beyond the log is rejected") func applied() throws {
    var config = Config.published(id: 1)
    config.applied = 2
    let snapshot = Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1)
    let storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1))
    #expect(throws: RaftError.self) { try RawNode(underTest: config, storage: storage) }
  }

  private func start(commit: LogIndex) throws -> RawNode<MemoryStorage> {
    let snapshot = Snapshot(confState: ConfState(voters: [1]), index: 2, term: 1)
    return try RawNode(underTest: Config(id: 1), storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: commit)))
  }

  @Test("A commit index beyond the stored log is rejected, and one below its snapshot is raised") func commit() throws {
    #expect(throws: RaftError.self) { try start(commit: 3) }
    #expect(try start(commit: 0).basicStatus.hardState.commit == 2)
  }
}
