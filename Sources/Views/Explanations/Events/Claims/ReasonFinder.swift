import Raft
import Runs
import Simulation

/// Finds the ``ChoiceReason``s for a fact in the node's state. This replays the run, so it is done only for explanations.
struct ReasonFinder {
  let run: Run
  let record: EventRecord

  private var before: Cluster { run.at(record.number - 1).cluster }
  private var after: Cluster { run.at(record.number).cluster }

  /// Whether the event is a client's proposal, as opposed to one that another node has forwarded.
  private var isRequest: Bool { if case .requested? = record.facts.first { true } else { false } }

  func claims(about fact: Fact) -> [EventClaim] {
    guard run.settings.fastPath else { return [] }
    func claims(_ node: NodeID, _ reasons: [ChoiceReason]) -> [EventClaim] { reasons.map { .reason(node: node, reason: $0) } }
    switch fact {
    case .decision(let node, let decision): return claims(node, reasons(for: decision, at: node))
    case .forwarded(let node, _, .proposal) where isRequest: return claims(node, reasonsToForward(at: node))
    case .delivered(let item) where item.message.kind == .fastVote && item.message.reject:
      return claims(item.message.to, postponedProposals(of: item.message.to) + compactedIndex(in: item.message))
    case .crashed(let node, .now):
      let contents = before.replica(of: node)?.proposer.pending.map { $0.entry.content } ?? []
      return contents.isEmpty ? [] : claims(node, [.forgetsProposals(contents: contents)])
    default: return []
    }
  }

  private func reasons(for decision: Decision, at id: NodeID) -> [ChoiceReason] {
    switch decision {
    case .appended(_, _, _, .proposal): return isRequest && after.fastProposalsOn ? [.leaderProposes] : []
    case .fastProposed(let index, _, let attempt): return reasonsToSkip(to: index, attempt: attempt, at: id)
    case .fastVoteCounted(let index, _, let content, _, _, _): return missingPayload(of: content, at: index, leader: id)
    case .frontiersLearned, .committedFast, .committedClassic, .committedByAcknowledgements, .committedByVotes:
      return postponedProposals(of: id)
    case .slotFilled where record.context.summary(of: id)?.role == .leader: return after.replica(of: id).map(transfer) ?? []
    case .slotTaken(let index, _, _):
      guard let node = after.replica(of: id), Self.isStale(index, at: node) else { return [] }
      return [.withholdsStaleVote(index: index)]
    case .decided(let index, _, _, _, let ownSlot, _, .overdue(0)) where !ownSlot.isNone:
      guard let node = before.replica(of: id), Self.isStale(index, at: node) else { return [] }
      return node.slots.entry(at: index)?.content == ownSlot ? [] : [.decidesOverStaleEntry(index: index)]
    default: return []
    }
  }

  private static func isStale(_ index: LogIndex, at node: Replica) -> Bool {
    node.slots.entry(at: index) != nil && !node.isFresh(at: index)
  }

  private func transfer(at leader: Replica) -> [ChoiceReason] {
    let isWaiting = leader.transferee != noNode && !leader.broken.contains(.decidesDuringTransfer)
    return isWaiting ? [.transferring(to: leader.transferee)] : []
  }

  /// Forwarding changes nothing that the node's choice depends on, so the node still gives the same reason.
  private func reasonsToForward(at id: NodeID) -> [ChoiceReason] {
    guard var node = after.replica(of: id) else { return [] }
    switch node.reasonToPreferLeader() {
    case .staleEntries: return node.slots.entries.filter { !node.isFresh(at: $0.index) }.prefix(1).map { .staleEntry(index: $0.index) }
    case .removed: return [.removed]
    case .behind: return [.behind(taken: node.proposer.taken, last: node.log.lastIndex)]
    case .missedHeartbeats: return [.missedHeartbeats(ticks: node.electionElapsed)]
    case .noMoveOffer: return [.noMoveOffer]
    case nil: return []
    }
  }

  /// Why a proposal does not target the index that follows the node's log (rule L6).
  private func reasonsToSkip(to index: LogIndex, attempt: Int, at id: NodeID) -> [ChoiceReason] {
    guard let node = after.replica(of: id), index > node.log.lastIndex + 1 else { return [] }
    let previous = index - 1
    if node.proposer.pending.contains(where: { $0.entry.index == previous }) { return [.ownProposal(index: previous)] }
    if let slot = node.slots.entry(at: previous) { return [.selfApproved(index: previous, content: slot.content)] }
    if node.proposer.taken >= previous { return [.reportedTaken(index: previous)] }
    if node.proposer.reserved == previous { return [.roomForMoved(index: previous)] }
    let yields = node.config.rules.yieldsUnderContention
    if attempt > 2 && node.role == .follower && (yields || node.config.rules.avoidsStalls) { return [.aimsAhead(losses: attempt - 1)] }
    // The core does not expose its count of forwarded proposals. A retry can also follow a reported commit or be limited by the window.
    let hasNoOtherReason = attempt == 1 || (!node.config.rules.avoidsStalls && node.slots.lastIndex < index)
    return yields && hasNoOtherReason ? [.roomForForwarded(first: node.log.lastIndex + 1, last: previous)] : []
  }

  private func missingPayload(of content: ContentID, at index: LogIndex, leader id: NodeID) -> [ChoiceReason] {
    guard record.delivered?.message.entries.contains(where: { $0.lacksPayload }) == true else { return [] }
    let cluster = after
    guard let leader = cluster.replica(of: id), index > leader.log.lastIndex, leader.slots.entry(at: index)?.content != content,
      cluster.tally(at: index, of: id)?.candidates.first(where: { $0.content == content })?.entry.lacksPayload == true
    else { return [] }
    let lack = ChoiceReason.lacksPayload(index: index, content: content)
    // With a value of its own at that index, the leader need not wait for this one.
    if leader.slots.entry(at: index) != nil { return [lack] }
    var ways: [ChoiceReason] = []
    for item in cluster.network.messages where [.fastProposal, .fastVote].contains(item.message.kind) {
      guard let entry = item.message.entries.first(where: { $0.index == index && $0.content == content }) else { continue }
      let status = cluster.network.status(of: item)
      if item.sender == id && item.message.isPayloadRequest {
        ways.append(.payloadRequested(voter: item.message.to, message: item.number, status: status))
      } else if item.message.to == id && !item.message.reject && !entry.lacksPayload {
        ways.append(.payloadSent(sender: item.sender, message: item.number, status: status))
      }
    }
    return [lack] + (ways.isEmpty ? [.payloadNotInFlight(index: index, content: content)] : Array(ways.suffix(2)))
  }

  private func compactedIndex(in rejection: Message) -> [ChoiceReason] {
    guard rejection.entries.isEmpty, rejection.index <= rejection.fastCommit, let node = after.replica(of: rejection.to) else { return [] }
    let isOpen = node.proposer.pending.contains { $0.entry.index == rejection.index }
    return isOpen && node.guardsProposalEndings ? [.outlastsCompaction(index: rejection.index)] : []
  }

  /// The proposals that lost their indexes in this event and were not sent again.
  private func postponedProposals(of id: NodeID) -> [ChoiceReason] {
    guard let node = after.replica(of: id) else { return [] }
    let waiting = node.proposer.pending.filter { $0.entry.index == 0 }.map { $0.entry.content }
    guard !waiting.isEmpty, let earlier = before.replica(of: id)?.proposer.pending else { return [] }
    let lost = earlier.map { $0.entry }.filter { $0.index != 0 && waiting.contains($0.content) }
    guard !lost.isEmpty, !node.broken.contains(.refusalMovesProposal) else { return [] }
    let losses = lost.map { ChoiceReason.lostIndex(index: $0.index, content: $0.content) }
    if node.config.rules.boundsProposals { return losses + transfer(at: node) }
    return node.config.rules.yieldsUnderContention || node.config.rules.avoidsStalls ? losses : losses + [.backsOff]
  }
}
