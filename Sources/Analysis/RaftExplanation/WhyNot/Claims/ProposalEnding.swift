import Raft
import RaftSession
import RaftSimulation

/// The event in which a node dropped a proposal, gave up a fast one, or dropped its handover (rules E4, E7).
struct ProposalEnding: Hashable, Sendable {
  enum Cause: Hashable, Sendable {
    case expiry
    case compaction(index: LogIndex, by: NodeID)
    case handoverDropped(Refusal)
    case heldTooLong
    /// The proposal never used the fast track.
    case dropped(Refusal)
  }

  enum Refusal: Hashable, Sendable { case transfer, fullLog, noLeader, removed }

  private static let eventCountMax: Int = 4096

  let request: Request
  let node: NodeID
  let cause: Cause
  let event: Int
  /// Whether rule E7 was off, and would have kept the proposal going.
  var isPreventable: Bool = false

  /// Checks what the present state can show: that no node is still working on the proposal.
  func holds(in cluster: Cluster) -> Bool {
    let open = cluster.nodes.flatMap { $0.proposedEntries + $0.heldEntries }
    return request.event <= event && event <= cluster.eventCount && !open.contains(where: request.isCarried)
  }
}

extension ProposalEnding {
  /// Returns nil if the request has not ended in one of these ways.
  static func find(for request: Request, in run: Run) -> ProposalEnding? {
    var content: ContentID?
    for case .decision(_, .fastProposed(_, let proposed, 1)) in run.record(of: request.event)?.facts ?? [] { content = proposed }
    let records = run.records(request.event...min(run.cursor, request.event + eventCountMax))
    guard let content else { return drop(of: request, in: records) }
    for record in records {
      for fact in record.facts {
        guard let (node, cause) = ending(fact, in: record, of: request, content) else { continue }
        var ending = ProposalEnding(request: request, node: node, cause: cause, event: record.number)
        let cluster = run.at(record.number).cluster
        // Another handover of the same proposer may have expired.
        guard ending.holds(in: cluster) else { continue }
        if cause == .heldTooLong && ending.wasNotHeld(in: run) { continue }
        ending.isPreventable = ending.isPrevented(in: cluster)
        return ending
      }
    }
    return nil
  }

  /// Finds where a proposal on the classic track was dropped: by the node that the client asked, or by one that it was forwarded to.
  private static func drop(of request: Request, in records: [EventRecord]) -> ProposalEnding? {
    for record in records {
      let message = record.delivered?.message
      let isForwarded = message?.kind == .propose && message?.entries.contains(where: request.isCarried) == true
      guard record.number == request.event || isForwarded else { continue }
      for case .denied(let node, let reason) in record.facts {
        return refusal(reason).map { ProposalEnding(request: request, node: node, cause: .dropped($0), event: record.number) }
      }
    }
    return nil
  }

  private static func ending(_ fact: Fact, in record: EventRecord, of request: Request, _ content: ContentID) -> (NodeID, Cause)? {
    let message = record.delivered?.message
    switch fact {
    case .decision(let node, .proposalSettled(.unknown(content, let index))):
      if record.facts.hasTick { return (node, .expiry) }
      guard let message, message.kind == .snapshot || message.reject else { return (node, .compaction(index: index, by: node)) }
      return (node, .compaction(index: index, by: message.from))
    case .direct(let node, DirectFact(.handoverExpired(proposer: request.id.client))): return (node, .heldTooLong)
    case .denied(let node, let reason):
      guard let message, message.kind == .propose, message.entries.contains(where: request.isCarried) else { return nil }
      return refusal(reason).map { (node, .handoverDropped($0)) }
    default: return nil
    }
  }

  private static func refusal(_ reason: RejectionReason) -> Refusal? {
    switch reason {
    case .handingOver: .transfer
    case .tailFull: .fullLog
    case .noLeader: .noLeader
    case .removed: .removed
    default: nil
    }
  }

  private func wasNotHeld(in run: Run) -> Bool {
    run.at(event - 1).cluster.node(node)?.heldEntries.contains(where: request.isCarried) != true
  }

  private func isPrevented(in cluster: Cluster) -> Bool {
    guard let replica = cluster.replica(of: node), replica.config.boundsProposals, !replica.guardsProposalEndings else { return false }
    return switch cause {
    case .expiry, .heldTooLong, .dropped: false
    case .handoverDropped: true
    case .compaction(let index, _): replica.config.avoidsStalls && replica.role != .leader && replica.log.firstIndex <= index
    }
  }
}

extension Request {
  func isCarried(by entry: Entry) -> Bool { ApplicationCommand(decoding: entry.data)?.request == id }
}
