import Raft

/// A random run of the library's default settings on its public API, in a loop that takes the liberties of etcd/raft's README.
///
/// Some runs start with the rules of release 0.10's plain settings and upgrade each node when it restarts. Some have a transport that
/// carries only the fields that those rules need, and some write asynchronously.
package struct EtcdLoopTrial {
  static let nodeCount: Int = 5

  var dice: LoopDice
  var nodes: [LoopNode] = []
  var network: [Message] = []
  var record = LoopRecord()
  /// The nodes that hear from nobody, and that nobody hears.
  var isolated: [NodeID] = []
  private var habits: LoopHabits
  /// Whether the run goes beyond the README: asynchronous writes, crashes while founding, lost disks and the application's mistakes.
  let isHarsh: Bool
  /// The settings of an upgraded node, apart from its ID.
  private var config = Config(id: 1)
  let hasNarrowTransport: Bool
  var hasChangedMembers: Bool = false
  /// The peers of the bootstrap. Empty if a snapshot has founded the cluster.
  private(set) var peers: [Peer] = []

  /// Returns what went wrong, or nil.
  ///
  /// - Parameter release: An earlier one leaves fixes out, to show that the trial needs them.
  package static func problem(seed: UInt64, fastPath: Bool, eventCount: Int, release: Release = .current) -> String? {
    do {
      var trial = try EtcdLoopTrial(seed: seed, fastPath: fastPath, release: release)
      try trial.runFaults(eventCount: eventCount)
      try trial.requireRecovery()
      return nil
    } catch {
      return "\(error)"
    }
  }

  private init(seed: UInt64, fastPath: Bool, release: Release) throws {
    dice = LoopDice(seed: seed)
    habits = LoopHabits(drawnWith: &dice, fastPath: fastPath)
    // The rules of 0.10 would fail nearly every harsh run, and so hide their rarer faults.
    isHarsh = seed.isMultiple(of: 2) && release > .release10
    hasNarrowTransport = dice.happens(percent: 15)
    let startsUpgraded: Bool = dice.happens(percent: 85)
    config.rules.legacy.release = release
    config.enableFastPath = fastPath
    config.seed = seed
    config.electionTicks = 5
    if startsUpgraded && dice.happens(percent: 30) { config.readOnlyOption = .leaseBased }
    if dice.happens(percent: 20) { config.sizePerMessageMax = 0 }
    if isHarsh {
      habits.addMistakes(drawnWith: &dice)
      config.asyncStorageWrites = dice.happens(percent: 50)
    }
    try found(startsUpgraded: startsUpgraded)
  }

  private mutating func found(startsUpgraded: Bool) throws {
    let founders: [NodeID] = (1...dice.pick(from: [1, 2, 3, 3, 3, 3, 4, 5])).map { NodeID($0) }
    let isDurable: Bool = dice.happens(percent: 50)
    let foundsBySnapshot: Bool = dice.happens(percent: 30)
    var disk = MemoryStorage()
    if foundsBySnapshot { try disk.applySnapshot(Snapshot(confState: ConfState(voters: founders))) }
    if !foundsBySnapshot { peers = founders.map { Peer(id: $0) } }
    for number in 1...Self.nodeCount {
      let id = NodeID(number)
      var node = LoopNode(config: formerConfig(of: id), habits: .none, isDurable: isDurable, disk: disk)
      if startsUpgraded { node.upgrade(to: currentConfig(of: id), habits: habits) }
      try node.start()
      nodes.append(node)
      try bootstrapIfNew(number - 1)
      if isHarsh && startsUpgraded && dice.happens(percent: 20) { try crashWhileFounding(number - 1) }
    }
    try settle()
    try nodes[0].raw?.campaign()
    try settle()
  }

  private mutating func bootstrapIfNew(_ position: Int) throws {
    if position < peers.count && nodes[position].raw?.storage.lastIndex() == 0 { try nodes[position].raw?.bootstrap(peers: peers) }
  }

  private mutating func crashWhileFounding(_ position: Int) throws {
    _ = try nodes[position].takeReady(sending: &network, &record)
    while dice.happens(percent: 70), try nodes[position].applyOne(&record) {}
    while dice.happens(percent: 50), try nodes[position].writeOnePart(sending: &network, &record) {}
    try restart(position)
    try bootstrapIfNew(position)
  }

  private func currentConfig(of id: NodeID) -> Config {
    var own: Config = config
    own.id = id
    return own
  }

  private func formerConfig(of id: NodeID) -> Config {
    var former = Config.published(id: id, electionTicks: config.electionTicks, sizePerMessageMax: config.sizePerMessageMax)
    former.rules.legacy.release = .release10
    former.rules.yieldsUnderContention = true
    former.enableFastPath = config.enableFastPath
    former.seed = config.seed
    return former
  }

  func isUpgraded(_ position: Int) -> Bool { nodes[position].config.rules == config.rules }

  mutating func restart(_ position: Int) throws {
    let id: NodeID = nodes[position].config.id
    nodes[position].crash()
    nodes[position].upgrade(to: currentConfig(of: id), habits: habits)
    do { try nodes[position].start() } catch { throw LoopFailure("node \(id) cannot restart: \(error)") }
  }

  /// Takes every step that any node can take, and delivers every message.
  mutating func settle() throws {
    repeat {
      while !network.isEmpty { try deliver(network.removeFirst()) }
      for position in nodes.indices {
        while try work(at: position) {}
        try nodes[position].storeSnapshot(trailingEntries: 0)
      }
    } while !network.isEmpty
  }

  /// Takes one step of a node's loop, or returns false if there is none to take.
  mutating func work(at position: Int) throws -> Bool {
    if let reason: String = nodes[position].raw?.haltReason { throw LoopFailure("node \(position + 1) halts: \(reason)") }
    if try nodes[position].takeReady(sending: &network, &record) { return true }
    if try nodes[position].writeOnePart(sending: &network, &record) { return true }
    if try nodes[position].applyOne(&record) { return true }
    return nodes[position].advance()
  }

  mutating func deliver(_ message: Message, isLost: Bool = false) throws(LoopFailure) {
    let receiver: Int = Int(message.to) - 1
    let isCut: Bool = isolated.contains(message.to) || isolated.contains(message.from)
    // The manual of release 0.10 tells its applications to drop such a snapshot themselves.
    let isDropped: Bool = message.kind == .snapshot && !isUpgraded(receiver) && nodes[receiver].raw?.isApplyingConfChange == true
    let arrives: Bool = !isLost && !isCut && !isDropped
    if arrives { try nodes[receiver].receive(hasNarrowTransport ? message.withPlainFieldsOnly : message) }
    let sender: Int = Int(message.from) - 1
    guard message.kind == .snapshot, nodes[sender].habits.reportsSnapshots else { return }
    let succeeded: Bool = arrives && nodes[receiver].raw != nil
    nodes[sender].raw?.reportSnapshot(message.to, succeeded: succeeded)
  }

  mutating func write(at position: Int, isUnique: Bool = false) {
    let id: NodeID = nodes[position].config.id
    // Otherwise there are few payloads, so that clients often propose equal ones.
    let payloads: [[UInt8]] = (0...dice.draw(below: 2)).map { _ in isUnique ? record.uniquePayload(of: id) : [UInt8(dice.draw(below: 3))] }
    guard let receipts: [ProposalReceipt] = try? nodes[position].raw?.propose(batch: payloads) else { return }
    for (payload, receipt) in zip(payloads, receipts) { nodes[position].clients.noteWrite(payload, receipt, record) }
  }

  /// Ends all faults, and requires that every voter's client can then write.
  private mutating func requireRecovery() throws {
    isolated = []
    for position in nodes.indices where nodes[position].raw == nil || !isUpgraded(position) { try restart(position) }
    let countsBefore: [Int] = nodes.map { $0.clients.committedCount }
    let ticksMax: Int = 100 * config.electionTicks
    for _ in 0..<ticksMax {
      for position in nodes.indices { nodes[position].raw?.tick() }
      try settle()
      guard let newest: LoopNode = nodes.max(by: { $0.machine.index < $1.machine.index }) else { return }
      let voters: [Int] = newest.machine.confState.voters.map { Int($0) - 1 }
      guard let waiting: Int = voters.first(where: { nodes[$0].clients.committedCount == countsBefore[$0] }) else { return }
      write(at: waiting)
    }
    // Without the commit index in elections, a membership change can leave the cluster without a leader.
    if hasNarrowTransport && hasChangedMembers { return }
    throw LoopFailure("a voter's client cannot write \(ticksMax) ticks after the last fault")
  }
}

extension Message {
  /// The message as it leaves a transport that was written for etcd/raft's rules, or those of the Fast Raft paper.
  fileprivate var withPlainFieldsOnly: Message {
    var plain = Message(
      kind: kind, to: to, from: from, term: term, logTerm: logTerm, index: index, commit: commit, fastCommit: fastCommit, reject: reject,
      rejectHint: rejectHint, fastPath: fastPath)
    plain.entries = entries.map {
      Entry(term: $0.term, index: $0.index, kind: $0.kind, insertedBy: $0.insertedBy, content: $0.content, data: $0.data)
    }
    plain.context = context
    plain.snapshot = snapshot
    plain.hintPart = hintPart
    plain.hintPartCount = hintPartCount
    return plain
  }
}
