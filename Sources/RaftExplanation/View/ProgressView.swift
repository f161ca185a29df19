import Raft

/// The leader's replication progress for one node.
public struct ProgressView: Hashable, Sendable {
  /// The highest index at which the node's log is known to match the leader's.
  public var match: LogIndex
  /// The index of the next entry to send.
  public var next: LogIndex
  public var state: ProgressState
  /// Whether replication to the node is paused.
  public var isPaused: Bool
  /// The number of appends in flight.
  public var inflightCount: Int
  /// The index of the snapshot that the node must restore before replication resumes, or 0 if there is none.
  public var pendingSnapshot: LogIndex

  init(_ progress: PeerProgress) {
    match = progress.match
    next = progress.next
    state = progress.state
    isPaused = progress.isPaused
    inflightCount = progress.inflights.count
    pendingSnapshot = progress.pendingSnapshot
  }

  /// The state's name: `replicate`, `probe` or `snapshot`.
  public var stateText: String { String("\(state)".dropFirst(5)).lowercased() }

  /// A full description, such as `match 3, next 5, replicate, 1 in flight, paused`.
  public var text: String {
    var parts = ["match \(match)", "next \(next)", stateText]
    if pendingSnapshot > 0 { parts[2] += " at \(pendingSnapshot)" }
    if inflightCount > 0 { parts.append("\(inflightCount) in flight") }
    if isPaused { parts.append("paused") }
    return parts.joined(separator: ", ")
  }
}
