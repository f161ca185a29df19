import Logging
import Raft
import RaftRecording
import RaftServer
import RaftStorage
import RaftTLS
import ServiceLifecycle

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
  var allowsFaults: Bool
  /// Where it takes orders. The nodes of a supervisor take them from their input instead.
  var door: OrderDoor?
  var isSupervised: Bool
  /// From how many bytes on the log is shortened by a snapshot.
  var logByteCountMax: Int?

  func run() async throws {
    var options = TCPTransport.Options()
    options.security = security
    let transport = try TCPTransport(node: id, address: address, options: options)
    let (links, disk) = (allowsFaults ? FaultyTransport(transport) : nil, DiskFaults())
    let recorder = try recorded.recorder(for: id, in: directory) ?? observers.map { _ in FlightRecorder() }
    let node = try StoreNode(
      config: config, transport: links ?? transport, storage: FaultyStorage(WriteAheadLog(directory: directory, node: id), faults: disk),
      stateMachine: KeyValueMachine(), recorder: recorder)
    let obedient = links.map { ObedientNode(id: id, node: node, links: $0, disk: disk) }
    if isSupervised { ParentInput.follow(awaitingFirstOrders: allowsFaults) { try? obedient?.obey($0) } }
    let clientDoor = ClientDoor(node: node)
    var services: [any Service] = [
      node, HTTPListener(address: clients ?? Self.address(beside: address, by: 100), security: security) { await clientDoor.answer($0) },
    ]
    if let door, let obedient {
      Logger(label: "raft.orders").notice("takes orders at \(door.address), from whoever has the token in \(door.token.path)")
      services.append(door.listener(for: [id]) { try obedient.obey($0) })
    }
    if let observers, let recorder {
      var observation = ObservationPort.Options()
      observation.security = security
      services.append(try ObservationPort(address: observers, recorder: recorder, options: observation))
    }
    try await serve(services)
  }

  private var config: ServerConfig {
    var config = ServerConfig(id: id, members: members)
    config.raft.enableFastPath = !isClassic
    if let logByteCountMax {
      config.logByteCountMax = logByteCountMax
      // What stays in front of a snapshot must not fill the log by itself.
      config.leadingEntries = min(config.leadingEntries, logByteCountMax >> 10)
    }
    return config
  }

  /// On this machine only, so many ports further on.
  static func address(beside address: String, by distance: Int) -> String {
    "127.0.0.1:\((address.split(separator: ":").last.flatMap { UInt16($0) }.map(Int.init) ?? 0) + distance)"
  }
}
