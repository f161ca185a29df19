import Raft
import RandomSchedules
import Simulation

/// A classic and a fast-track cluster that get the same random faults and proposals.
struct ClusterPair: Sendable {
  var classic: TimedCluster
  var fast: TimedCluster
  private(set) var valueCount: Int = 0
  private let randomness: Randomness
  private var drawCount: UInt64 = 0

  init(seed: UInt64, nodeCount: Int, options: OptionalSettings, mutants: [Mutant]) {
    randomness = Randomness(seed: seed)
    var settings = ClusterSettings(nodeCount: nodeCount, seed: seed, fastPath: false)
    // Without pre-vote and CheckQuorum, a partitioned node would depose the leader, and most trials could not be compared.
    settings.preVote = true
    settings.checkQuorum = true
    if options[.direct] && options[.boundProposals] && randomness.happens(.differential, subject: 1, ordinal: 2, permille: 300) {
      settings.limits.uncommittedBytesMax = 1 + Int(randomness.draw(.differential, subject: 1, ordinal: 3, below: 20))
    }
    classic = TimedCluster(settings)
    settings.fastPath = true
    settings.options = options
    settings.mutants = mutants
    settings.yieldsUnderContention = randomness.happens(.differential, subject: 1, ordinal: 0, permille: 500)
    if randomness.happens(.differential, subject: 1, ordinal: 1, permille: 250) { settings.limits.fastWindow = 2 }
    fast = TimedCluster(settings)
  }

  /// Applies one random fault or workload, usually involving `client`. The trial later compares how the classic and fast-track clusters
  /// handle proposals from `client`.
  mutating func disturb(around client: NodeID) {
    let node: NodeID = draw(below: 3) == 0 ? follower() : client
    let leader: NodeID = classic.cluster.leader ?? 1
    switch draw(below: 12) {
    case 0: apply(.cut([Link(from: anyNode(), to: anyNode())].filter { $0.from != $0.to }))
    case 1: apply(.cut(nodes.filter { $0 != node && $0 != leader }.flatMap { Link.both(node, $0) }))
    case 2, 3:
      if node == leader { return }
      for kind in [MessageKind.append, .snapshot].prefix(1 + draw(below: 2)) { apply(.block([Link(from: leader, to: node)], kind)) }
      for _ in 0..<draw(below: 5) { propose(at: draw(below: 2) == 0 ? leader : node) }
      wait(milliseconds: draw(below: 80))
    case 4:
      apply(.member(MemberChange(kind: draw(below: 3) == 0 ? .learner : .remove, node: node)))
      wait(milliseconds: 100)
    case 5: for other in nodes where draw(below: 4) > 0 { apply(.compact(other, nil)) }
    case 6:
      propose(at: node)
      dropMessages(exceptTo: noNode)
    case 7:
      // The proposer crashes after its proposal has reached at most one other node.
      let doomed: NodeID = follower()
      propose(at: doomed)
      dropMessages(exceptTo: node)
      apply(.crash(doomed, .now))
      wait(milliseconds: draw(below: 30))
      if draw(below: 2) == 0 { dropMessages(exceptTo: noNode) }
    case 8:
      apply(.transfer(to: follower()))
      wait(milliseconds: 100)
    case 9: wait(milliseconds: draw(below: 500))
    default:
      propose(at: node)
      wait(milliseconds: draw(below: 100))
    }
  }

  /// Injects up to two faults while the compared proposals are in flight.
  ///
  /// - Returns: Whether one of them is a leadership transfer.
  mutating func disturbInFlight(sparing proposers: [NodeID]) -> Bool {
    var isTransferred: Bool = false
    for _ in 0..<draw(below: 3) {
      wait(milliseconds: draw(below: 50))
      switch draw(below: 5) {
      case 0, 1:
        if !isTransferred { apply(.transfer(to: anyNode())) }
        isTransferred = true
      case 2, 3: for node in nodes where draw(below: 4) > 0 { apply(.compact(node, nil)) }
      default: restartBystander(sparing: isTransferred ? nodes : proposers)
      }
    }
    return isTransferred
  }

  /// Restarts a node that neither proposes nor is anyone's leader.
  private mutating func restartBystander(sparing proposers: [NodeID]) {
    let node: NodeID = anyNode()
    let isFollowed: Bool = nodes.contains { fast.cluster.running($0)?.replica.leader == node }
    guard !proposers.contains(node), !isFollowed, fast.cluster.running(node) != nil else { return }
    apply(.crash(node, .now))
    apply(.restart(node))
  }

  /// Puts 20 to 80 ms between a node and all others.
  mutating func moveAway(_ node: NodeID) {
    let links: [Link] = nodes.filter { $0 != node }.flatMap { Link.both(node, $0) }
    apply(.setLatency(links, microseconds: UInt64(20_000 + draw(below: 60_000))))
  }

  /// Cuts the link from the leader to a node, and commits a value that the node does not learn of. Sometimes that leader is a new one, so
  /// the node still follows the former leader.
  mutating func cutFromLeader(_ node: NodeID) {
    let former: NodeID = classic.cluster.leader ?? 1
    let leader: NodeID = draw(below: 2) == 0 ? former : anyNode()
    guard leader != node else { return }
    apply(.cut([Link(from: leader, to: node)]))
    if leader == former { propose(at: leader) } else { apply(.transfer(to: leader)) }
    wait(milliseconds: draw(below: 150))
  }

  /// Makes the leader propose every 5 to 20 ms from now on.
  mutating func keepLeaderBusy() {
    let interval = UInt64(5_000 + draw(below: 15_000))
    classic.loadInterval = interval
    fast.loadInterval = interval
    wait(milliseconds: draw(below: 100))
  }

  private var nodes: [NodeID] { fast.nodes }

  mutating func draw(below bound: Int) -> Int {
    drawCount += 1
    return Int(randomness.draw(.differential, ordinal: drawCount, below: UInt64(bound)))
  }

  mutating func anyNode() -> NodeID { NodeID(1 + draw(below: fast.cluster.settings.nodeCount)) }

  /// Returns any node other than the first leader.
  mutating func follower() -> NodeID { NodeID(2 + draw(below: fast.cluster.settings.nodeCount - 1)) }

  mutating func apply(_ input: Input) {
    if case .cut(let links) = input, links.isEmpty { return }
    classic.apply(input)
    fast.apply(input)
  }

  mutating func nextValue() -> String {
    valueCount += 1
    return "v\(valueCount)"
  }

  @discardableResult
  mutating func propose(at node: NodeID) -> String {
    let value: String = nextValue()
    apply(.propose(node: node, value: value))
    return value
  }

  private mutating func dropMessages(exceptTo node: NodeID) {
    classic.dropMessages(exceptTo: node)
    fast.dropMessages(exceptTo: node)
  }

  mutating func wait(milliseconds: Int) {
    classic.play(for: UInt64(milliseconds) * 1000)
    fast.play(for: UInt64(milliseconds) * 1000)
  }
}
