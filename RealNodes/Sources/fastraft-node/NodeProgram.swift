import ArgumentParser
import Foundation
import Raft
import RaftServer
import RaftTLS

/// Where `fastraft-node` starts.
@main struct NodeProgram: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fastraft-node",
    abstract: "Runs a replicated key-value store: one node of it, or a whole cluster on this machine.",
    discussion: """
      A cluster to play with: fastraft-node --nodes 3
      One node of three, on a machine of its own: fastraft-node --id 1 --members 1=10.0.0.1:7000,2=10.0.0.2:7000,3=10.0.0.3:7000 --data /var/lib/fastraft
      """)

  @Option(help: "Start this many nodes on this machine, each a process, and keep them running.") var nodes: Int?
  @Option(help: "Start one node, with this number.", transform: node) var id: NodeID?
  @Option(help: "The first members of a new cluster, the same list for each: 1=HOST:PORT,2=HOST:PORT.") var members: String?
  @Option(help: "Join a cluster that runs: listen at HOST:PORT, and wait to be added.") var join: String?
  @Option(help: "Where clients ask, as HOST:PORT. (default: 127.0.0.1, at the node's port plus 100)") var clients: String?
  @Option(help: "Let fastraft attach HOST:PORT observe this node. (default: nobody may)") var observers: String?
  @Option(help: "The directory for the data.") var data = "fastraft-data"
  @Option(help: "With --nodes: the nodes' ports are behind this one, those for clients 100 further on, and those for observers 200.")
  var port = 7000
  @Option(help: "This node's certificate, a file in PEM. With it and the two below, connections are protected.") var certificate: String?
  @Option(help: "The key of the certificate, a file in PEM.") var key: String?
  @Option(help: "The certificate of the authority that has signed those of all nodes and clients, a file in PEM.") var authority: String?
  @Flag(help: "Classic Raft, without the fast track: for the life of the cluster.") var classic = false
  @Option(help: "What recordings keep for fastraft open: all, hashes instead of keys and values, or nothing at all.")
  var record = Recorded.all
  @Option(help: "Write what the node at this port for observers records, for fastraft open, until you end it.") var observe: String?
  @Option(help: "From how many bytes on a snapshot shortens the log. (default: 64 MB)") var logBytes: Int?
  @Flag(help: "Take orders for faults from whoever is on this machine and has the token, at the port plus 300.") var allowFaults = false
  @Option(help: "The file with the token for orders. It is made if it is missing. (default: token, in the directory for the data)")
  var tokenFile: String?
  @Flag(help: .hidden) var endWithInput = false

  func validate() throws {
    if [nodes != nil, id != nil, observe != nil].count(where: \.self) != 1 {
      throw ValidationError("expected --nodes N for a cluster on this machine, --id N for one node, or --observe HOST:PORT")
    }
    if let nodes, !(1...9).contains(nodes) { throw ValidationError("expected --nodes from 1 to 9, found \(nodes)") }
    if id != nil && (members == nil) == (join == nil) {
      throw ValidationError("with --id, expected --members for a new cluster, or --join")
    }
    if !(1...65_000).contains(port) { throw ValidationError("expected --port from 1 to 65000, found \(port)") }
    if nodes != nil && observers != nil {
      throw ValidationError("--observers is for one node; those of --nodes can be observed in any case")
    }
    if Set([certificate, key, authority].map { $0 == nil }).count > 1 {
      throw ValidationError("expected --certificate, --key and --authority together, or none of them")
    }
    if tokenFile != nil && !allowFaults { throw ValidationError("--token-file is for orders; expected --allow-faults too") }
    if let logBytes, logBytes < 1024 { throw ValidationError("expected --log-bytes from 1024 on, found \(logBytes)") }
    _ = try memberList()
  }

  @Sendable private static func node(_ text: String) throws -> NodeID {
    guard let node = NodeID(text), node > 0 else { throw ValidationError("expected a number from 1 on") }
    return node
  }

  /// The members by their numbers.
  private func memberList() throws -> [NodeID: String] {
    var list: [NodeID: String] = [:]
    for part in (members ?? "").split(separator: ",", omittingEmptySubsequences: false) where members != nil {
      let words = part.split(separator: "=", maxSplits: 1)
      guard words.count == 2, let id = NodeID(words[0]), id > 0, list.updateValue(String(words[1]), forKey: id) == nil else {
        throw ValidationError("expected --members as 1=HOST:PORT,2=HOST:PORT, each number once; found \"\(part)\"")
      }
    }
    if let id, members != nil, list[id] == nil { throw ValidationError("expected node \(id) among --members, since it is this one") }
    return list
  }

  func run() async throws {
    if endWithInput && id == nil { ParentInput.follow() }
    if let observe { return try await ObserverRelay(address: observe, security: security()).run() }
    do { try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true) } catch {
      throw Refusal("\(data): cannot be made; expected a directory for --data")
    }
    if let nodes {
      let options = ["--record", record.rawValue] + (classic ? ["--classic"] : []) + (logBytes.map { ["--log-bytes", "\($0)"] } ?? [])
      return try await Supervisor(nodeCount: nodes, port: port, directory: data, options: options, door: door(beside: ":\(port)")).run()
    }
    guard let id else { return }
    let members = try memberList()
    let address = join ?? members[id] ?? ""
    let task = NodeTask(
      id: id, members: members, address: address, clients: clients, directory: data, isClassic: classic, recorded: record,
      observers: observers, security: try security(), allowsFaults: allowFaults, door: endWithInput ? nil : try door(beside: address),
      isSupervised: endWithInput, logByteCountMax: logBytes)
    try await task.run()
  }

  private func door(beside address: String) throws -> OrderDoor? {
    allowFaults
      ? OrderDoor(address: NodeTask.address(beside: address, by: 300), token: try OrderSecret(path: tokenFile ?? "\(data)/token")) : nil
  }

  private func security() throws -> TLSFiles? {
    guard let certificate, let key, let authority else { return nil }
    return try TLSFiles(certificate: certificate, key: key, authority: authority)
  }
}
