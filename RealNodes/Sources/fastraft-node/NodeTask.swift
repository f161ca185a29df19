import CoreMetrics
import Logging
import Platform
import Raft
import RaftRecording
import RaftServer
import RaftStorage
import ServiceLifecycle

#if TLS
  import RaftTLS
#endif

/// Runs one node of the store.
struct NodeTask {
  let options: NodeProgram
  let directory: DataDirectory
  /// The founding members. Empty for a node that joins.
  let members: [NodeID: String]

  private var id: NodeID { directory.node }
  private var address: String { options.join ?? members[id] ?? "" }
  private var clients: String { options.clients ?? Self.loopbackAddress(portOf: address, plus: 100) }
  private var hasFaultPort: Bool { options.allowFaults && !options.endWithInput }

  /// Prepares the directory of a new node.
  func initialize() throws {
    var log: WriteAheadLog = try directory.examine() ?? WriteAheadLog(directory: directory.path, node: id)
    defer { log.close() }
    do { try log.initialize(for: config, at: address) } catch let error as StartupError {
      throw NodeError("\(directory.path): \(error); start the node without --init", status: .badOption)
    }
  }

  /// Checks the options, the directory and the ports first, so that a start that is refused changes nothing.
  func run() async throws {
    let metrics: PrometheusMetrics = PrometheusMetrics()
    MetricsSystem.bootstrap(metrics)
    var network: TCPTransport.Options = TCPTransport.Options()
    network.security = try options.security()
    let transport: TCPTransport = try TCPTransport(node: id, address: address, options: network)
    let examined: WriteAheadLog? = try directory.examine()
    try checkCertificate(network.security, log: examined)
    try await checkPorts(security: network.security)
    guard let log: WriteAheadLog = consume examined else { throw directory.emptiness }
    Logger(label: "raft").info("fastraft-node \(programVersion) is starting node \(id) at \(address)")
    warnAboutUnusedOptions()
    let faults: FaultAPI? = hasFaultPort ? try options.faultAPI(beside: address) : nil
    let links: FaultyTransport? = options.allowFaults ? FaultyTransport(transport) : nil
    let disk: DiskFaults = DiskFaults()
    let recorder: FlightRecorder? = try options.record.recorder(in: directory) ?? options.observers.map { _ in FlightRecorder() }
    // Keep no copy of the log here, because it would keep the entries in memory after they are compacted.
    let node: StoreNode = try makeNode(transport: links ?? transport, storage: FaultyStorage(consume log, faults: disk), recorder: recorder)
    let keys: KeysAPI = KeysAPI(node: node, quota: Quota(byteCountMax: options.quotaBytes))
    let api: ClientAPI = ClientAPI(keys: keys, metrics: metrics)
    var http: HTTPListener.Options = HTTPListener.Options()
    (http.security, http.allowedHosts, http.respondsOnEventLoop) = (network.security, options.allowHost, true)
    http.observerPaths = ["/metrics", "/health"]
    http.rejectionHeaders = ["raft-outcome": "not-applied"]
    var services: [any Service] = [node, HTTPListener(address: clients, options: http) { await api.respond(to: $0) }]

    let faulty: FaultInjectableNode? = links.map { FaultInjectableNode(id: id, keys: keys, links: $0, disk: disk) }
    if options.endWithInput {
      ParentInput.follow(awaitingInitialFaults: options.allowFaults) { try? faulty?.execute($0) }
    } else if let faulty, let faults {
      Logger(label: "raft.orders").notice("accepting fault commands at \(faults.address), with the token in \(faults.token.path)")
      services.append(faults.listener(for: [id]) { try faulty.execute($0) })
    }
    if let observers: String = options.observers, let recorder {
      var observation: ObservationPort.Options = ObservationPort.Options()
      observation.security = network.security
      services.append(try ObservationPort(address: observers, recorder: recorder, options: observation))
    }
    #if TLS
      if let files: TLSFiles = network.security as? TLSFiles { services.append(CertificateWatch(node: id, expiry: files.expiry)) }
    #endif
    try await serve(services)
  }

  /// A sole voter may never have peers, and its certificate may still serve clients, so it only gets a warning.
  private func checkCertificate(_ security: (any ConnectionSecurity)?, log: WriteAheadLog?) throws {
    guard let objection: NodeError = options.objection(to: security, of: id) else { return }
    let stored: StoredCluster?
    do { stored = try log.flatMap { try StoredCluster($0) } } catch { throw NodeError(error, otherwise: .badData) }
    let voters: Set<NodeID> = stored?.voters ?? Set(members.keys)
    if voters != [id] { throw objection }
    Logger(label: "raft").warning("no other node will be able to connect: \(objection)")
  }

  private func checkPorts(security: (any ConnectionSecurity)?) async throws {
    let faults: String? = hasFaultPort ? Self.loopbackAddress(portOf: address, plus: 300) : nil
    let addresses: [NetworkAddress] = try [address, clients, options.observers, faults].compactMap(\.self).map { try NetworkAddress($0) }
    for (position, own) in addresses.enumerated() {
      func overlaps(_ other: NetworkAddress) -> Bool {
        own.port > 0 && other.port == own.port && (other.host == own.host || [own.host, other.host].contains("0.0.0.0"))
      }
      if addresses[..<position].contains(where: overlaps) {
        throw NodeError("\(own) is used twice; peers, --clients and --observers each need their own port", status: .badOption)
      }
      try await own.checkListening(security: security)
    }
  }

  private func makeNode(transport: any Transport, storage: consuming FaultyStorage<WriteAheadLog>, recorder: FlightRecorder?) throws
    -> StoreNode
  {
    do {
      return try StoreNode(config: config, transport: transport, storage: storage, stateMachine: KeyValueMachine(), recorder: recorder)
    } catch {
      // This succeeds only if the directory is empty, as it is if this start created it.
      rmdir(directory.recordingsPath)
      guard case RaftError.fastPathMismatch = error else { throw NodeError(error, otherwise: .badData) }
      throw NodeError.otherTrack(in: directory.path, wasClassic: !options.classic)
    }
  }

  private func warnAboutUnusedOptions() {
    let logger: Logger = Logger(label: "raft")
    if options.port != nil { logger.warning("--port applies only to --nodes; this node listens at \(address)") }
    if options.certificate != nil && !options.allowHost.isEmpty { logger.warning("--allow-host has no effect with TLS") }
  }

  private var config: ServerConfig {
    var config: ServerConfig = ServerConfig(id: id, members: members)
    config.raft.enableFastPath = !options.classic
    config.hasMoved = options.moved
    config.forcesFastTrack = options.fast
    // Keep the tick, so that heartbeats are frequent enough for a peer with a shorter timeout.
    config.raft.electionTicks = Int((Duration.milliseconds(options.electionTimeout) / config.tick).rounded(.up))
    config.requestTimeoutTicks = 10 * config.raft.electionTicks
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
