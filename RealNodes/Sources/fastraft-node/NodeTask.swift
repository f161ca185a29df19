import CoreMetrics
import Logging
import Raft
import RaftRecording
import RaftServer
import RaftStorage
import ServiceLifecycle

/// Runs one node of the store.
struct NodeTask {
  let options: NodeProgram
  let id: NodeID
  /// The founding members. Empty for a node that joins.
  let members: [NodeID: String]

  func run() async throws {
    let metrics: PrometheusMetrics = PrometheusMetrics()
    MetricsSystem.bootstrap(metrics)
    let address: String = options.join ?? members[id] ?? ""
    var network: TCPTransport.Options = TCPTransport.Options()
    network.security = try options.security()
    let transport: TCPTransport = try TCPTransport(node: id, address: address, options: network)
    let links: FaultyTransport? = options.allowFaults ? FaultyTransport(transport) : nil
    let disk: DiskFaults = DiskFaults()
    let log: WriteAheadLog = try WriteAheadLog(directory: options.data, node: id)
    let recorder: FlightRecorder? =
      try options.record.recorder(for: id, in: options.data) ?? options.observers.map { _ in FlightRecorder() }
    let node: StoreNode = try StoreNode(
      config: config, transport: links ?? transport, storage: FaultyStorage(consume log, faults: disk), stateMachine: KeyValueMachine(),
      recorder: recorder)
    let keys: KeysAPI = KeysAPI(node: node, quota: options.quotaBytes)
    let api: ClientAPI = ClientAPI(keys: keys, metrics: metrics)
    var http: HTTPListener.Options = HTTPListener.Options()
    (http.security, http.allowedHosts, http.respondsOnEventLoop) = (network.security, options.allowHost, true)
    let clients: String = options.clients ?? Self.loopbackAddress(portOf: address, plus: 100)
    var services: [any Service] = [node, HTTPListener(address: clients, options: http) { await api.respond(to: $0) }]

    let faulty: FaultInjectableNode? = links.map { FaultInjectableNode(id: id, keys: keys, links: $0, disk: disk) }
    if options.endWithInput {
      ParentInput.follow(awaitingInitialFaults: options.allowFaults) { try? faulty?.execute($0) }
    } else if let faulty, let faults: FaultAPI = try options.faultAPI(beside: address) {
      Logger(label: "raft.orders").notice("accepting fault commands at \(faults.address), with the token in \(faults.token.path)")
      services.append(faults.listener(for: [id]) { try faulty.execute($0) })
    }
    if let observers: String = options.observers, let recorder {
      var observation: ObservationPort.Options = ObservationPort.Options()
      observation.security = network.security
      services.append(try ObservationPort(address: observers, recorder: recorder, options: observation))
    }
    try await serve(services)
  }

  private var config: ServerConfig {
    var config: ServerConfig = ServerConfig(id: id, members: members)
    config.raft.enableFastPath = !options.classic
    config.forcesFastTrack = options.fast
    config.stateMachineVersion = KeyValueMachine.latestVersion
    if let logBytes: Int = options.logBytes {
      config.snapshotThresholdBytes = logBytes
      config.trailingEntries = min(config.trailingEntries, logBytes >> 10)
    }
    return config
  }

  static func loopbackAddress(portOf address: String, plus offset: Int) -> String {
    "127.0.0.1:\((address.split(separator: ":").last.flatMap { UInt16($0) }.map(Int.init) ?? 0) + offset)"
  }
}
