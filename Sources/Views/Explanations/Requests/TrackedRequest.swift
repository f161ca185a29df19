import Raft
import Simulation

/// Recognizes a write, a read or a membership change in logs and messages.
package struct TrackedRequest: Sendable {
  package enum Subject: Sendable {
    case write(RequestID)
    case read(number: Int)
    /// The entry has index 0 until a leader appends it.
    case change(Entry)
  }

  package var subject: Subject
  package let node: NodeID
  /// Where it was last proposed or appended, and in the end committed. 0 if it has had no index.
  package var index: LogIndex = 0
  package var isCommitted: Bool = false

  package init(_ record: RequestRecord) {
    switch record.subject {
    case .write(let id): subject = .write(id)
    case .read(let number): subject = .read(number: number)
    }
    node = record.node
    index = record.index
    isCommitted = record.commit != nil
  }

  package init(change: Entry, at node: NodeID) {
    subject = .change(change)
    self.node = node
  }

  /// The position of its record. A membership change has none.
  func position(in cluster: Cluster) -> Int? {
    let records = cluster.requestHistory.records
    switch subject {
    case .write(let id): return records.indices.last { records[$0].subject == .write(id) }
    case .read(let number): return records.indices.last { records[$0].subject == .read(number: number) }
    case .change: return nil
    }
  }

  /// The same request in another state of its run.
  func found(in cluster: Cluster) -> TrackedRequest {
    if let position = position(in: cluster) { return TrackedRequest(cluster.requestHistory.records[position]) }
    var change = self
    change.isCommitted = cluster.commits[index].map { isCopy($0.entry) } == true
    return change
  }

  /// Whether a later state has taken the request to its commit, or from there to its answer.
  func hasSucceeded(in later: Cluster) -> Bool {
    if case .read = subject { return position(in: later).flatMap { later.requestHistory.records[$0].answer } != nil }
    return isCommitted ? later.running(node)?.knownCommit ?? 0 >= index : found(in: later).isCommitted
  }

  package func isCopy(_ entry: Entry) -> Bool {
    switch subject {
    case .write(let id): return entry.isClientsValue && ApplicationCommand.request(in: entry.data) == id
    case .read: return false
    case .change(let own):
      guard entry.kind == own.kind, entry.index == own.index, entry.data == own.data else { return false }
      // Recovery gives an entry a new term, but keeps its content ID.
      return own.content.isNone ? entry.term == own.term : entry.content == own.content
    }
  }

  package func isCarried(by message: Message, in cluster: Cluster) -> Bool {
    if let read = pendingRead(in: cluster) { return message.carries(read) }
    return message.entries.contains { entry in
      guard entry.lacksPayload else { return isCopy(entry) }
      // A vote by ID (rule E2) stands for what its sender holds.
      guard let held = cluster.node(message.from)?.entry(at: entry.index) else { return false }
      return held.content == entry.content && isCopy(held)
    }
  }

  package func pendingRead(in cluster: Cluster) -> ReadRequest? {
    if case .read(let number) = subject { cluster.pendingRead(number) } else { nil }
  }

  /// Where a node's log has the value, at an index that has not gone to another.
  package func logIndex(at node: SimulatedNode, in cluster: Cluster) -> LogIndex? {
    let firstOpen = cluster.commits.lastIndex + 1
    let isIndexValid = isCommitted || index >= firstOpen
    if isIndexValid && node.logEntry(at: index).map(isCopy) == true { return index }
    return isCommitted ? nil : node.logEntries(from: firstOpen).first(where: isCopy)?.index
  }
}
