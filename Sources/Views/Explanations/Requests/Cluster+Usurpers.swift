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
  }

  package func usurpation(by request: RequestRecord) -> Usurpation? {
    guard !violations.isEmpty, request.commit == nil, let displaced = commits[request.index] else { return nil }
    let tracked = TrackedRequest(request)
    let holders = nodes.filter { $0.logEntry(at: request.index).map(tracked.isCopy) == true }
    let isCommitted = holders.contains { $0.knownCommit >= request.index }
    guard isCommitted || holders.contains(where: { $0.id == leader }) else { return nil }
    return Usurpation(displaced: displaced, isCommitted: isCommitted)
  }

  /// Whether the request can no longer succeed.
  package func isLost(_ request: RequestRecord) -> Bool { request.commit == nil && request.loss != nil && usurpation(by: request) == nil }
}
