import Raft
import Simulation

extension RandomSchedule {
  /// Ends a schedule by starting a former leader on an empty disk, or on a copy with entries that never committed (rule D6). The node must
  /// apply none of them, halt at the first heartbeat, and stay halted. It comes last, because the cluster cannot get that node back.
  mutating func loseDisk() {
    guard let victim: NodeID = cluster.leader, let members: ConfState = cluster.node(victim)?.confState else { return }
    // With a bug in the protocol, a heartbeat proves nothing.
    guard cluster.running(victim)?.replica.broken.keepsProtocol == true else { return }
    guard members.voters.count >= 3, members.voters.contains(victim), members.voters.allSatisfy(isAlive) else { return }
    depose(victim)
    guard failure == nil, let leader: NodeID = cluster.leader, leader != victim, isAlive(victim) else { return }
    add(.crash(victim, .now))
    add(happens(.isDiskWiped, 300) ? .wipeDisk(victim) : .oldDisk(victim))
    add(.restart(victim))
    if happens(.isAppendFirst, 600) { add(.propose(node: leader, value: nextValue())) }
    deliverAll()
    for _ in 0..<cluster.settings.heartbeatTicks { add(.tick(leader)) }
    deliverAll()
    requireHalt(of: victim)
    crashAndRestart(victim)
    requireHalt(of: victim)
  }

  /// Copies the leader's disk while it has entries that no other node gets, and lets another leader overwrite them.
  private mutating func depose(_ leader: NodeID) {
    let links: [Link] = cluster.nodes.filter { $0.id != leader }.flatMap { Link.both(leader, $0.id) }
    add(.cut(links.sorted()))
    for _ in 0...drawn(.isolatedProposalCount, below: 8) { add(.propose(node: leader, value: nextValue())) }
    persistAll(of: leader)
    add(.copyDisk(leader))
    settle()
    add(.heal)
    settle()
  }

  private mutating func requireHalt(of id: NodeID) {
    if cluster.running(id)?.basicStatus.haltReason == nil { fail(.lostStateUnnoticed(node: id)) }
  }
}
