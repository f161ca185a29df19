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

  func address(of node: NodeID, _ distance: Int) -> String { "127.0.0.1:\(port + distance + Int(node))" }

  func directory(of node: NodeID) -> String { "\(directory)/\(node)" }

  /// Checks every port before any node starts. Otherwise the other nodes would found the cluster with these addresses, and a retry with
  /// another `--port` would find their directories taken.
  func checkPorts(allowingFaults: Bool) async throws {
    let addresses: [String] = nodes.flatMap { node in [0, 100, 200].map { address(of: node, $0) } }
    for address in addresses + (allowingFaults ? ["127.0.0.1:\(port + 300)"] : []) {
      do { try await NetworkAddress(address).checkListening(security: nil) } catch {
        throw NodeError("\(error); choose another --port", status: NodeError(error).status)
      }
    }
  }

  /// Throws if starting these nodes would split the stored cluster, leave it without a majority, or change its track. A node whose own directory is unusable
  /// reports that itself, and the others run without it.
  func examineDirectories(isClassic: Bool) throws {
    if SystemFile.isDirectory("\(directory)/log") == false {
      throw NodeError("\(directory) is the directory of a single node; start that node with --id", status: .badOption)
    }
    var stored: [(lastIndex: LogIndex, cluster: StoredCluster)] = []
    var (empty, damage): ([NodeID], NodeError?) = ([], nil)
    for node in nodes {
      do {
        let log: WriteAheadLog? = try DataDirectory(path: directory(of: node), node: node).examine()
        defer { log?.close() }
        if let log, let cluster: StoredCluster = try StoredCluster(log) {
          stored.append((log.lastIndex(), cluster))
        } else {
          empty.append(node)
        }
      } catch {
        let error: NodeError = NodeError(error, otherwise: .badData)
        if error.status != .badData { throw error }
        damage = damage ?? error
      }
    }
    let couldFoundCluster: Bool = empty.count > nodes.count / 2
    if couldFoundCluster, let damage { throw damage }
    guard let newest: StoredCluster = stored.max(by: { $0.lastIndex < $1.lastIndex })?.cluster else { return }
    if newest.usesFastTrack == isClassic { throw NodeError.otherTrack(in: directory, wasClassic: !isClassic) }
    try requireSameSize(as: newest, knownNodes: Set(stored.flatMap(\.cluster.knownNodes)))
    let lost: [NodeID] = empty.filter { node in stored.contains { $0.cluster.contactedNodes.contains(node) } }
    if couldFoundCluster && !lost.isEmpty {
      throw NodeError(
        "\(directory): the data of nodes \(lost) is missing; put it back, or restore a new cluster from a survivor with --backup",
        status: .badData)
    }
  }

  private func requireSameSize(as stored: StoredCluster, knownNodes: Set<NodeID>) throws {
    if stored.wasFounded(by: Dictionary(uniqueKeysWithValues: nodes.map { ($0, address(of: $0, 0)) })) { return }
    let found: String = "\(directory) holds a cluster with the voters \(stored.voters.sorted())"
    if let new: NodeID = nodes.first(where: { !knownNodes.contains($0) }) {
      throw NodeError(
        "\(found), and --nodes \(nodes.count) cannot add members. Use another --data for a new cluster. To add node \(new), start the "
          + "cluster as before, then run: fastraft serve --id \(new) --join \(address(of: new, 0)) --data \(directory(of: new)), and: "
          + "curl -X PUT --data \(address(of: new, 0)) \(address(of: 1, 100))/members/\(new)", status: .badOption)
    }
    if nodes.count(where: stored.voters.contains) <= stored.voters.count / 2 {
      throw NodeError(
        "\(found), and --nodes \(nodes.count) would not start a majority of them. Use another --data for a new cluster. To remove a "
          + "member, start the cluster as before, then run: curl -X DELETE \(address(of: 1, 100))/members/ID", status: .badOption)
    }
  }
}
