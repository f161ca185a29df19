import Raft

extension EtcdLoopTrial {
  /// Runs rounds of work. Now and then, a request or a fault comes in between, and the slow disk or state machine changes.
  mutating func runFaults(eventCount: Int) throws {
    let changesMembers: Bool = dice.happens(percent: 50)
    var slowDisk: Int?
    var slowMachine: Int?
    // The network may repeat these much later.
    var oldRequests: [Message] = []
    for _ in 0..<eventCount {
      let position: Int = dice.draw(below: nodes.count)
      switch dice.draw(below: 100) {
      case 0..<20: for node in nodes.indices { nodes[node].raw?.tick() }
      case 20..<28: write(at: position)
      // A leader cannot recognize the repeats of a node that numbers nothing.
      case 28..<35: write(at: position, isUnique: isHarsh && isUpgraded(position))
      case 35..<40: nodes[position].read(record)
      case 40..<45: if changesMembers { proposeChange(at: position) }
      case 45..<48: try nodes[position].draftSnapshot()
      case 48..<52: slowDisk = dice.happens(percent: 50) ? position : nil
      case 52..<54: slowMachine = dice.happens(percent: 50) ? position : nil
      case 54..<56: isolated = (0..<dice.draw(below: 3)).map { _ in randomID() }
      case 56..<58: if nodes[position].isWriting || dice.happens(percent: 30) { nodes[position].crash() }
      case 58..<60: if let slowDisk { nodes[slowDisk].crash() }
      case 60..<75: if nodes[position].raw == nil { try restart(position) }
      case 75:
        let successor: NodeID = randomID()
        nodes[position].raw?.transferLeader(to: successor)
      case 76: if isHarsh && isUpgraded(position) { try nodes[position].startWithoutDisk(founders: peers) }
      case 77..<80: if !oldRequests.isEmpty { try deliver(dice.pick(from: oldRequests)) }
      default: break
      }
      if isHarsh { oldRequests += network.filter { $0.kind == .propose || $0.kind == .readIndexResponse } }
      try deliverSome()
      for node in nodes.indices { try workSome(at: node, writes: node != slowDisk, applies: node != slowMachine) }
    }
  }

  private mutating func randomID() -> NodeID { NodeID(1 + dice.draw(below: nodes.count)) }

  private mutating func workSome(at position: Int, writes: Bool, applies: Bool) throws {
    if let reason: String = nodes[position].raw?.haltReason { throw LoopFailure("node \(position + 1) halts: \(reason)") }
    _ = try nodes[position].takeReady(sending: &network, &record)
    while writes && dice.happens(percent: 80), try nodes[position].writeOnePart(sending: &network, &record) {}
    while applies && dice.happens(percent: 90), try nodes[position].applyOne(&record) {}
    _ = nodes[position].advance()
    try nodes[position].storeSnapshot(trailingEntries: LogIndex(position % 3))
  }

  /// Delivers most messages, and delays, loses or duplicates the others.
  private mutating func deliverSome() throws(LoopFailure) {
    let messages: [Message] = network
    network = []
    for message in messages {
      switch dice.draw(below: 100) {
      case 0..<15: network.append(message)
      case 15..<19: try deliver(message, isLost: true)
      case 19..<21:
        network.append(message)
        try deliver(message)
      default: try deliver(message)
      }
    }
  }

  private mutating func proposeChange(at position: Int) {
    let kinds: [ConfChangeKind] = [.addNode, .addNode, .removeNode]
    let changes: [ConfChangeSingle] = (0...dice.draw(below: 2)).map { _ in
      ConfChangeSingle(kind: dice.pick(from: kinds), node: randomID())
    }
    let context: [UInt8] = dice.happens(percent: 10) ? LoopNode.rejection : []
    _ = try? nodes[position].raw?.proposeConfChange(.v2(ConfChangeV2(changes: changes, context: context)))
    hasChangedMembers = true
  }
}
