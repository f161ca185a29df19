import Raft
import RaftServer
import RaftStorage
import Testing

@Suite("Settings under which reads would be stale") struct LeaseSettingTests {
  @Test("A ReplicatedNode refuses etcd/raft's lease") func untimedLease() async throws {
    let servers = try ServerNodes()
    var config = ServerConfig(id: 1, members: [1: servers.address(of: 1)])
    config.raft = .published(id: 1)
    config.raft.checkQuorum = true
    config.raft.readOnlyOption = .leaseBased
    let log = try WriteAheadLog(directory: servers.directory.appending(path: "1").path, node: 1)
    let transport = try TCPTransport(node: 1, address: servers.address(of: 1))
    let error = #expect(throws: StartupError.self) {
      try ReplicatedNode(config: config, transport: transport, storage: log, stateMachine: History())
    }
    #expect(error?.description.contains("leaseBased reads can be stale") == true)
    try await servers.end()
  }
}
