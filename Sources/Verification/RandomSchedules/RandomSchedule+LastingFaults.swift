import Raft
import Simulation

extension RandomSchedule {
  /// Rates per 1000 steps. An election with slow disks takes about 40 steps.
  private enum Rate {
    static let stallOrResume: UInt64 = 2
    /// Applies when a leader is cut off, so that the disk misses the elections that follow.
    static let stallAtCutOff: UInt64 = 700
    static let cutOff: UInt64 = 8
    /// Applies while no other node has received anything from a new leader, so that its log stays different from theirs.
    static let cutOffNewLeader: UInt64 = 400
    static let crash: UInt64 = 5
    static let propose: UInt64 = 25
    static let read: UInt64 = 5
    static let compact: UInt64 = 3
    static let tick: UInt64 = 25
    static let persist: UInt64 = 450
  }

  /// Applies the next few inputs. Apart from `faults`, the cluster is healthy, so that it gets far while they last.
  mutating func advance(under faults: LastingFaults) {
    if faults.cutsOffLeaders, let leader = cluster.leader, !isCutOff(leader, faults) {
      let isNew = inputs.count == lastElectionEvent
      if happens(.isLeaderCutOff, isNew ? Rate.cutOffNewLeader : Rate.cutOff) {
        if !isNew { replicateInPart(from: leader) }
        return cutOff(leader, faults)
      }
    }
    var draw = WeightedChoice(rest: randomness.draw(.action, ordinal: ordinal, below: 1000))
    if faults.stallsDisk, draw.selects(Rate.stallOrResume), let victim = cluster.node(faults.victim) {
      return add(.stallDisk(victim.id, !victim.isDiskStalled))
    }
    if faults.repeatsCrashes, draw.selects(Rate.crash) { return crashAndRestartVictim(faults) }
    add(healthyInput(&draw))
  }

  private mutating func healthyInput(_ draw: inout WeightedChoice) -> Input {
    if draw.selects(Rate.propose), let input = proposal() { return input }
    if draw.selects(Rate.read), let node = anyLive() { return .read(node: node, key: key()) }
    if draw.selects(Rate.compact), let node = anyLive() { return .compact(node, nil) }
    if draw.selects(Rate.tick) { return .tick(nil) }
    let writing = cluster.nodes.filter { !$0.waitingWrites.isEmpty && !$0.isDiskStalled }.map { $0.id }
    let delivery = cluster.network.nextDeliverable.map { Input.deliver($0.number) }
    let prefersWrite = delivery == nil || draw.selects(Rate.persist)
    if prefersWrite && !writing.isEmpty { return .persist(any(writing, .writingNode)) }
    return delivery ?? .tick(nil)
  }

  /// Leaves an uncommitted entry on some followers, for later leaders to disagree about.
  private mutating func replicateInPart(from leader: NodeID) {
    add(.propose(node: leader, value: nextValue()))
    let receivers = nodeIDs.filter { happens(.partitionSide, 600, of: $0.value) }
    exchange(.append) { $0.from == leader && receivers.contains($0.to) }
  }

  /// Isolates the leader. Earlier leaders stay cut off, unless the other nodes need one of them for a majority.
  private mutating func cutOff(_ leader: NodeID, _ faults: LastingFaults) {
    var absent = nodeIDs.filter { isCutOff($0, faults) }
    let stalledCount = faults.stallsDisk ? 1 : 0
    let workingCount = cluster.settings.nodeCount - absent.count - stalledCount - 1
    if workingCount < QuorumSize.classic(voters: cluster.settings.nodeCount) && !absent.isEmpty {
      let returning = any(absent, .returningLeader)
      absent.removeAll { $0 == returning }
      connect(returning, onlyTo: nodeIDs.filter { !absent.contains($0) })
    }
    connect(leader, onlyTo: [])
    let canStall = faults.stallsDisk && cluster.node(faults.victim)?.isDiskStalled == false
    if canStall && happens(.isDiskStalledAtCutOff, Rate.stallAtCutOff) {
      persistAll(of: faults.victim)
      add(.stallDisk(faults.victim, true))
    }
    let candidates = nodeIDs.filter { $0 != leader && $0 != faults.victim && !absent.contains($0) }
    if !candidates.isEmpty { add(.campaign(any(candidates, .successor))) }
  }

  /// The victim comes back either beside the deposed leaders, or beside the rest.
  private mutating func crashAndRestartVictim(_ faults: LastingFaults) {
    add(.crash(faults.victim, .now))
    if faults.cutsOffLeaders {
      let joinsDeposed = happens(.isVictimBesideDeposed, 400)
      connect(faults.victim, onlyTo: nodeIDs.filter { isCutOff($0, faults) == joinsDeposed })
    }
    add(.restart(faults.victim))
  }

  private var nodeIDs: [NodeID] { cluster.nodes.map { $0.id } }

  /// Whether a node reaches no other node, except perhaps the victim.
  private func isCutOff(_ node: NodeID, _ faults: LastingFaults) -> Bool {
    let others = nodeIDs.filter { $0 != node && $0 != faults.victim }
    return others.allSatisfy { cluster.network.isCut(Link(from: node, to: $0)) }
  }

  private mutating func connect(_ node: NodeID, onlyTo peers: [NodeID]) {
    var toCut: [Link] = []
    var toReconnect: [Link] = []
    for other in nodeIDs where other != node {
      let links = Link.both(node, other)
      if peers.contains(other) {
        toReconnect += links.filter { cluster.network.isCut($0) }
      } else {
        toCut += links.filter { !cluster.network.isCut($0) }
      }
    }
    if !toCut.isEmpty { add(.cut(toCut.sorted())) }
    if !toReconnect.isEmpty { add(.reconnect(toReconnect.sorted())) }
  }
}
