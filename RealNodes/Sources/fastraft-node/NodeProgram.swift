import ArgumentParser
import Platform
import Raft
import RaftServer

#if TLS
  import RaftTLS
#endif

@main struct NodeProgram: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "fastraft-node",
    abstract: "Run a replicated key-value store: one node, or a whole cluster on this machine.",
    discussion: """
      A local cluster: fastraft-node --nodes 3
      One node of three: fastraft-node --id 1 --members 1=10.0.0.1:7000,2=10.0.0.2:7000,3=10.0.0.3:7000 --data /var/lib/fastraft
      Before that node's first start, run the same command once with --init.

      Exit status 64 means that an option is wrong, and 65 that the node's data is damaged or lost. Restarting the node helps with neither.
      """,
    version: "fastraft-node \(programVersion)")

  /// The values of `--election-timeout`. The lowest is the default.
  private static let electionTimeouts: ClosedRange<Int> = 500...60_000

  @Option(help: "Start this many nodes on this machine, each as a process, and keep them running.") var nodes: Int?
  @Option(help: "Start one node with this id.", transform: node) var id: NodeID?
  @Option(help: "The initial members, as 1=HOST:PORT,2=HOST:PORT. Give every node the same list, and start them all.") var members: String?
  @Option(help: "Join a running cluster: listen at HOST:PORT and wait to be added.") var join: String?
  @Option(help: "Serve HTTP clients at HOST:PORT. (default: 127.0.0.1, at the node's port plus 100)") var clients: String?
  @Option(help: "Let fastraft attach observe this node at HOST:PORT. (default: off)") var observers: String?
  @Option(name: .customLong("data"), help: ArgumentHelp("The data directory. (default with --nodes: fastraft-data)", valueName: "data"))
  var givenData: String?
  @Flag(name: .customLong("init"), help: "With --id: prepare an empty directory for a node that has never run, and exit.")
  var initializes: Bool = false
  @Flag(help: "Start at a new address, because the node has moved. Give this once, and never to a copy.") var moved: Bool = false
  @Option(
    help: "With --nodes: the base port. Node N uses base+N for peers, base+100+N for clients and base+200+N for observers. (default: 7000)")
  var port: Int?
  @Option(help: "This node's certificate, as a PEM file. With --key and --authority, it turns on TLS.") var certificate: String?
  @Option(help: "The certificate's private key, as a PEM file.") var key: String?
  @Option(help: "The certificate authority that signs all node and client certificates, as a PEM file.") var authority: String?
  @Option(help: "Without TLS: also accept this name in the Host header, for example behind a proxy. Repeatable.")
  var allowHost: [String] = []
  @Flag(help: "Use classic Raft without the fast track. This is fixed for the life of the cluster.") var classic: Bool = false
  @Flag(help: "Always try the fast track and direct commits, for demonstrations. By default a node measures whether they pay.")
  var fast: Bool = false
  @Option(
    help: ArgumentHelp(
      "Campaign after one to two times this long without a leader. The timeout grows while elections keep failing.",
      valueName: "milliseconds"))
  var electionTimeout: Int = Self.electionTimeouts.lowerBound
  @Option(help: "Choose what to record for replay with fastraft open: all data, hashes in place of keys and values, or nothing.")
  var record: RecordingMode = .all
  @Option(help: "Connect to a running node's observer port at HOST:PORT, and write its recording to standard output.") var observe: String?
  @Option(help: "The log size, in bytes, that triggers a snapshot. (default: 64 MiB)") var logBytes: Int?
  @Option(help: "Refuse writes that would make the stored keys and values exceed this many bytes.") var quotaBytes: Int = 1_000_000_000
  @Option(help: "With --id: write a backup of a stopped node's directory, or of one that was set aside, to this new file, and exit.")
  var backup: String?
  @Flag(help: "With --backup: include self-approved entries, which may have been acknowledged but may also overwrite newer values.")
  var withSelfApproved: Bool = false
  @Flag(help: "With --backup: leave out self-approved entries. If there are any, you must pass this or --with-self-approved.")
  var withoutSelfApproved: Bool = false
  @Option(help: "Print the keys and values in this backup, as GET /keys does, and exit.") var printBackup: String?
  @Option(help: "With --id and --members: restore this backup into an empty directory to seed a new cluster, and exit.") var restore:
    String?
  @Flag(help: "Accept fault injection commands on loopback, at the node's port plus 300. They require the token in --token-file.")
  var allowFaults: Bool = false
  @Option(help: "The file with the secret token for fault commands. It is created if missing. (default: token in the data directory)")
  var tokenFile: String?
  @Flag(help: .hidden) var endWithInput: Bool = false

  var data: String { givenData ?? "fastraft-data" }

  func validate() throws {
    if [nodes != nil, id != nil, observe != nil, printBackup != nil].count(where: \.self) != 1 {
      throw ValidationError(
        "expected --nodes N for a cluster on this machine, --id N for one node, --observe HOST:PORT, or --print-backup FILE")
    }
    if let nodes, !(1...9).contains(nodes) { throw ValidationError("expected --nodes from 1 to 9, found \(nodes)") }
    if backup != nil && (id == nil || restore != nil) {
      throw ValidationError("--backup requires --id and cannot be combined with --restore")
    }
    try validateDirectoryOptions()
    if withSelfApproved && withoutSelfApproved {
      throw ValidationError("expected --with-self-approved or --without-self-approved, not both")
    }
    if withSelfApproved && backup == nil { throw ValidationError("--with-self-approved requires --backup") }
    if withoutSelfApproved && backup == nil { throw ValidationError("--without-self-approved requires --backup") }
    if restore != nil && (id == nil || members == nil) { throw ValidationError("--restore requires --id and --members") }
    if id != nil && backup == nil && (members == nil) == (join == nil) {
      throw ValidationError("--id requires either --members (for a new cluster) or --join (for a running one)")
    }
    if let port, !(1...65_000).contains(port) { throw ValidationError("expected --port from 1 to 65000, found \(port)") }
    if nodes != nil && observers != nil {
      throw ValidationError("--observers applies only to a single node; --nodes always opens observer ports")
    }
    let singleNodeOptions: KeyValuePairs<String, String?> = [
      "certificate": certificate, "key": key, "authority": authority, "members": members, "join": join, "clients": clients,
    ]
    if nodes != nil, let name: String = singleNodeOptions.first(where: { $0.value != nil })?.key {
      throw ValidationError("--\(name) applies only to a single node, started with --id; --nodes runs a cluster on loopback, without TLS")
    }
    if Set([certificate, key, authority].map { $0 == nil }).count > 1 {
      throw ValidationError("expected --certificate, --key and --authority together, or none of them")
    }
    if tokenFile != nil && !allowFaults { throw ValidationError("--token-file requires --allow-faults") }
    if let logBytes, logBytes < 1024 { throw ValidationError("expected --log-bytes of at least 1024, found \(logBytes)") }
    if fast && classic { throw ValidationError("expected --fast or --classic, not both") }
    guard Self.electionTimeouts.contains(electionTimeout) else {
      let range: String = "\(Self.electionTimeouts.lowerBound) to \(Self.electionTimeouts.upperBound)"
      throw ValidationError("expected --election-timeout from \(range) milliseconds, found \(electionTimeout)")
    }
    if quotaBytes < 1 { throw ValidationError("expected a positive --quota-bytes, found \(quotaBytes)") }
    let peers: [String] = try memberList().values.sorted() + [join].compactMap(\.self)
    for text in peers + [clients, observers].compactMap(\.self) {
      let address: NetworkAddress
      do { address = try NetworkAddress(text) } catch { throw ValidationError("\(error)") }
      if address.port == 0 && peers.contains(text) { throw ValidationError("expected a port from 1 to 65535 in \(text)") }
      if peers.count(where: { $0 == text }) > 1 { throw ValidationError("--members lists the address \(text) twice") }
    }
  }

  private func validateDirectoryOptions() throws {
    if data.isEmpty { throw ValidationError("expected a directory for --data") }
    if id != nil && givenData == nil {
      throw ValidationError("--id requires --data; earlier releases used fastraft-data in the working directory")
    }
    if initializes && id == nil { throw ValidationError("--init requires --id; --nodes prepares a new folder by itself") }
    if initializes && backup != nil { throw ValidationError("expected --init or --backup, not both") }
    let startsNode: Bool = !initializes && backup == nil && restore == nil && observe == nil && printBackup == nil
    if moved && !startsNode { throw ValidationError("--moved applies only to the start of an existing node") }
  }

  @Sendable private static func node(_ text: String) throws -> NodeID {
    guard let node: NodeID = NodeID(text), node > 0, !node.isLocalThread else { throw ValidationError("expected a positive number") }
    return node
  }

  private func memberList() throws -> [NodeID: String] {
    var list: [NodeID: String] = [:]
    for part in members?.utf8.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false) ?? [] {
      let words: [String] = part.split(separator: UInt8(ascii: "="), maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
      guard words.count == 2, let id: NodeID = NodeID(words[0]), id > 0, !id.isLocalThread, list.updateValue(words[1], forKey: id) == nil
      else {
        throw ValidationError(
          "expected --members as 1=HOST:PORT,2=HOST:PORT, each id once; found \(String(reflecting: String(decoding: part, as: UTF8.self)))")
      }
    }
    if let id, members != nil, list[id] == nil { throw ValidationError("expected this node's id \(id) in --members") }
    return list
  }

  func run() async throws {
    BackgroundOutput.bootstrapLogging()
    do { try await runChosenTask() } catch {
      let error: NodeError = NodeError(error)
      BackgroundOutput.standardError.write("Error: \(error)\n")
      throw ExitCode(error.status.rawValue)
    }
  }

  private func runChosenTask() async throws {
    if endWithInput && id == nil { ParentInput.follow() }
    if let observe { return try await ObserverRelay(address: observe, security: security()).run() }
    if let printBackup { return try OfflineBackup.printKeys(in: printBackup) }
    if let nodes { return try await runCluster(LocalCluster(nodeCount: nodes, port: port ?? 7000, directory: data)) }
    guard let id else { return }
    let directory: DataDirectory = DataDirectory(path: data, node: id)
    if let backup {
      let choice: Bool? = withSelfApproved || withoutSelfApproved ? withSelfApproved : nil
      return try OfflineBackup(directory: directory).write(to: backup, includingSelfApproved: choice)
    }
    if let restore { return try OfflineBackup(directory: directory).restore(from: restore, members: memberList()) }
    let task: NodeTask = try NodeTask(options: self, directory: directory, members: memberList())
    if initializes {
      try task.initialize()
      return print("initialized \(data) for node \(id); start the node without --init")
    }
    try await task.run()
  }

  private func runCluster(_ cluster: LocalCluster) async throws {
    let isNew: Bool = cluster.isNew
    if !isNew { try cluster.examineDirectories(isClassic: classic) }
    try await cluster.checkPorts(allowingFaults: allowFaults)
    try DataDirectory.create(data)
    for node in cluster.nodes where isNew {
      try NodeTask(options: self, directory: DataDirectory(path: cluster.directory(of: node), node: node), members: cluster.members)
        .initialize()
    }
    var options: [String] = ["--record", record.rawValue, "--quota-bytes", "\(quotaBytes)"] + allowHost.map { "--allow-host=\($0)" }
    options += ["--election-timeout", "\(electionTimeout)"]
    if classic { options.append("--classic") }
    if fast { options.append("--fast") }
    if let logBytes { options += ["--log-bytes", "\(logBytes)"] }
    let faults: FaultAPI? = try faultAPI(beside: ":\(cluster.port)")
    try await Supervisor(cluster: cluster, options: options, isNew: isNew, hasMoved: moved, faults: faults).run()
  }

  func faultAPI(beside address: String) throws -> FaultAPI? {
    guard allowFaults else { return nil }
    return FaultAPI(address: NodeTask.loopbackAddress(portOf: address, plus: 300), token: try AuthToken(path: tokenFile ?? "\(data)/token"))
  }

  func security() throws -> (any ConnectionSecurity)? {
    guard let certificate, let key, let authority else { return nil }
    #if TLS
      do { return try TLSFiles(certificate: certificate, key: key, authority: authority) } catch {
        throw NodeError(error, otherwise: .badOption)
      }
    #else
      throw NodeError(
        "cannot use \(certificate), \(key) and \(authority): this program was built without TLS; rebuild it with the default traits",
        status: .badOption)
    #endif
  }

  /// Why other nodes cannot connect to `node` if it has this certificate, or nil if they can.
  func objection(to security: (any ConnectionSecurity)?, of node: NodeID) -> NodeError? {
    #if TLS
      do { try (security as? TLSFiles)?.check(forNode: node) } catch {
        return NodeError("\(error)", status: error.isTemporary ? .temporary : .badOption)
      }
    #endif
    return nil
  }
}
