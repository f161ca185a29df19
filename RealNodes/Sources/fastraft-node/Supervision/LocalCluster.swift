import Platform
import Raft
import RaftServer
import RaftStorage

/// The addresses and directories of the nodes that `--nodes` runs.
struct LocalCluster {
  let nodes: [NodeID]
  let port: Int
  let directory: String

  init(nodeCount: Int, port: Int, directory: String) {
    (nodes, self.port, self.directory) = (Array(1...NodeID(nodeCount)), port, directory)
  }

  var members: [NodeID: String] { Dictionary(uniqueKeysWithValues: nodes.map { ($0, address(of: $0, 0)) }) }

  /// Whether the folder shows no sign of any node.
  var isNew: Bool {
    let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    return !names.contains { $0 == "log" || NodeID($0) != nil }
  }

  func address(of node: NodeID, _ distance: Int) -> String { "127.0.0.1:\(port + distance + Int(node))" }

  func directory(of node: NodeID) -> String { "\(directory)/\(node)" }

  /// Checks every port before any directory is prepared. Otherwise a retry with another `--port` would be a move.
  func checkPorts(allowingFaults: Bool) async throws {
    let addresses: [String] = nodes.flatMap { node in [0, 100, 200].map { address(of: node, $0) } }
    for address in addresses + (allowingFaults ? ["127.0.0.1:\(port + 300)"] : []) {
      do { try await NetworkAddress(address).checkListening(security: nil) } catch {
        throw NodeError("\(error); choose another --port", status: NodeError(error).status)
      }
    }
  }

  /// Throws if these nodes do not fit the stored cluster, or most of them cannot start. Otherwise a node whose own directory is unusable
  /// reports that itself, and the others run without it.
  func examineDirectories(isClassic: Bool) throws {
    if SystemFile.isDirectory("\(directory)/log") == false {
      throw NodeError("\(directory) is the directory of a single node; start that node with --id", status: .badOption)
    }
    var stored: [(lastIndex: LogIndex, cluster: StoredCluster)] = []
    var problems: [NodeError] = []
    for node in nodes {
      do {
        let data: DataDirectory = DataDirectory(path: directory(of: node), node: node)
        guard let log: WriteAheadLog = try data.examine() else { throw data.emptiness }
        defer { log.close() }
        if let cluster: StoredCluster = try StoredCluster(log) { stored.append((log.lastIndex(), cluster)) }
      } catch {
        let error: NodeError = NodeError(error, otherwise: .badData)
        if error.status != .badData { throw error }
        problems.append(error)
      }
    }
    if let newest: StoredCluster = stored.max(by: { $0.lastIndex < $1.lastIndex })?.cluster {
      if newest.usesFastTrack == isClassic { throw NodeError.otherTrack(in: directory, wasClassic: !isClassic) }
      try requireSameSize(as: newest, knownNodes: Set(stored.flatMap(\.cluster.knownNodes)))
    }
    if problems.count > nodes.count / 2 { throw problems[0] }
  }

  private func requireSameSize(as stored: StoredCluster, knownNodes: Set<NodeID>) throws {
    if stored.wasFounded(by: members) { return }
    let found: String = "\(directory) holds a cluster with the voters \(stored.voters.sorted())"
    if let new: NodeID = nodes.first(where: { !knownNodes.contains($0) }) {
      throw NodeError(
        "\(found), and --nodes \(nodes.count) cannot add members. Use another --data for a new cluster. To add node \(new), start the "
          + "cluster as before, then run: fastraft serve --id \(new) --join \(address(of: new, 0)) --data \(directory(of: new)), first "
          + "with --init and then without, and: "
          + "curl -X PUT --data \(address(of: new, 0)) \(address(of: 1, 100))/members/\(new)", status: .badOption)
    }
    if nodes.count(where: stored.voters.contains) <= stored.voters.count / 2 {
      throw NodeError(
        "\(found), and --nodes \(nodes.count) would not start a majority of them. Use another --data for a new cluster. To remove a "
          + "member, start the cluster as before, then run: curl -X DELETE \(address(of: 1, 100))/members/ID", status: .badOption)
    }
  }
}
