import Raft
import Runs
import Simulation

// With a rule switched off, a value can take an index at which another was committed. The history of requests knows only the first.
extension Cluster {
  /// A value that stands where another was committed.
  package struct Usurpation: Sendable {
    package let displaced: CommitRecord
    /// Whether a node has committed it there too.
    package let isCommitted: Bool
    /// Whether its proposer has, and so has answered its client.
    package let isAnswered: Bool
  }

  package func usurpation(by request: RequestRecord) -> Usurpation? {
    guard !violations.isEmpty, request.commit == nil, let displaced = commits[request.index] else { return nil }
    let tracked = TrackedRequest(request)
    let holders = nodes.filter { $0.logEntry(at: request.index).map(tracked.isCopy) == true }
    let committers = holders.filter { $0.knownCommit >= request.index }
    let isCommitted: Bool = !committers.isEmpty
    guard isCommitted || holders.contains(where: { $0.id == leader }) else { return nil }
    return Usurpation(displaced: displaced, isCommitted: isCommitted, isAnswered: committers.contains { $0.id == request.node })
  }

  package func isAnswered(_ request: RequestRecord) -> Bool { request.answer != nil || usurpation(by: request)?.isAnswered == true }

  /// Whether the request can no longer succeed.
  package func isLost(_ request: RequestRecord) -> Bool { request.commit == nil && request.loss != nil && usurpation(by: request) == nil }
}
