import Raft
import RaftServer
import RaftStorage

/// The replicated state. Every command adds one to it.
struct Visits: StateMachine {
  var count = 0

  init() {}

  init(restoring data: [UInt8]) { count = data.reduce(0) { $0 << 8 | Int($1) } }

  var snapshot: [UInt8] { withUnsafeBytes(of: Int64(count).bigEndian, Array.init) }

  mutating func apply(_ command: [UInt8]) -> Int {
    count += 1
    return count
  }
}

/// Prepares the directory of a new node. Do this once, and not at every start.
func createCounter(_ config: ServerConfig, address: String, directory: String) throws {
  var log = try WriteAheadLog(directory: directory, node: config.raft.id)
  defer { log.close() }
  try log.initialize(for: config, at: address)
}

/// Returns the node that is stored in a directory.
func openCounter(_ config: ServerConfig, transport: any Transport, directory: String) throws -> ReplicatedNode<Visits, WriteAheadLog> {
  let log = try WriteAheadLog(directory: directory, node: config.raft.id)
  return try ReplicatedNode(config: config, transport: transport, storage: log, stateMachine: Visits())
}
