import ArgumentParser
import Foundation
import Raft
import RaftServer
import RaftStorage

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

      Exit status 65 means that the node's data is damaged or lost. Restarting the node will not help.
      """)

  @Option(help: "Start this many nodes on this machine, each as a process, and keep them running.") var nodes: Int?
  @Option(help: "Start one node with this id.", transform: node) var id: NodeID?
  @Option(help: "The initial members, as 1=HOST:PORT,2=HOST:PORT. Give every node the same list.") var members: String?
  @Option(help: "Join a running cluster: listen at HOST:PORT and wait to be added.") var join: String?
  @Option(help: "Serve HTTP clients at HOST:PORT. (default: 127.0.0.1, at the node's port plus 100)") var clients: String?
  @Option(help: "Let fastraft attach observe this node at HOST:PORT. (default: off)") var observers: String?
  @Option(help: "The data directory.") var data: String = "fastraft-data"
  @Option(help: "With --nodes: the base port. Node N uses base+N for peers, base+100+N for clients and base+200+N for observers.")
  var port: Int = 7000
  @Option(help: "This node's certificate, as a PEM file. With --key and --authority, it turns on TLS.") var certificate: String?
  @Option(help: "The certificate's private key, as a PEM file.") var key: String?
  @Option(help: "The certificate authority that signs all node and client certificates, as a PEM file.") var authority: String?
  @Option(help: "Without TLS: also accept this name in the Host header, for example behind a proxy. Repeatable.")
  var allowHost: [String] = []
  @Flag(help: "Use classic Raft without the fast track. This is fixed for the life of the cluster.") var classic: Bool = false
  @Flag(help: "Always try the fast track, for demonstrations. By default a node measures both tracks and uses the faster one.")
  var fast: Bool = false
  @Option(help: "Choose what to record for replay with fastraft open: all data, hashes in place of keys and values, or nothing.")
  var record: RecordingMode = .all
  @Option(help: "Connect to a running node's observer port at HOST:PORT, and write its recording to standard output.") var observe: String?
  @Option(help: "The log size, in bytes, that triggers a snapshot. (default: 64 MiB)") var logBytes: Int?
  @Option(help: "Refuse writes that would make the stored keys and values exceed this many bytes.") var quotaBytes: Int = 1_000_000_000
  @Option(help: "With --id: write a backup of the stopped node's directory to this new file, and exit.") var backup: String?
  @Option(help: "With --id and --members: restore this backup into an empty directory to seed a new cluster, and exit.") var restore:
    String?
  @Flag(help: "Accept fault injection commands on loopback, at the node's port plus 300. They require the token in --token-file.")
  var allowFaults: Bool = false
  @Option(help: "The file with the secret token for fault commands. It is created if missing. (default: token in the data directory)")
  var tokenFile: String?
  @Flag(help: .hidden) var endWithInput: Bool = false

  func validate() throws {
    if [nodes != nil, id != nil, observe != nil].count(where: \.self) != 1 {
      throw ValidationError("expected --nodes N for a cluster on this machine, --id N for one node, or --observe HOST:PORT")
    }
    if let nodes, !(1...9).contains(nodes) { throw ValidationError("expected --nodes from 1 to 9, found \(nodes)") }
    if backup != nil && (id == nil || restore != nil) {
      throw ValidationError("--backup requires --id and cannot be combined with --restore")
    }
    if restore != nil && (id == nil || members == nil) { throw ValidationError("--restore requires --id and --members") }
    if id != nil && backup == nil && (members == nil) == (join == nil) {
      throw ValidationError("--id requires either --members (for a new cluster) or --join (for a running one)")
    }
    if !(1...65_000).contains(port) { throw ValidationError("expected --port from 1 to 65000, found \(port)") }
    if nodes != nil && observers != nil {
      throw ValidationError("--observers applies only to a single node; --nodes always opens observer ports")
    }
    if Set([certificate, key, authority].map { $0 == nil }).count > 1 {
      throw ValidationError("expected --certificate, --key and --authority together, or none of them")
    }
    if tokenFile != nil && !allowFaults { throw ValidationError("--token-file requires --allow-faults") }
    if let logBytes, logBytes < 1024 { throw ValidationError("expected --log-bytes of at least 1024, found \(logBytes)") }
    if fast && classic { throw ValidationError("expected --fast or --classic, not both") }
    if quotaBytes < 1 { throw ValidationError("expected a positive --quota-bytes, found \(quotaBytes)") }
    _ = try memberList()
  }

  @Sendable private static func node(_ text: String) throws -> NodeID {
    guard let node: NodeID = NodeID(text), node > 0 else { throw ValidationError("expected a positive number") }
    return node
  }

  private func memberList() throws -> [NodeID: String] {
    var list: [NodeID: String] = [:]
    for part in members?.utf8.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false) ?? [] {
      let words: [String] = part.split(separator: UInt8(ascii: "="), maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
      guard words.count == 2, let id: NodeID = NodeID(words[0]), id > 0, list.updateValue(words[1], forKey: id) == nil else {
        throw ValidationError("expected --members as 1=HOST:PORT,2=HOST:PORT, each id once; found \(quotedText(Array(part)))")
      }
    }
    if let id, members != nil, list[id] == nil { throw ValidationError("expected this node's id \(id) in --members") }
    return list
  }

  func run() async throws {
    if endWithInput && id == nil { ParentInput.follow() }
    if let observe { return try await ObserverRelay(address: observe, security: security()).run() }
    if let id, let backup { return try OfflineBackup(id: id, directory: data).write(to: backup) }
    if let id, let restore { return try OfflineBackup(id: id, directory: data).restore(from: restore, members: memberList()) }
    do { try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true) } catch {
      throw NodeError("\(data): cannot be created; expected a directory for --data")
    }
    if let nodes {
      var options: [String] = ["--record", record.rawValue, "--quota-bytes", "\(quotaBytes)"] + allowHost.map { "--allow-host=\($0)" }
      if classic { options.append("--classic") }
      if fast { options.append("--fast") }
      if let logBytes { options += ["--log-bytes", "\(logBytes)"] }
      let faults: FaultAPI? = try faultAPI(beside: ":\(port)")
      return try await Supervisor(nodeCount: nodes, port: port, directory: data, options: options, faults: faults).run()
    }
    guard let id else { return }
    do { try await NodeTask(options: self, id: id, members: memberList()).run() } catch {
      if case LogFileError.damaged = error {} else if !(error is DataLossError) { throw error }
      FileHandle.standardError.write(Data("Error: \(error)\n".utf8))
      throw ExitCode(NodeError.dataLossStatus)
    }
  }

  func faultAPI(beside address: String) throws -> FaultAPI? {
    guard allowFaults else { return nil }
    return FaultAPI(address: NodeTask.loopbackAddress(portOf: address, plus: 300), token: try AuthToken(path: tokenFile ?? "\(data)/token"))
  }

  func security() throws -> (any ConnectionSecurity)? {
    guard let certificate, let key, let authority else { return nil }
    #if TLS
      return try TLSFiles(certificate: certificate, key: key, authority: authority)
    #else
      throw NodeError(
        "cannot use \(certificate), \(key) and \(authority): this program was built without TLS; rebuild it with the default traits")
    #endif
  }
}
