import Raft
import Runs
import Simulation

@testable import Explanations

extension Transition {
  func holds(_ step: DirectStep, of id: NodeID) -> Bool {
    func handovers(_ node: Replica, _ proposer: NodeID) -> Int { node.direct.heldHandovers.count { $0.from == proposer } }
    switch step {
    case .released(let index, let proposer):
      return proposer != id && was(id) { $0.log.lastIndex < index } && now(id) { $0.leadership?.direct.released ?? 0 >= index }
    case .acknowledgementCounted(let index, let voter, let count):
      return arrives(.appendResponse, from: voter, at: id) && isCount(count, on: .classic, of: index, at: id)
    case .voteCounted(let index, let voter, let count):
      return arrives(.fastVote, from: voter, at: id) && isCount(count, on: .fast, of: index, at: id)
    case .committedByAcknowledgements(_, let index, let count):
      return count.isReached && learnsCommit(of: index, id) && isCount(count, on: .classic, of: index, at: id)
    case .committedByVotes(let index, let count):
      return count.isReached && learnsCommit(of: index, id) && isCount(count, on: .fast, of: index, at: id)
    case .readHeld(let index, _):
      return now(id) { $0.log.knownCommit < index && $0.leadership?.direct.heldReads.contains { $0.index == index } == true }
    case .votesExpired(let index):
      return record.facts.hasTick && before.tally(at: index, of: id) != nil && was(id) { $0.log.lastIndex < index }
    case .handoverHeld(let proposer, let reason):
      return message?.from == proposer && now(id) { handovers($0, proposer) > 0 && refuses($0, reason) }
    case .handoverResumed(let proposer):
      let isAppended = now(id) { $0.role == .leader && $0.log.lastIndex > before.node(id)?.lastLogIndex ?? 0 }
      return was(id) { handovers($0, proposer) > 0 } && (isAppended || sends(id) { $0.kind == .propose && $0.from == proposer })
    case .movesOffered(let isOffered):
      return was(id) { $0.leadership?.moves.isOffered != isOffered } && now(id) { $0.leadership?.moves.isOffered != !isOffered }
    case .moved(let content, let from, let to):
      return from < to && now(id) { $0.log.entry(at: from)?.content != content && $0.log.entry(at: to)?.content == content.moved }
    case .moveRefused(let content, _): return !after.commits.records.contains { $0.entry.content == content.moved }
    case .handoverExpired(let proposer):
      return record.facts.hasTick && was(id) { old in now(id) { handovers($0, proposer) < handovers(old, proposer) } }
    }
  }

  func isUncounted(by node: Replica, _ reason: UncountedCopy) -> Bool {
    switch reason {
    case .alreadyCommitted: message.map { $0.index <= node.log.knownCommit } == true
    case .settingOff: !node.config.rules.commitsDirectly
    case .laterTerm: now(node.id) { $0.term < message?.term ?? 0 }
    case .notFollower: node.role != .follower
    case .nothingNew: message?.kind == .fastVote && now(node.id) { $0.log.knownCommit == node.log.knownCommit }
    }
  }

  private func arrives(_ kind: MessageKind, from voter: NodeID, at id: NodeID) -> Bool {
    voter == id || message.map { $0.isCopy && $0.kind == kind && $0.from == voter && $0.to == id } == true
  }

  private func learnsCommit(of index: LogIndex, _ id: NodeID) -> Bool {
    was(id) { $0.log.knownCommit < index } && now(id) { $0.role == .follower && $0.log.fast >= index && $0.log.committed < index }
  }

  /// Recounts from the copies that the network has delivered in the node's term, and from its own disk.
  private func isCount(_ count: QuorumCount, on track: CommitTrack, of index: LogIndex, at id: NodeID) -> Bool {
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

  private func refuses(_ node: Replica, _ reason: ProposalRefusal) -> Bool {
    switch reason {
    case .noLeader: node.leader == noNode
    case .forwardingDisabled: node.config.disableProposalForwarding
    case .removed: node.tracker.progress[node.id] == nil
    case .transferUnderWay(let successor): node.transferee == successor
    case .uncommittedTailFull(let size): node.role == .leader && node.config.uncommittedEntriesSizeMax == size
    }
  }
}
