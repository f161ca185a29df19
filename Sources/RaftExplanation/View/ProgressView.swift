import Raft

/// How a leader replicates to a node.
public struct ProgressView: Hashable, Sendable {
  /// Up to where the node's log is known to be the leader's.
  public var match: LogIndex
  /// What is sent next.
  public var next: LogIndex
  /// How it is sent.
  public var state: ProgressState
  /// Whether nothing is sent for now.
  public var isPaused: Bool
  /// How many appends are on their way.
  public var inflightCount: Int
  /// The index of the snapshot that the node is to restore first, or 0.
  public var pendingSnapshot: LogIndex

  init(_ progress: PeerProgress) {
    match = progress.match
    next = progress.next
    state = progress.state
    isPaused = progress.isPaused
    inflightCount = progress.inflights.count
    pendingSnapshot = progress.pendingSnapshot
  }

  /// The state in a word: `replicate`, `probe`, `snapshot`.
  public var stateText: String { String("\(state)".dropFirst(5)).lowercased() }

  /// The same in few words: `match 3 next 5 replicate 1 sent`.
  public var shortText: String {
    let more = isPaused ? " paused" : inflightCount > 0 ? " \(inflightCount) sent" : ""
    return "match \(match) next \(next) \(stateText)\(more)"
  }

  /// All of it in words: `matches 3, next 5, replicate, 1 in flight, paused`.
  public var text: String {
    var parts = ["matches \(match)", "next \(next)", stateText]
    if pendingSnapshot > 0 { parts[2] += " at \(pendingSnapshot)" }
    if inflightCount > 0 { parts.append("\(inflightCount) in flight") }
    if isPaused { parts.append("paused") }
    return parts.joined(separator: ", ")
  }
}
