import Raft
import Runs
import Simulation

// These remarks read the states around the event. That replays the run, so it is done only for explanations.
extension EventAnalysis {
  private var before: Cluster { run.at(record.number - 1).cluster }
  private var after: Cluster { run.at(record.number).cluster }

  /// Whether the event is a client's proposal, as opposed to one that another node has forwarded.
  private var isRequest: Bool { if case .requested? = record.facts.first { true } else { false } }

  func proposalRemarks(on fact: Fact) -> [EventClaim] {
    guard run.settings.fastPath else { return [] }
    func claims(_ node: NodeID, _ remarks: [ProposalRemark]) -> [EventClaim] { remarks.map { .proposal(node: node, remark: $0) } }
    switch fact {
    case .decision(let node, let decision): return claims(node, remarks(after: decision, at: node))
    case .delivered(let item) where item.message.kind == .fastVote && item.message.reject:
      return claims(item.message.to, postponedProposals(of: item.message.to))
    case .crashed(let node, .now):
      let contents = before.replica(of: node)?.proposer.pending.map { $0.entry.content } ?? []
      return contents.isEmpty ? [] : claims(node, [.forgetsProposals(contents: contents)])
    default: return []
    }
  }

  private func remarks(after decision: Decision, at id: NodeID) -> [ProposalRemark] {
    switch decision {
    case .appended(_, _, _, .proposal): isRequest && after.fastProposalsOn ? [.leaderProposes] : []
    case .fastVoteCounted(let index, _, let content, _, _, _): missingPayload(of: content, at: index, leader: id)
    case .frontiersLearned, .committedFast, .committedClassic, .committedByAcknowledgements, .committedByVotes: postponedProposals(of: id)
    case .slotFilled where record.context.summary(of: id)?.role == .leader: after.replica(of: id).map(transfer) ?? []
    default: []
    }
  }

  private func transfer(at leader: Replica) -> [ProposalRemark] {
    let isWaiting = leader.transferee != noNode && !leader.broken.contains(.decidesDuringTransfer)
    return isWaiting ? [.transferring(to: leader.transferee)] : []
  }

  private func missingPayload(of content: ContentID, at index: LogIndex, leader id: NodeID) -> [ProposalRemark] {
    guard record.delivered?.message.entries.contains(where: { $0.lacksPayload }) == true else { return [] }
    let cluster = after
    guard let leader = cluster.replica(of: id), index > leader.log.lastIndex, leader.slots.entry(at: index)?.content != content,
      cluster.tally(at: index, of: id)?.candidates.first(where: { $0.content == content })?.entry.lacksPayload == true
    else { return [] }
    let lack = ProposalRemark.lacksPayload(index: index, content: content)
    // With a value of its own at that index, the leader need not wait for this one.
    if leader.slots.entry(at: index) != nil { return [lack] }
    var ways: [ProposalRemark] = []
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

  /// The proposals that lost their indexes in this event and were not sent again.
  private func postponedProposals(of id: NodeID) -> [ProposalRemark] {
    guard let node = after.replica(of: id) else { return [] }
    let waiting = node.proposer.pending.filter { $0.entry.index == 0 }.map { $0.entry.content }
    guard !waiting.isEmpty, let earlier = before.replica(of: id)?.proposer.pending else { return [] }
    let lost = earlier.map { $0.entry }.filter { $0.index != 0 && waiting.contains($0.content) }
    guard !lost.isEmpty, !node.broken.contains(.refusalMovesProposal) else { return [] }
    let losses = lost.map { ProposalRemark.lostIndex(index: $0.index, content: $0.content) }
    if node.config.rules.boundsProposals { return losses + transfer(at: node) }
    return node.config.rules.yieldsUnderContention || node.config.rules.avoidsStalls ? losses : losses + [.backsOff]
  }
}
