import Raft

/// The indexes that one node may have been using when the program panicked on an index out of range.
struct IndexSuspects {
  struct Suspect {
    let position: Int32
    let node: Node
    let text: String
  }

  /// How many events other threads may print between the cause of a panic and its message.
  static let eventsDuringPanic: Int = 8
  /// How far to look back for requests that the node is still handling.
  private static let recentLinesMax: Int = 32

  private let stall: Stall
  private var replay: Replay { stall.replay }
  private let node: Node
  private let state: NodeState
  private let lastIndex: Int
  private var snapshotIndex: Int { state.log.snapshotIndex }

  /// Returns nil if the end of the node's log is unknown.
  init?(of node: Node, _ stall: Stall) {
    self.stall = stall
    self.node = node
    state = stall.state(of: node)
    guard let lastIndex = stall.replay.logs.lastIndex(of: state.log) else { return nil }
    self.lastIndex = lastIndex
  }

  var all: [Suspect] {
    [requestOutsideLog, commitOutsideLog, appliedBeforeSnapshot, appliedNotRestored, followerBeforeSnapshot, nextIndexBeingLowered]
      .compactMap { $0 }
  }

  /// An index that is off by one shows when the node handles a request for its last entry, or when its log is empty.
  var offByOne: Suspect? {
    let position = stall.lastPosition(of: node)
    if let latest = unansweredRequests.first, latest.received == position, latest.request.details.prevIndex == lastIndex {
      return suspect("and it is handling a request for index \(lastIndex)")
    }
    return lastIndex == 0 ? Suspect(position: position, node: node, text: logExtent) : nil
  }

  /// A trace does not show nextIndex and matchIndex, so they are suspects if the panic's index fits a leader's log.
  var leaderProgress: Suspect? {
    guard state.role == .leader, let badIndex = BadIndex(replay.events) else { return nil }
    switch badIndex {
    case .negative:
      return suspect("and as leader it may be using a nextIndex or matchIndex that lies before the log")
    case .beyond(let length):
      let placeholderCount = length - (lastIndex - snapshotIndex)
      guard placeholderCount == 0 || placeholderCount == 1 else { return nil }
      return suspect("and as leader it may have raised a nextIndex or matchIndex beyond the log")
    }
  }

  private var requestOutsideLog: Suspect? {
    for (received, request) in unansweredRequests {
      let details = request.details
      guard let index = request.kind == .snapshot ? details.lastIndex : details.prevIndex else { continue }
      let isCompacted = snapshotIndex > 0 && index <= snapshotIndex
      if isCompacted || index > lastIndex { return suspect("and it is handling a request for index \(index)", at: received) }
      if let commit = details.commit, commit > lastIndex {
        return suspect("and it is handling an append with commit index \(commit)", at: received)
      }
      // Go says "with length 0" when a handler reads the first entry of an empty append.
      if details.entryCount == 0 && stall.failure(mentions: "withlength") && isJustBeforePanic(received) {
        let text = "\(replay.name(node)) is handling an append that has no entries, after index \(index)"
        return Suspect(position: received, node: node, text: text)
      }
    }
    return nil
  }

  private var commitOutsideLog: Suspect? {
    guard let commit = state.commit else { return nil }
    // Only a leader scans its log from the commit index on.
    let scansCompactedEntries = state.role == .leader && commit < snapshotIndex
    guard commit > lastIndex || scansCompactedEntries else { return nil }
    return suspect("but its commit index is \(commit)")
  }

  private var appliedBeforeSnapshot: Suspect? {
    guard let applied = state.applied, applied < snapshotIndex else { return nil }
    return suspect("but its next entry to apply is \(applied + 1)")
  }

  private var appliedNotRestored: Suspect? {
    guard snapshotIndex > 0, state.incarnation > 0 else { return nil }
    let sinceRestart = stall.lines(of: node).reversed().prefix { $0.kind != .restart }
    if sinceRestart.contains(where: { $0.kind == .apply && !replay.appliesSnapshot($0) }) { return nil }
    return suspect("and it has applied no entry since its restart, so its lastApplied may still be 0")
  }

  private var followerBeforeSnapshot: Suspect? {
    guard state.role == .leader else { return nil }
    for follower in replay.allNodes {
      guard let last = replay.logs.lastIndex(of: stall.state(of: follower).log), last < snapshotIndex else { continue }
      return suspect("but as leader it must send \(replay.name(follower)) the entries from \(last + 1) on")
    }
    return nil
  }

  private var nextIndexBeingLowered: Suspect? {
    guard state.role == .leader, let line = stall.lines(of: node).last else { return nil }
    guard line.kind == .receive, isJustBeforePanic(line.position) else { return nil }
    guard let reply = replay.messages.message(at: line.position), reply.details.success == false else { return nil }
    return suspect("and it is lowering nextIndex after a rejection from \(replay.name(reply.from))")
  }

  private func isJustBeforePanic(_ position: Int32) -> Bool { Int(replay.end - position) < Self.eventsDuringPanic }

  /// - Parameter clause: Continues a sentence about the extent of the node's log.
  private func suspect(_ clause: String, at position: Int32? = nil) -> Suspect {
    Suspect(position: position ?? stall.lastPosition(of: node), node: node, text: "\(logExtent), \(clause)")
  }

  private var logExtent: String {
    let log = "the log of \(replay.name(node))"
    if lastIndex > snapshotIndex { return "\(log) holds \(Replay.entries(snapshotIndex + 1, lastIndex))" }
    if snapshotIndex > 0 { return "\(log) is compacted up to its end at \(lastIndex)" }
    return "\(log) is empty"
  }

  /// The last few appends and snapshots that the node received but did not answer, with the latest first.
  private var unansweredRequests: [(received: Int32, request: TraceMessage)] {
    var answered: Set<Int32> = []
    var requests: [(received: Int32, request: TraceMessage)] = []
    for line in stall.lines(of: node).suffix(Self.recentLinesMax).reversed() {
      guard let message = replay.messages.message(at: line.position) else { continue }
      if line.isReply {
        // A reply whose request is unknown may answer any earlier one.
        guard let request = message.requestReceivedAt else { break }
        answered.insert(request)
      } else if line.kind == .receive && message.isFromLeader && !answered.contains(line.position) {
        requests.append((line.position, message))
      }
    }
    return requests
  }
}
