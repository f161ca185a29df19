import Raft

/// Merges the recordings of several nodes into one causally consistent sequence.
///
/// ```
/// node 1   tick ─── ready ──────────────── message
///                     ╲                     ╱
/// node 2   ─────────── message ── ready ───╱
/// ```
///
/// A message is always received after it is sent. Events that messages don't order are ordered by timestamp. Each node is replayed to find
/// out which messages it sent, and its replayed state is checked against the recorded state.
package struct RecordingMerge: Sendable {
  /// The maximum tolerated clock skew, in microseconds. A receive waits this long for its matching send.
  private static let clockDifferenceMax: UInt64 = 5_000_000

  private let fastPath: Bool
  private var tracks: [Track] = []
  private var mail: InFlightMessages
  private var time: UInt64 = 0
  private var counts = MergeReport()
  /// The (sender, receiver) pairs that have had a matched message while both were being recorded. Every later message between such a pair
  /// must have a matching send.
  private var acquainted: Set<[NodeID]> = []
  /// Live nodes whose streams have been idle for so long that the merge no longer waits for them.
  package var silent: Set<NodeID> = []

  /// Creates a merge of recordings, which may be given in any order.
  ///
  /// - Throws: ``MergeError`` if the recordings aren't from the same cluster.
  package init(_ recordings: [Recording]) throws(MergeError) {
    guard let first = recordings.first else { throw .nothing }
    for other in recordings where other.heading.config.enableFastPath != first.heading.config.enableFastPath {
      throw first.heading.config.enableFastPath ? .otherFastPath(first.name, other.name) : .otherFastPath(other.name, first.name)
    }
    fastPath = first.heading.config.enableFastPath
    mail = InFlightMessages(
      comparesPayloads: recordings.allSatisfy { $0.heading.hashesPayloads == first.heading.hashesPayloads }, isBounded: first.isStream)
    for id in Set(recordings.map(\.heading.config.id)).sorted() {
      let own = recordings.filter { $0.heading.config.id == id }.sorted {
        ($0.heading.recorderStart, $0.heading.inputCount) < ($1.heading.recorderStart, $1.heading.inputCount)
      }
      for (one, other) in zip(own, own.dropFirst()) {
        let isSame = (one.heading.recorderStart, one.heading.inputCount) == (other.heading.recorderStart, other.heading.inputCount)
        if isSame { throw .overlap(id, one.name, other.name) }
      }
      tracks.append(Track(id, own, mail))
    }
  }

  /// The results so far. They are complete once ``next()`` has returned the last step.
  package var report: MergeReport {
    var report = counts
    report.nodes = tracks.map(\.report)
    return report
  }

  /// Returns the next step, or nil at the end.
  package mutating func next() -> MergedStep? {
    guard let position = nextPosition, let next = tracks[position].next else { return nil }
    time = max(time, next.time)
    if let key = next.messageKey, case .takes(.step(let message)) = next.event { note(message, mail.take(key), at: tracks[position].id) }
    if case .begins(_, let beginning) = next.event, beginning != .continues { forget(tracks[position].id) }
    for message in tracks[position].advance(mail) { mail.send(message) }
    return MergedStep(node: tracks[position].id, time: time, event: next.event)
  }

  /// The index of the track with the earliest event that isn't waiting for a message to be sent.
  private var nextPosition: Int? {
    let isWaiting = tracks.indices.contains(where: isQuiet)
    var (best, waiting): ((position: Int, time: UInt64)?, (position: Int, time: UInt64)?) = (nil, nil)
    for position in tracks.indices {
      guard let time = tracks[position].nextTime else { continue }
      if waits(position, time) {
        if waiting.map({ time < $0.time }) ?? true { waiting = (position, time) }
      } else if best.map({ time < $0.time }) ?? true {
        best = (position, time)
      }
    }
    guard isWaiting else { return (best ?? waiting)?.position }
    // A live node that has no buffered records may still deliver an earlier event, so don't get ahead of it.
    return best.flatMap { best in
      tracks.indices.contains { isQuiet($0) && tracks[$0].report.times.upperBound < best.time } ? nil : best.position
    }
  }

  /// Returns whether a live node has no buffered records but is expected to send more soon. Takes an index because a track holds entire
  /// nodes and is expensive to copy.
  private func isQuiet(_ position: Int) -> Bool { tracks[position].isDrained && !silent.contains(tracks[position].id) }

  /// Returns whether the track's next event receives a message that the sender hasn't sent yet but still might.
  private func waits(_ position: Int, _ time: UInt64) -> Bool {
    guard let (sender, key) = tracks[position].nextArrival, !mail.holds(key) else { return false }
    guard let source = tracks.indices.first(where: { tracks[$0].id == sender }) else { return false }
    guard let senderTime = tracks[source].nextTime else { return isQuiet(source) }
    return senderTime <= time + Self.clockDifferenceMax
  }

  private mutating func note(_ message: Message, _ arrival: InFlightMessages.Arrival, at id: NodeID) {
    switch arrival {
    case .sent:
      counts.matchedCount += 1
      acquainted.insert([message.from, id])
    case .again: counts.repeatedCount += 1
    case .unknown where acquainted.contains([message.from, id]) && tracks.contains { $0.id == message.from && $0.isKnown }:
      counts.unsentCount += 1
      if counts.firstUnsent == nil {
        counts.firstUnsent = "node \(id) received \(message), which is not in the recording of node \(message.from)"
      }
    case .unknown: counts.strangerCount += 1
    }
  }

  /// Stops requiring matching sends from this node, since messages that it sent during a recording gap may arrive later.
  private mutating func forget(_ id: NodeID) { acquainted = acquainted.filter { $0[0] != id } }
}

/// Live streams from running nodes.
extension RecordingMerge {
  /// Adds a node's live stream to the merge.
  ///
  /// - Throws: ``MergeError`` if the stream is from a different cluster.
  package mutating func add(_ recording: Recording) throws(MergeError) {
    let config = recording.heading.config
    if config.enableFastPath != fastPath {
      throw fastPath ? .otherFastPath("the cluster", recording.name) : .otherFastPath(recording.name, "the cluster")
    }
    guard let position = tracks.firstIndex(where: { $0.id == config.id }) else {
      tracks.append(Track(config.id, [recording], mail))
      return
    }
    if tracks[position].isOpen { throw .overlap(config.id, tracks[position].name, recording.name) }
    tracks[position].add(recording, mail)
  }

  /// Updates a node's stream when it delivers more data or ends.
  ///
  /// - Returns: Whether the stream is still being read. False if it has ended or is invalid.
  package mutating func changeStream(of id: NodeID, _ change: (inout Recording) -> Void) -> Bool {
    guard let position = tracks.firstIndex(where: { $0.id == id }) else { return false }
    silent.remove(id)
    tracks[position].changeStream(mail, change)
    return tracks[position].isOpen
  }
}
