import Raft

@testable import RaftServer

/// Takes random actions on model clusters, mistakes included, and checks after each that no intact cluster has been harmed.
///
/// It leaves a sequence out only if the operator has said something untrue in it: `--init` for an ID that has run, or `--moved` for a copy.
struct ModelOperator {
  enum Action: CaseIterable {
    case write, stop, restart, add, addByAlias, reuseID, remove, move, wipe, restore
    case addAbsent, startAbsent, image, stopImages, copy, copyAsMove, rehearseAddition
    case storeMovesOfCopies, replaceAll, found, foundAgain, addUsedNode, addToTwoClusters
    case growByMembers, restoreSome, deleteDirectory, renameDirectory, rollBack, rollBackUnseen, initTwice
    case rollBackSilentVoter, damageLog, loseLastSecond
  }

  final class Cluster {
    let founders: [NodeID: String]
    /// The latest process of each member that has its own directory.
    var members: [NodeID: ModelNode] = [:]
    var removedIDs: [NodeID] = []
    /// Whether a former founder still runs at its address in the others' options, although its ID was added at another. It can then take
    /// the new member's place, and stall the nodes that call the new address. The manual forbids this.
    var hasTwoProcessesWithOneID = false
    /// Learners whose processes have not started yet.
    var absentLearners: [NodeID: String] = [:]
    /// Acknowledged writes that a rollback may have taken from the cluster, each with a directory that had it.
    var lastCopies: [(write: ModelDirectory.Entry, storageID: UInt64)] = []

    init(founders: [NodeID: String]) { self.founders = founders }

    var all: [ModelNode] { members.sorted { $0.key < $1.key }.map(\.value) }
    var leader: ModelNode? { all.first { $0.isRunning && $0.isLeader } }
  }

  /// The actions that had an effect.
  private(set) var taken: [Action] = []
  let network: ModelNetwork
  var random: SeededNumbers
  var clusters: [Cluster] = []
  private var wholeCopy: [ModelNode] = []
  private var copiedHistories: Set<Int?> = []
  private var count = 10

  init(seed: UInt64, fixes: Set<IdentityFix>) {
    network = ModelNetwork(fixes: fixes)
    random = SeededNumbers(state: seed)
  }

  mutating func run(actionCount: Int) throws {
    try found()
    for _ in 0..<actionCount {
      guard let action = Action.allCases.randomElement(using: &random), let cluster = clusters.randomElement(using: &random) else { return }
      taken.append(action)
      if try !take(action, on: cluster) { taken.removeLast() }
      try network.settle()
      for cluster in clusters { try check(cluster) }
    }
  }

  func check(_ cluster: Cluster) throws {
    if let stopped = cluster.all.first(where: { $0.stopVerdict != nil }) {
      throw ModelNetwork.Violation(kind: .stopped, detail: "node \(stopped.id): \(String(describing: stopped.stopVerdict))")
    }
    for (write, storageID) in cluster.lastCopies {
      guard let holder = cluster.all.first(where: { $0.directory.storageID == storageID }), !holder.directory.holds(write) else { continue }
      throw ModelNetwork.Violation(kind: .lostWrite, detail: "node \(holder.id) has deleted the last copy of \(write)")
    }
    let running = cluster.all.filter(\.isRunning)
    guard let newest = cluster.all.map(\.directory).max(by: { $0.log.count < $1.log.count }) else { return }
    let hasMajority = running.count { newest.voters.contains($0.id) } > newest.voters.count / 2
    if hasMajority, !cluster.hasTwoProcessesWithOneID, let stalled = running.first(where: { !$0.hearsLeader }) {
      throw ModelNetwork.Violation(kind: .stalled, detail: "node \(stalled.id) at \(stalled.listening) has no leader")
    }
  }

  mutating func next() -> Int {
    count += 1
    return count
  }

  mutating func newAddress() -> String { "host:\(next())" }

  /// Returns whether the action was possible.
  private mutating func take(_ action: Action, on cluster: Cluster) throws -> Bool {
    guard let member = cluster.all.randomElement(using: &random) else { return false }
    switch action {
    case .stop: member.isRunning = false
    case .restart: for node in cluster.all where node === member || !node.isRunning { restart(node, in: cluster) }
    case .wipe: return wipe(member, in: cluster)
    case .startAbsent: return startAbsentLearners(of: cluster)
    case .image: startImages(of: cluster)
    case .stopImages: for node in network.running where node.isImage { node.isRunning = false }
    case .copy: try copy(cluster)
    case .copyAsMove: copyAsMove(cluster)
    case .storeMovesOfCopies: return try storeMovesOfCopies()
    case .restore: try restore(cluster, from: member)
    case .growByMembers: try growByMembers(cluster)
    case .restoreSome: try restoreSome(of: cluster, from: member)
    case .deleteDirectory, .renameDirectory: return try displace(member, in: cluster, byRenaming: action == .renameDirectory)
    case .rollBack: return try rollBack(member, in: cluster)
    case .rollBackUnseen: return try rollBackUnseen(member, in: cluster)
    case .rollBackSilentVoter: return try rollBackSilentVoter(in: cluster)
    case .loseLastSecond: return try loseLastSecond(of: member, in: cluster)
    case .damageLog: for node in cluster.all where node.isRunning { node.directory.damageLog() }
    case .found where clusters.count < 3: try found()
    case .initTwice where clusters.count < 3: try foundWithRepeatedInit()
    case .foundAgain: return try foundAgain(cluster)
    default: return try cluster.leader.map { try change(action, on: cluster, leader: $0, member: member) } ?? false
    }
    return true
  }

  private mutating func change(_ action: Action, on cluster: Cluster, leader: ModelNode, member: ModelNode) throws -> Bool {
    let other = clusters.first { $0 !== cluster && $0.leader != nil }
    switch action {
    case .write: try network.commit(.write(next()), at: leader)
    case .add, .addByAlias: try add(NodeID(next()), to: cluster, byAlias: action == .addByAlias)
    case .addAbsent:
      let id = NodeID(next())
      let address = newAddress()
      cluster.absentLearners[id] = address
      try network.commit(.learner(id, address), at: leader)
    case .rehearseAddition: return try rehearseAddition(to: cluster, leader: leader)
    case .reuseID:
      guard cluster.all.allSatisfy(\.isRunning), let id = cluster.removedIDs.popLast(), leader.directory.addresses[id] == nil else {
        return false
      }
      stopFormerFounder(id, of: cluster)
      try add(id, to: cluster, byAlias: false)
      // The members that remember the ID refuse or stop the new node.
      let isCaught = cluster.members[id].map { !$0.hearsLeader || $0.stopVerdict != nil } ?? false
      if isCaught { cluster.members.removeValue(forKey: id)?.isRunning = false }
    case .remove: return try remove(member.id, from: cluster)
    case .move: return try move(member, in: cluster)
    case .replaceAll: return try replaceAll(in: cluster)
    case .addUsedNode:
      guard let used = clusters.filter({ $0 !== cluster }).flatMap(\.all).first(where: { leader.directory.addresses[$0.id] == nil })
      else { return false }
      if let address = cluster.founders[used.id], let former = network.node(at: address), former !== used {
        cluster.hasTwoProcessesWithOneID = true
      }
      try network.commit(.learner(used.id, used.listening), at: leader)
    case .addToTwoClusters:
      guard let otherLeader = other?.leader else { return false }
      let id = NodeID(next())
      let address = newAddress()
      for leader in [leader, otherLeader] { try network.commit(.learner(id, address), at: leader) }
      let joiner = network.start(id, at: address, members: [:])
      try network.settle()
      clusters.first { $0.leader?.directory.history == joiner.directory.history }?.members[id] = joiner
    default: return false
    }
    return true
  }

  /// A founder's first address stays in the others' options, so they would trust its old process after an untrue `--init` of its ID.
  private func stopFormerFounder(_ id: NodeID, of cluster: Cluster) {
    guard let address = cluster.founders[id], let node = network.node(at: address) else { return }
    if !clusters.contains(where: { $0.members[id] === node }) { node.isRunning = false }
  }

  private mutating func found() throws {
    var founders: [NodeID: String] = [:]
    for id in 1...(Bool.random(using: &random) ? 1 : 3) { founders[NodeID(id)] = newAddress() }
    try found(founders)
  }

  /// Two of three founders meet. Then one of them is wiped and initialized again, and the third starts.
  private mutating func foundWithRepeatedInit() throws {
    let founders: [NodeID: String] = [1: newAddress(), 2: newAddress(), 3: newAddress()]
    let cluster = Cluster(founders: founders)
    for id: NodeID in [1, 2, 2, 3] {
      cluster.members[id]?.isRunning = false
      cluster.members[id] = network.start(id, at: founders[id] ?? "", members: founders)
      try network.settle()
    }
    clusters.append(cluster)
  }

  private mutating func found(_ founders: [NodeID: String], directory: () -> ModelDirectory? = { nil }) throws {
    let cluster = Cluster(founders: founders)
    let earlierOrigins = Set(network.running.compactMap { $0.directory.origin ?? $0.joinedOrigin })
    for (id, address) in founders.sorted(by: { $0.key < $1.key }) {
      network.node(at: address)?.isRunning = false
      cluster.members[id] = network.start(id, at: address, members: founders, directory: directory())
    }
    try network.settle()
    // An earlier cluster with the same ID may have a founder's address in its log. Whoever it reaches first is no part of the new one.
    let remaining = cluster.members.filter { !($0.value.joinedOrigin.map(earlierOrigins.contains) ?? false) }
    if remaining.count < founders.count && cluster.leader == nil { return }
    cluster.members = remaining
    clusters.append(cluster)
    if let leader = cluster.leader { try network.commit(.write(next()), at: leader) }
  }

  /// Founds a cluster with the options of one whose processes have left those addresses.
  private mutating func foundAgain(_ cluster: Cluster) throws -> Bool {
    // A copy that has claimed to be a move has its original's origin, so a new node that both call can follow both.
    let copies = network.running.filter { copiedHistories.contains($0.directory.history) }
    let inUse = clusters.flatMap(\.all).map(\.listening) + copies.flatMap(\.directory.addresses.values)
    guard !cluster.founders.values.contains(where: inUse.contains) else { return false }
    try found(cluster.founders)
    return true
  }

  func restart(_ node: ModelNode, in cluster: Cluster) {
    node.isRunning = false
    cluster.members[node.id] = network.start(node.id, at: node.listening, members: node.members, directory: node.directory)
  }

  mutating func add(_ id: NodeID, to cluster: Cluster, byAlias: Bool) throws {
    guard let leader = cluster.leader else { return }
    let address = newAddress()
    let joiner = network.start(id, at: byAlias ? address.replacing("host", with: "name") : address, members: [:])
    try network.commit(.learner(id, address), at: leader)
    try network.settle()
    cluster.members[id] = joiner
  }

  /// Whether the running voters other than `id` are a majority of `voters`, as the leader requires before a change.
  private func keepsMajority(_ cluster: Cluster, of voters: Set<NodeID>, without id: NodeID) -> Bool {
    cluster.all.count { $0.isRunning && $0.id != id && voters.contains($0.id) } > voters.count / 2
  }

  mutating func remove(_ id: NodeID, from cluster: Cluster) throws -> Bool {
    guard let leader = cluster.leader, keepsMajority(cluster, of: leader.directory.voters.subtracting([id]), without: id) else {
      return false
    }
    try network.commit(.removal(id), at: leader)
    if Bool.random(using: &random) { cluster.members[id]?.isRunning = false }
    cluster.members[id] = nil
    cluster.removedIDs.append(id)
    try network.settle()
    return true
  }

  /// Replaces the members twice, so that nobody is left who has met one of them.
  private mutating func replaceAll(in cluster: Cluster) throws -> Bool {
    guard cluster.all.allSatisfy(\.isRunning) else { return false }
    for _ in 1...2 {
      let former = cluster.all
      try add(NodeID(next()), to: cluster, byAlias: false)
      for node in former where try remove(node.id, from: cluster) { node.isRunning = false }
    }
    return true
  }

  private mutating func move(_ node: ModelNode, in cluster: Cluster) throws -> Bool {
    guard let voters = cluster.leader?.directory.voters, keepsMajority(cluster, of: voters, without: node.id) else { return false }
    let address = newAddress()
    node.isRunning = false
    try network.settle()
    guard let leader = cluster.leader else { return true }
    try network.commit(.voter(node.id, address), at: leader)
    var members = node.members
    if !members.isEmpty { members[node.id] = address }
    cluster.members[node.id] = network.start(node.id, at: address, members: members, directory: node.directory, hasMoved: true)
    return true
  }

  /// Runs `--init` on a used ID. A peer that has never met the node could not notice that this is untrue, and a copy that has claimed
  /// to be a move could take the node over.
  private func wipe(_ node: ModelNode, in cluster: Cluster) -> Bool {
    let others = cluster.all.filter { $0 !== node }
    guard !others.isEmpty, others.allSatisfy({ $0.directory.identity.peers[node.id] != nil }) else { return false }
    let copies = network.running.filter { copiedHistories.contains($0.directory.history) }
    if copies.contains(where: { $0.directory.addresses[node.id] != nil }) { return false }
    node.isRunning = false
    cluster.members[node.id] = nil
    _ = network.start(node.id, at: node.listening, members: node.members)
    return true
  }

  private func startAbsentLearners(of cluster: Cluster) -> Bool {
    defer { cluster.absentLearners = [:] }
    for (id, address) in cluster.absentLearners.sorted(by: { $0.key < $1.key }) {
      cluster.members[id] = network.start(id, at: address, members: [:])
    }
    return !cluster.absentLearners.isEmpty
  }

  /// Starts disk images of some nodes on other machines, with the same options and host names.
  private mutating func startImages(of cluster: Cluster) {
    let history = network.newHistory()
    for node in network.running where node.isImage { node.isRunning = false }
    for node in cluster.all where Bool.random(using: &random) {
      var directory = node.directory
      directory.history = history
      network.start(node.id, at: node.listening, members: node.members, directory: directory).isImage = true
    }
  }

  /// Starts copies of some directories at new addresses.
  private mutating func copy(_ cluster: Cluster) throws {
    let history = network.newHistory()
    var members: [NodeID: String] = [:]
    for node in cluster.all { members[node.id] = newAddress() }
    var copies: [ModelNode] = []
    for node in cluster.all where Bool.random(using: &random) {
      var directory = node.directory
      directory.history = history
      copies.append(network.start(node.id, at: members[node.id] ?? "", members: members, directory: directory))
    }
    try network.settle()
    guard let leader = copies.first(where: \.isLeader) else { return }
    for node in network.followers(of: leader) + [leader] { try network.commit(.voter(node.id, node.listening), at: leader) }
  }

  /// Adds a node to copies that have claimed to be moves, stops those, and adds the same node to the original. Only a node that was
  /// copied can tell that this node has followed the copies, so the leader must be one, and the operator then gives up.
  private mutating func rehearseAddition(to cluster: Cluster, leader: ModelNode) throws -> Bool {
    guard let rehearsal = wholeCopy.first(where: { $0.isRunning && $0.isLeader }), rehearsal.id == leader.id else { return false }
    let id = NodeID(next())
    let address = newAddress()
    let joiner = network.start(id, at: address, members: [:])
    try network.commit(.learner(id, address), at: rehearsal)
    try network.settle()
    for node in wholeCopy { node.isRunning = false }
    try network.commit(.learner(id, address), at: leader)
    try network.settle()
    joiner.isRunning = false
    return true
  }

  /// Starts copies of some or all directories with `--moved`, and with only new addresses in their options.
  private mutating func copyAsMove(_ cluster: Cluster) {
    // A node that has followed no leader yet could follow both the copies and the originals.
    let addresses = Set(cluster.all.flatMap(\.directory.addresses.values))
    for address in addresses where network.node(at: address)?.directory.history == nil { network.node(at: address)?.isRunning = false }
    cluster.members = cluster.members.filter { $0.value.directory.history != nil }
    cluster.absentLearners = [:]
    let isWhole = Bool.random(using: &random)
    let history = network.newHistory()
    copiedHistories.insert(history)
    var members: [NodeID: String] = [:]
    for node in cluster.all { members[node.id] = newAddress() }
    for node in wholeCopy { node.isRunning = false }
    var copies: [ModelNode] = []
    for node in cluster.all where isWhole || Bool.random(using: &random) {
      var directory = node.directory
      directory.history = history
      copies.append(network.start(node.id, at: members[node.id] ?? "", members: members, directory: directory, hasMoved: true))
    }
    wholeCopy = isWhole ? copies : []
  }

  /// If only some nodes were copied, storing their addresses would really be a move.
  private func storeMovesOfCopies() throws -> Bool {
    guard let leader = wholeCopy.first(where: \.isLeader), network.followers(of: leader).count == wholeCopy.count - 1 else { return false }
    for node in wholeCopy where leader.isRunning && leader.isLeader {
      try network.commit(.voter(node.id, node.listening), at: leader)
      try network.settle()
    }
    return true
  }

  mutating func restore(_ cluster: Cluster, from survivor: ModelNode) throws {
    var members: [NodeID: String] = [:]
    for node in cluster.all {
      members[node.id] = node.listening
      node.isRunning = false
    }
    clusters.removeAll { $0 === cluster }
    try found(members) { [members] in .restored(from: survivor.directory, members: members) }
  }
}
