import Raft
import Runs
import Simulation

/// The event in which a node dropped a proposal, gave up a fast one, or dropped its handover (rules E4, E7). It is the
/// mishap in the request's record, as a claim.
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

  let request: Request
  var node: NodeID
  let cause: Cause
  let event: Int
  /// Whether rule E7 was off, and would have kept the proposal going.
  var isPreventable: Bool = false
}

extension ProposalEnding {
  /// Returns nil if the request has not ended in one of these ways, or a node is still working on it.
  init?(_ request: Request, in run: Run) {
    let cluster: Cluster = run.cluster
    guard let record = cluster.requestHistory.record(of: request.id), let mishap = record.mishap else { return nil }
    guard let cause = Self.cause(of: mishap, isHandover: record.lostIndex != nil) else { return nil }
    if cluster.nodes.flatMap({ $0.proposedEntries + $0.heldEntries }).contains(where: request.isCarried) { return nil }
    self.init(request: request, node: mishap.node, cause: cause, event: mishap.event)
    if case .compaction = cause { node = request.id.client }
    isPreventable = isPrevented(in: run.at(mishap.event).cluster)
  }

  private static func cause(of mishap: RequestRecord.Mishap, isHandover: Bool) -> Cause? {
    switch mishap.cause {
    case .rejected(let reason): reason.flatMap(refusal).map { isHandover ? .handoverDropped($0) : .dropped($0) }
    case .expired: .expiry
    case .compacted(let index): .compaction(index: index, by: mishap.node)
    case .heldTooLong: .heldTooLong
    case .messageLost, .receiverDown, .crash: nil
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

  private func isPrevented(in cluster: Cluster) -> Bool {
    guard let replica = cluster.replica(of: node), replica.config.rules.boundsProposals, !replica.guardsProposalEndings else {
      return false
    }
    return switch cause {
    case .expiry, .heldTooLong, .dropped: false
    case .handoverDropped: true
    case .compaction(let index, _): replica.config.rules.avoidsStalls && replica.role != .leader && replica.log.firstIndex <= index
    }
  }
}

extension Request {
  func isCarried(by entry: Entry) -> Bool { ApplicationCommand(decoding: entry.data)?.request == id }
}
