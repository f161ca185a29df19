import Raft

/// Merges the recordings of several nodes into one causally consistent sequence.
///
/// ```
/// node 1   tick ─── ready ──────────────── message
///                     ╲                     ╱
/// node 2   ─────────── message ── ready ───╱
/// ```
///
/// A message is always received after it is sent. Causally unrelated events are ordered by timestamp. Each node is replayed to find out
/// which messages it sent, and its replayed state is checked against the recorded state.
package struct RecordingMerge: Sendable {
  /// The maximum tolerated clock skew, in microseconds. A receive waits this long for its matching send.
  private static let clockDifferenceMax: UInt64 = 5_000_000

  private let fastPath: Bool
  private var timelines: [NodeTimeline] = []
  private var inFlight: InFlightMessages
  private var time: UInt64 = 0
  private var counts = MergeReport()
  /// A (sender, receiver) pair is added to this set when a received message first matches a send in the sender's recording. From then on,
  /// every message from that sender to that receiver must match a recorded send.
  private var connectedPairs: Set<[NodeID]> = []
  /// The live nodes that have sent no records for so long that the merge no longer waits for them.
  package var silent: Set<NodeID> = []

  /// Creates a merge of recordings, which may be given in any order.
  ///
  /// - Throws: ``MergeError`` if the recordings aren't from the same cluster.
  package init(_ recordings: [Recording]) throws(MergeError) {
    guard let first = recordings.first else { throw .nothing }
    for other in recordings where other.header.config.enableFastPath != first.header.config.enableFastPath {
      throw first.header.config.enableFastPath ? .otherFastPath(first.name, other.name) : .otherFastPath(other.name, first.name)
    }
    fastPath = first.header.config.enableFastPath
    inFlight = InFlightMessages(
      comparesPayloads: recordings.allSatisfy { $0.header.hashesPayloads == first.header.hashesPayloads }, isBounded: first.isStream)
    for id in Set(recordings.map { $0.header.config.id }).sorted() {
      let own = recordings.filter { $0.header.config.id == id }.sorted {
        ($0.header.recorderStart, $0.header.inputCount) < ($1.header.recorderStart, $1.header.inputCount)
      }
      for (one, other) in zip(own, own.dropFirst()) {
        let isSame = (one.header.recorderStart, one.header.inputCount) == (other.header.recorderStart, other.header.inputCount)
        if isSame { throw .overlap(id, one.name, other.name) }
      }
      timelines.append(NodeTimeline(id, own, inFlight))
    }
  }

  /// The results so far. They are complete once ``next()`` has returned the last step.
  package var report: MergeReport {
    var report = counts
    report.nodes = timelines.map { $0.report }
    return report
  }

  /// Returns the next step, or nil at the end.
  package mutating func next() -> MergedStep? {
    guard let position = nextPosition, let next = timelines[position].next else { return nil }
    time = max(time, next.time)
    if let key = next.messageKey, case .takes(.step(let message)) = next.event {
      note(message, inFlight.take(key), at: timelines[position].id)
    }
    if case .begins(_, let beginning) = next.event, beginning != .continues { forget(timelines[position].id) }
    for message in timelines[position].advance(inFlight) { inFlight.send(message) }
    return MergedStep(node: timelines[position].id, time: time, event: next.event)
  }

  /// The index in `timelines` of the node with the earliest next event. A node is skipped if its next event is the receipt of a message
  /// and the corresponding send event hasn't been merged yet.
  private var nextPosition: Int? {
    let isWaiting = timelines.indices.contains(where: isQuiet)
    var (best, waiting): ((position: Int, time: UInt64)?, (position: Int, time: UInt64)?) = (nil, nil)
    for position in timelines.indices {
      guard let time = timelines[position].nextTime else { continue }
      if waits(position, time) {
        if waiting.map({ time < $0.time }) ?? true { waiting = (position, time) }
      } else if best.map({ time < $0.time }) ?? true {
        best = (position, time)
      }
    }
    guard isWaiting else { return (best ?? waiting)?.position }
    // A live node with no buffered records may still send an event that precedes `best`. This is possible if the node's last record is
    // earlier than `best`, so return nil in that case.
    return best.flatMap { best in
      timelines.indices.contains { isQuiet($0) && timelines[$0].report.times.upperBound < best.time } ? nil : best.position
    }
  }

  /// Returns whether a live node has no buffered records but is expected to send more soon. Takes an index into `timelines` rather than a
  /// timeline, because a timeline contains a node's entire state and is expensive to copy.
  private func isQuiet(_ position: Int) -> Bool { timelines[position].isDrained && !silent.contains(timelines[position].id) }

  /// Returns whether the timeline's next event must wait. A receive event waits if the matching send hasn't been merged yet but may still
  /// appear in the sender's recording.
  private func waits(_ position: Int, _ time: UInt64) -> Bool {
    guard let (sender, key) = timelines[position].nextArrival, !inFlight.holds(key) else { return false }
    guard let source = timelines.indices.first(where: { timelines[$0].id == sender }) else { return false }
    guard let senderTime = timelines[source].nextTime else { return isQuiet(source) }
    return senderTime <= time + Self.clockDifferenceMax
  }

  private mutating func note(_ message: Message, _ arrival: InFlightMessages.Arrival, at id: NodeID) {
    switch arrival {
    case .sent:
      counts.matchedCount += 1
      connectedPairs.insert([message.from, id])
    case .again: counts.repeatedCount += 1
    case .unknown where connectedPairs.contains([message.from, id]) && timelines.contains { $0.id == message.from && $0.isKnown }:
      counts.unsentCount += 1
      if counts.firstUnsent == nil {
        counts.firstUnsent = "node \(id) received \(message), which is not in the recording of node \(message.from)"
      }
    case .unknown: counts.strangerCount += 1
    }
  }

  /// Allows messages from node `id` to arrive without a matching send in its recording. The recording has a gap, and messages that the node
  /// sent during that gap may still arrive.
  private mutating func forget(_ id: NodeID) { connectedPairs = connectedPairs.filter { $0[0] != id } }
}

/// Support for merging live streams from running nodes.
extension RecordingMerge {
  /// Adds a node's live stream to the merge.
  ///
  /// - Throws: ``MergeError`` if the stream is from a different cluster.
  package mutating func add(_ recording: Recording) throws(MergeError) {
    let config = recording.header.config
    if config.enableFastPath != fastPath {
      throw fastPath ? .otherFastPath("the cluster", recording.name) : .otherFastPath(recording.name, "the cluster")
    }
    guard let position = timelines.firstIndex(where: { $0.id == config.id }) else {
      timelines.append(NodeTimeline(config.id, [recording], inFlight))
      return
    }
    if timelines[position].isOpen { throw .overlap(config.id, timelines[position].name, recording.name) }
    timelines[position].add(recording, inFlight)
  }

  /// The latest ``TrackReport`` of each node that is connected and has sent one.
  package var trackReports: [NodeID: TrackReport] {
    var reports: [NodeID: TrackReport] = [:]
    for position in timelines.indices { reports[timelines[position].id] = timelines[position].trackReport }
    return reports
  }

  /// Updates a node's stream when it delivers more data or ends.
  ///
  /// - Returns: Whether the stream is still being read. False if it has ended or is invalid.
  package mutating func changeStream(of id: NodeID, _ change: (inout Recording) -> Void) -> Bool {
    guard let position = timelines.firstIndex(where: { $0.id == id }) else { return false }
    silent.remove(id)
    timelines[position].changeStream(inFlight, change)
    return timelines[position].isOpen
  }
}
