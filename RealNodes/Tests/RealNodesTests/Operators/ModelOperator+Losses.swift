import Foundation
import Raft
import RaftStorage

@testable import RaftServer

/// The actions that could found a second cluster, or lose a write, although the operator says nothing untrue.
extension ModelOperator {
  /// Lets nodes run that lack a founder's answer, checks that they elect nobody, and stops them.
  private func requireNoFounding(by founders: [ModelNode]) throws {
    try network.settle()
    if let leader = founders.first(where: \.isLeader) {
      throw ModelNetwork.Violation(kind: .twoHistories, detail: "node \(leader.id) has founded a cluster without the other founders")
    }
    for node in founders { node.isRunning = false }
  }

  private mutating func newMembers(count: Int) -> [(id: NodeID, address: String)] {
    (0..<count).map { _ in (NodeID(next()), newAddress()) }
  }

  /// Initializes new nodes with a list of the old members and themselves, instead of letting them join.
  mutating func growByMembers(_ cluster: Cluster) throws {
    let added = newMembers(count: Int.random(in: 1...cluster.all.count + 1, using: &random))
    var members = cluster.members.mapValues(\.listening)
    for (id, address) in added { members[id] = address }
    try requireNoFounding(by: added.map { network.start($0.id, at: $0.address, members: members) })
  }

  /// Restores one node, and either initializes the new machines in its list or forgets one of them. Then restores properly.
  mutating func restoreSome(of cluster: Cluster, from survivor: ModelNode) throws {
    for node in cluster.all { node.isRunning = false }
    let added = newMembers(count: 2)
    var members = [survivor.id: survivor.listening]
    for (id, address) in added { members[id] = address }
    var founders = [network.start(survivor.id, at: survivor.listening, members: members, directory: restored(survivor, members))]
    if Bool.random(using: &random) {
      founders += added.map { network.start($0.id, at: $0.address, members: members) }
    } else {
      founders.append(network.start(added[0].id, at: added[0].address, members: members, directory: restored(survivor, members)))
    }
    try requireNoFounding(by: founders)
    try restore(cluster, from: survivor)
  }

  private func restored(_ survivor: ModelNode, _ members: [NodeID: String]) -> ModelDirectory {
    .restored(from: survivor.directory, members: members)
  }

  /// Deletes a running node's directory, or renames it and puts another in its place. A real log decides whether the node goes on.
  mutating func displace(_ node: ModelNode, in cluster: Cluster, byRenaming: Bool) throws -> Bool {
    guard node.isRunning else { return false }
    if try acceptsWriteOnceDisplaced(byRenaming: byRenaming) {
      throw ModelNetwork.Violation(kind: .lostWrite, detail: "node \(node.id) acknowledges writes that a restart would not find")
    }
    node.isRunning = false
    // A renamed directory is put back, so that the node can restart.
    if !byRenaming { cluster.members[node.id] = nil }
    return true
  }

  private func acceptsWriteOnceDisplaced(byRenaming: Bool) throws -> Bool {
    let files = FileManager.default
    let folder = files.temporaryDirectory.appending(path: "displaced-\(UUID().uuidString)")
    let directory = folder.appending(path: "data")
    defer { try? files.removeItem(at: folder) }
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    if byRenaming {
      try files.moveItem(at: directory, to: folder.appending(path: "aside"))
      try files.copyItem(at: folder.appending(path: "aside"), to: directory)
    } else {
      try files.removeItem(at: directory)
    }
    return (try? log.write(StorageWrite(entries: [Entry(term: 1, index: 1)]), mustSync: false)) != nil
  }

  /// Whether the cluster is three running voters.
  private func isWholeTrio(_ cluster: Cluster) -> Bool {
    let isWhole = cluster.all.count == 3 && cluster.all.allSatisfy { $0.isRunning && $0.hearsLeader }
    let voters = cluster.leader.map { Set($0.directory.addresses.keys) }
    return isWhole && voters == Set(cluster.members.keys) && !cluster.hasTwoProcessesWithOneID
  }

  /// Takes an image of a directory, and then commits writes that the image lacks.
  private mutating func imageBeforeWrite(of node: ModelNode, in cluster: Cluster) throws -> ModelDirectory {
    let image = node.directory
    if Bool.random(using: &random) { restart(node, in: cluster) }
    try network.settle()
    try writeSome(in: cluster)
    cluster.members.removeValue(forKey: node.id)?.isRunning = false
    return image
  }

  /// Commits one write, or so many that the nodes compact the first.
  private mutating func writeSome(in cluster: Cluster) throws {
    guard let leader = cluster.leader else { throw ModelNetwork.Violation(kind: .stalled, detail: "two of three nodes have no leader") }
    for _ in 0..<(Bool.random(using: &random) ? 1 : 2 * ModelNetwork.trailingEntryCount) { try network.commit(.write(next()), at: leader) }
  }

  /// Lets the nodes that have missed a write go on, for up to three times the length of a compacted log.
  private mutating func writeSecondHistory(at leader: ModelNode?) throws {
    guard let leader else { return }
    for _ in 0..<Int.random(in: 0...3 * ModelNetwork.trailingEntryCount, using: &random) { try network.commit(.write(next()), at: leader) }
  }

  /// From now on, each member must keep the writes that it has beyond `image`.
  private func noteLastCopies(beyond image: ModelDirectory, in cluster: Cluster) {
    for holder in cluster.all {
      cluster.lastCopies += holder.directory.log.dropFirst(image.log.count).filter { $0 != .noOp }.map { ($0, holder.directory.storageID) }
    }
  }

  /// From now on, no logs may conflict. A leader notices a follower's surplus entry only when it writes at that index.
  private mutating func endFork(of cluster: Cluster) throws {
    try network.settle()
    if let leader = cluster.leader { try network.commit(.write(next()), at: leader) }
    try network.settle()
    network.forkedHistory = nil
  }

  /// While one node is down, the others commit some writes and lose power. One disk loses that last second, and the other forgets that
  /// it was acknowledged, so nobody ever admits a loss. The intact node returns last.
  mutating func loseLastSecond(of node: ModelNode, in cluster: Cluster) throws -> Bool {
    guard isWholeTrio(cluster) else { return false }
    let others = cluster.all.filter { $0 !== node }.shuffled(using: &random)
    let absent = others[0]
    let keeper = others[1]
    absent.isRunning = false
    // If the lost second includes an election, its term gets two leaders.
    if Bool.random(using: &random) { try network.settle() }
    let image = node.directory
    let memory = keeper.directory.identity
    try network.settle()
    try writeSome(in: cluster)
    keeper.isRunning = false
    keeper.directory.identity = memory
    node.directory = image
    for stopped in [node, absent] { restart(stopped, in: cluster) }
    try network.settle()
    try writeSecondHistory(at: cluster.leader)
    noteLastCopies(beyond: image, in: cluster)

    network.forkedHistory = image.history
    if Bool.random(using: &random) { cluster.leader?.isRunning = false }
    restart(keeper, in: cluster)
    try network.settle()
    try check(cluster)
    for stopped in cluster.all where !stopped.isRunning { restart(stopped, in: cluster) }
    try endFork(of: cluster)
    return true
  }

  /// Starts a node from an image while the others run. They stop it, and one of them later catches up from a snapshot.
  mutating func rollBack(_ node: ModelNode, in cluster: Cluster) throws -> Bool {
    guard isWholeTrio(cluster) else { return false }
    let image = try imageBeforeWrite(of: node, in: cluster)
    let rolledBack = network.start(node.id, at: node.listening, members: node.members, directory: image)
    try network.settle()
    if rolledBack.isRunning { throw ModelNetwork.Violation(kind: .lostWrite, detail: "node \(node.id) runs from an image") }
    guard try remove(node.id, from: cluster) else { return true }
    try add(NodeID(next()), to: cluster, byAlias: false)
    guard let lagging = cluster.all.first else { return true }
    lagging.isRunning = false
    try writeBeyondTrailingEntries(in: cluster)
    restart(lagging, in: cluster)
    return true
  }

  private mutating func writeBeyondTrailingEntries(in cluster: Cluster) throws {
    try network.settle()
    guard let leader = cluster.leader else { return }
    for _ in 0...ModelNetwork.trailingEntryCount + 1 { try network.commit(.write(next()), at: leader) }
  }

  /// One node misses a write, and another starts from an image while the third is down. That node returns with the write's last copy.
  /// The image's admission comes before the leader's log, or after it and any reboots, or never.
  mutating func rollBackUnseen(_ node: ModelNode, in cluster: Cluster) throws -> Bool {
    guard isWholeTrio(cluster) else { return false }
    let others = cluster.all.filter { $0 !== node }.shuffled(using: &random)
    let absent = others[0]
    let keeper = others[1]
    absent.isRunning = false
    let image = try imageBeforeWrite(of: node, in: cluster)
    let realDirectory = network.nodes.last { $0.id == node.id && $0.directory.storageID == image.storageID && !$0.isImage }?.directory
    keeper.isRunning = false
    if Bool.random(using: &random) { keeper.directory.forgetLastCommit() }
    let rolledBack = network.start(node.id, at: node.listening, members: node.members, directory: image)
    restart(absent, in: cluster)
    try network.settle()
    try writeSecondHistory(at: ([rolledBack] + cluster.all).first { $0.isRunning && $0.isLeader })
    noteLastCopies(beyond: image, in: cluster)

    network.forkedHistory = image.history
    let timing = AdmissionTiming.allCases.randomElement(using: &random)
    if timing != .early { network.cut = [node.listening, keeper.listening] }
    restart(keeper, in: cluster)
    if timing == .early, Bool.random(using: &random), let witness = cluster.members[keeper.id] {
      // The copy for the admission still shares the log, so only the next one can keep the write.
      network.dialAll(from: witness)
      witness.directory.damageLog()
    }
    for _ in 1...2 { try rebootSome(in: cluster) }
    if timing == .never { rolledBack.isRunning = false }
    network.cut = []
    try rebootSome(in: cluster)
    if rolledBack.isRunning { throw ModelNetwork.Violation(kind: .lostWrite, detail: "node \(node.id) runs from an image") }
    if timing != .never, let realDirectory, Bool.random(using: &random) {
      // Only the node that has met the image would stop the real directory.
      network.cut = [node.listening, absent.listening]
      let returned = network.start(node.id, at: node.listening, members: node.members, directory: realDirectory)
      try network.settle()
      returned.isRunning = false
      network.cut = []
    }
    try endFork(of: cluster)
    try check(cluster)
    if try remove(node.id, from: cluster) { try add(NodeID(next()), to: cluster, byAlias: false) }
    return true
  }

  /// A voter of five is silent to a node that already keeps a copy for it. The two and the leader commit a write, the leader's disk dies,
  /// and the voter starts from an image. The node then catches up from the snapshots of several leaders, before any admission.
  mutating func rollBackSilentVoter(in cluster: Cluster) throws -> Bool {
    guard isWholeTrio(cluster) else { return false }
    for _ in 1...2 { try add(NodeID(next()), to: cluster, byAlias: false) }
    guard let leader = cluster.leader, network.followers(of: leader).count == 4 else { return true }
    let followers = cluster.all.filter { $0 !== leader }.shuffled(using: &random)
    let silent = followers[0]
    let keeper = followers[1]
    let absent = followers.suffix(2)
    func catchUp() throws {
      cluster.members[keeper.id]?.isRunning = false
      try writeBeyondTrailingEntries(in: cluster)
      if let stopped = cluster.members[keeper.id] { restart(stopped, in: cluster) }
      try network.settle()
    }
    network.cut = [silent.listening, keeper.listening]
    try catchUp()
    for node in absent { node.isRunning = false }
    let image = silent.directory
    let write = ModelDirectory.Entry.write(next())
    try network.commit(write, at: leader)
    cluster.lastCopies.append((write, keeper.directory.storageID))
    for node in cluster.all { node.isRunning = false }
    if Bool.random(using: &random) { cluster.members[keeper.id]?.directory.forgetLastCommit() }
    for node in [leader, silent] { cluster.members[node.id] = nil }

    network.forkedHistory = image.history
    var directory = image
    for _ in 0..<Int.random(in: 1...3, using: &random) {
      for node in absent { restart(cluster.members[node.id] ?? node, in: cluster) }
      let rolledBack = network.start(silent.id, at: silent.listening, members: silent.members, directory: directory)
      try catchUp()
      rolledBack.isRunning = false
      directory = rolledBack.directory
    }
    network.cut = []
    if Bool.random(using: &random) { cluster.members[keeper.id]?.hear(Admission.text(by: silent.id, to: keeper.id), from: silent.id) }
    try endFork(of: cluster)
    for node in [silent, leader] { _ = try remove(node.id, from: cluster) }
    return true
  }

  private enum AdmissionTiming: CaseIterable { case early, late, never }

  /// Lets the nodes meet, perhaps reboots one before any entry is sent, and lets the cluster settle.
  private mutating func rebootSome(in cluster: Cluster) throws {
    for node in cluster.all where Bool.random(using: &random) {
      network.dialAll(from: node)
      restart(node, in: cluster)
    }
    try network.settle()
  }
}
