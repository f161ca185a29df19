import Raft
import Runs
import Simulation

@testable import Explanations

extension Transition {
  func handovers(_ node: Replica, _ proposer: NodeID) -> Int { node.direct.heldHandovers.count { $0.from == proposer } }

  func isUncounted(by node: Replica, _ reason: UncountedCopy) -> Bool {
    switch reason {
    case .alreadyCommitted: message.map { $0.index <= node.log.knownCommit } == true
    case .settingOff: !node.config.rules.commitsDirectly
    case .laterTerm: now(node.id) { $0.term < message?.term ?? 0 }
    case .notFollower: node.role != .follower
    case .nothingNew: message?.kind == .fastVote && now(node.id) { $0.log.knownCommit == node.log.knownCommit }
    }
  }

  func arrives(_ kind: MessageKind, from voter: NodeID, at id: NodeID) -> Bool {
    voter == id || message.map { $0.isCopy && $0.kind == kind && $0.from == voter && $0.to == id } == true
  }

  func learnsCommit(of index: LogIndex, _ id: NodeID) -> Bool {
    was(id) { $0.log.knownCommit < index } && now(id) { $0.role == .follower && $0.log.fast >= index && $0.log.committed < index }
  }

  /// Recounts from the copies that the network has delivered in the node's term, and from its own disk.
  func isCount(_ count: QuorumCount, on track: CommitTrack, of index: LogIndex, at id: NodeID) -> Bool {
    let term = max(before.running(id)?.term ?? 0, message?.term ?? 0)
    let copies = run.records(1...record.number).compactMap { $0.delivered?.message }.filter { $0.isCopy && $0.to == id && $0.term == term }
    func hasReplied(_ voter: NodeID) -> Bool {
      if voter == id, let disk = after.node(id)?.disk {
        return disk.lastIndex() >= index || track == .fast && disk.slots.contains { $0.index == index }
      }
      let isVote = track == .fast && ![before, after].contains { $0.replica(of: id)?.leader == voter }
      return copies.contains { $0.from == voter && (isVote ? $0.carries(index: index) : $0.kind == .appendResponse && $0.index >= index) }
    }
    let voters = count.incoming.voters.count
    let needed = track == .fast ? (3 * voters + 3) / 4 : voters / 2 + 1
    return count.incoming.needed == needed && count.agreeing.allSatisfy(hasReplied)
  }

  func refuses(_ node: Replica, _ reason: ProposalRefusal) -> Bool {
    switch reason {
    case .noLeader: node.leader == noNode
    case .forwardingDisabled: node.config.disableProposalForwarding
    case .removed: node.tracker.progress[node.id] == nil
    case .transferUnderWay(let successor): node.transferee == successor
    case .uncommittedTailFull(let size): node.role == .leader && node.config.uncommittedEntriesSizeMax == size
    }
  }
}
