import Raft
import Simulation

extension ClaimCheck {
  func readLost(_ read: Int) -> Bool {
    read >= 1 && read <= cluster.readCount && cluster.pendingRead(read) == nil
      && Claim.notYet(subject: .read(read)).holds(in: cluster)
  }

  func readDropped(_ number: Int, _ ticks: Int) -> Bool {
    guard let read = cluster.pendingRead(number), read.index == nil, ticks == cluster.settings.electionTicks else { return false }
    return cluster.leader(queuing: read) == nil && !cluster.network.messages.contains { $0.message.carries(read) }
  }

  func readAwaitsApply(_ number: Int, _ node: NodeID, _ index: LogIndex, _ applied: LogIndex) -> Bool {
    cluster.pendingRead(number).map { $0.node == node && $0.index == index } == true && applied < index
      && cluster.node(node)?.application.appliedIndex == applied
  }

  func readAwaitsNoop(_ number: Int, _ leader: NodeID, _ noop: LogIndex) -> Bool {
    cluster.pendingRead(number).map { cluster.isPostponed($0, at: leader) } == true
      && cluster.replica(of: leader).map { $0.leadership?.fast.noop == noop && $0.log.committed < noop } == true
  }

  func readHeld(_ number: Int, _ leader: NodeID, _ index: LogIndex) -> Bool {
    cluster.pendingRead(number).flatMap { cluster.index(holding: $0, at: leader) } == index
      && cluster.running(leader).map { $0.knownCommit < index } == true
  }
}
