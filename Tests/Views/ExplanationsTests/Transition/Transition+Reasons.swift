import Simulation

@testable import Explanations
@testable import Raft

extension Transition {
  func holds(_ reason: ChoiceReason, at id: NodeID) -> Bool {
    switch reason {
    case .staleEntry(let index), .decidesOverStaleEntry(let index):
      was(id) { $0.slots.isFilled(at: index) && !$0.slots.fresh.contains(index) }
    case .removed: was(id) { !$0.tracker.progress.ids.contains(id) }
    case .behind(let taken, let last): was(id) { $0.proposer.taken == taken && $0.log.lastIndex == last && last < taken }
    case .missedHeartbeats(let ticks): was(id) { $0.electionElapsed == ticks && ticks > 2 * $0.config.heartbeatTicks }
    case .noMoveOffer: was(id) { $0.config.rules.movesLosers && !$0.proposer.isMoveOffered }
    case .steppedAside(.fewVoters): was(id) { $0.tracker.config.voters.incoming.voters.count <= 3 && $0.config.rules.commitsDirectly }
    case .steppedAside(let cause): was(id) { $0.proposer.contention.steppingAsideCause == cause && !$0.proposer.contention.isQuiet }
    case .ownProposal(let index): after.running(id)?.fastStatus.pending.contains { $0.index == index } == true
    case .selfApproved(let index, let content): ever(id) { $0.slots.entry(at: index)?.content == content }
    case .reportedTaken(let index): ever(id) { $0.proposer.taken >= index }
    case .roomForForwarded(let first, let last):
      now(id) { $0.log.lastIndex + 1 == first && $0.proposer.contention.unplacedCount == Int(last - first + 1) }
    case .roomForMoved(let index):
      after.commits.records.contains { $0.entry.content.isMoved && $0.entry.content.node == id && $0.index <= index }
    case .aimsAhead(let losses): losses > 1 && was(id) { $0.proposer.pending.contains { $0.attempt == losses } }
    case .heldRead(let index):
      was(id) { $0.log.knownCommit < index && $0.leadership?.direct.released ?? 0 >= index } && now(id) { $0.log.knownCommit >= index }
    case .outlastsCompaction(let index):
      message.flatMap { after.node($0.from) }?.firstLogIndex ?? 0 > index
        && after.node(id)?.proposedEntries.contains { $0.index == index } == true
    case .withholdsStaleVote(let index):
      was(id) { !$0.isFresh(at: index) }
        && !sent.contains { $0.message.kind == .fastVote && $0.message.entries.contains { $0.index == index } }
    }
  }

  func holds(_ remark: ProposalRemark, at id: NodeID) -> Bool {
    switch remark {
    case .leaderProposes: was(id) { $0.role == .leader } && !sent.contains { $0.message.kind == .fastProposal }
    case .lacksPayload(let index, let content):
      after.node(id)?.entry(at: index)?.content != content
        && message?.entries.contains { $0.content == content && $0.lacksPayload } == true
    case .payloadRequested(let voter, let number, let status):
      isInNetwork(number, status) { $0.isPayloadRequest && $0.from == id && $0.to == voter }
    case .payloadSent(let sender, let number, let status):
      isInNetwork(number, status) { $0.from == sender && $0.to == id && $0.entries.contains { !$0.lacksPayload } }
    case .payloadNotInFlight(let index, let content):
      !after.network.messages.map(\.message).contains { message in
        let entry = message.entries.first { $0.index == index && $0.content == content }
        return message.isPayloadRequest
          ? entry != nil && message.from == id : message.kind == .fastProposal && message.to == id && entry != nil
      }
    case .transferring(let successor): now(id) { $0.role == .leader && $0.transferee == successor }
    case .lostIndex(let index, let content):
      after.commits[index].map { $0.entry.content != content } == true
        && now(id) { $0.proposer.pending.contains { $0.entry.content == content && $0.lostAt == index } }
    case .backsOff: now(id) { $0.proposer.pending.contains { $0.lostAt != nil && $0.ticks > 0 } }
    case .forgetsProposals(let contents):
      before.running(id)?.fastStatus.pending.map(\.content) == contents && after.replica(of: id)?.proposer.pendingCount ?? 0 == 0
    }
  }

  private func isInNetwork(_ number: MessageNumber, _ status: MessageStatus, _ test: (Message) -> Bool) -> Bool {
    after.network.message(number).map { after.network.status(of: $0) == status && test($0.message) } ?? false
  }
}
