import Raft
import RaftSimulation

extension Run {
  func impossible(_ reason: String) -> CommandFailure { CommandFailure(.impossible, reason) }

  private func unknownNode(_ id: NodeID) -> CommandFailure {
    impossible("there is no \(nodeName(id)); there are \(nodeNames(cluster.nodes.map(\.id)))")
  }

  private func leader() throws(CommandFailure) -> NodeID {
    guard let leader = cluster.leader else { throw impossible("nobody leads") }
    return leader
  }

  /// The node that a selector means, up or down.
  package func known(_ selector: NodeSelector) throws(CommandFailure) -> NodeID {
    switch selector {
    case .id(let id):
      guard cluster.node(id) != nil else { throw unknownNode(id) }
      return id
    case .leader: return try leader()
    case .follower:
      let leader = cluster.leader
      guard let follower = cluster.nodes.first(where: { $0.isAlive && $0.id != leader }) else {
        throw impossible("there is no live follower")
      }
      return follower.id
    case .all: throw impossible("one node is wanted here")
    }
  }

  /// The node that a selector means, which has to be up.
  func running(_ selector: NodeSelector) throws(CommandFailure) -> NodeID {
    let id = try known(selector)
    guard cluster.node(id)?.isAlive == true else { throw impossible("\(nodeName(id)) is down; restart it first") }
    return id
  }

  /// The node that is up, or all that are.
  func live(_ selector: NodeSelector) throws(CommandFailure) -> [NodeID] {
    if selector == .all { return cluster.nodes.filter(\.isAlive).map(\.id) }
    return [try running(selector)]
  }

  /// The node that is down, or all that are.
  func dead(_ selector: NodeSelector) throws(CommandFailure) -> [NodeID] {
    if selector == .all { return cluster.nodes.filter { !$0.isAlive }.map(\.id) }
    let id = try known(selector)
    if cluster.node(id)?.isAlive == true { throw impossible("\(nodeName(id)) is up already") }
    return [id]
  }

  /// A node whose disk can be replaced.
  func opened(_ selector: NodeSelector) throws(CommandFailure) -> NodeID {
    let id = try known(selector)
    if cluster.node(id)?.isAlive == true { throw impossible("\(nodeName(id)) is up; crash it first") }
    return id
  }

  /// A node that a leader can hand over to.
  func successor(_ selector: NodeSelector) throws(CommandFailure) -> NodeID {
    _ = try leader()
    return try known(selector)
  }

  /// A node for whose disk something waits.
  func writing(_ selector: NodeSelector) throws(CommandFailure) -> NodeID {
    let id = try running(selector)
    if cluster.node(id)?.isDiskStalled == true { throw impossible("the disk of \(nodeName(id)) is stalled; stall \(id) off lets it go on") }
    if cluster.node(id)?.waitingWrites.isEmpty == true { throw impossible("no write waits for the disk of \(nodeName(id))") }
    return id
  }
}

extension Run {
  /// Throws unless there is a leader that can be asked for these changes, and whoever is to leave is there.
  func requireMembers(_ changes: [MemberChange]) throws(CommandFailure) {
    _ = try leader()
    for change in changes where change.kind == .remove && cluster.node(change.node) == nil { throw unknownNode(change.node) }
  }

  /// Throws unless a leader is in a joint configuration.
  func requireJointConfiguration() throws(CommandFailure) {
    let leader = try leader()
    guard cluster.running(leader)?.replica.tracker.config.voters.isJoint == true else {
      throw impossible("the configuration of \(nodeName(leader)) is not joint")
    }
  }

  /// Throws unless the application of a node is held, or is not.
  func requireApplication(at id: NodeID, isHeld: Bool) throws(CommandFailure) {
    if !settings.hasSlowDisks { throw impossible("the application waits beside slow disks only: cluster … slow-disks") }
    if cluster.node(id)?.isApplicationHeld != isHeld {
      throw impossible("the application of \(nodeName(id)) is \(isHeld ? "not held" : "held already")")
    }
  }
}
