import Foundation
import Raft
import RaftRecording
import RaftServer
import RaftStorage
import RaftTLS

/// One node of the store, as its arguments say it.
struct NodeTask {
  var id: NodeID
  /// The first members; none for a node that joins.
  var members: [NodeID: String]
  var address: String
  var clients: String?
  var directory: String
  var isClassic: Bool
  var recorded: Recorded
  /// Where others may observe the node; nil where nobody may.
  var observers: String?
  var security: TLSFiles?

  func run() async throws {
    var config = ServerConfig(id: id, members: members)
    config.raft.enableFastPath = !isClassic
    try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
    var options = TCPTransport.Options()
    options.security = security
    let recorder = try recorded.recorder(for: id, in: directory) ?? observers.map { _ in FlightRecorder() }
    let node = try ReplicatedNode(
      config: config, transport: TCPTransport(node: id, address: address, options: options),
      storage: WriteAheadLog(directory: directory, node: id),
      stateMachine: KeyValueMachine(), recorder: recorder)
    let door = ClientDoor(node: node)
    let listener = HTTPListener(address: clients ?? Self.clientAddress(beside: address), security: security) { await door.answer($0) }
    guard let observers, let recorder else { return try await serve(node, listener) }
    var observation = ObservationPort.Options()
    observation.security = security
    try await serve(node, listener, ObservationPort(address: observers, recorder: recorder, options: observation))
  }

  /// On this machine only, 100 ports further on.
  private static func clientAddress(beside address: String) -> String {
    "127.0.0.1:\((address.split(separator: ":").last.flatMap { Int($0) } ?? 0) + 100)"
  }

  /// Ends this process, as if it was asked to, when its input ends: so the nodes of a supervisor do not outlive it, however that ends.
  static func endWithInput() {
    Thread.detachNewThread {
      while let bytes = try? FileHandle.standardInput.read(upToCount: 1024), !bytes.isEmpty {}
      kill(getpid(), SIGTERM)
    }
  }
}
