import Raft

/// Brings what several nodes have recorded into an order in which it can have happened.
///
/// ```
/// node 1   tick ─── ready ──────────────── message
///                     ╲                     ╱
/// node 2   ─────────── message ── ready ───╱
/// ```
///
/// A message arrives after it was sent. Where no message says what was first, the clocks do. The nodes take everything again, so that it is known what they
/// sent; and what they come to is compared with what was noted of them.
package struct RecordingMerge: Sendable {
  /// How much the clocks of two nodes may differ, in microseconds. For so long an arrival waits for its sending.
  private static let clockDifferenceMax: UInt64 = 5_000_000

  private let fastPath: Bool
  private var tracks: [Track] = []
  private var mail: Mail
  private var time: UInt64 = 0
  private var counts = MergeReport()
  /// Which nodes have heard from which since both were known: between them every message has to be accounted for.
  private var acquainted: Set<[NodeID]> = []
  /// Which of the nodes that run have said nothing new for long, so that the others go on without them.
  package var silent: Set<NodeID> = []

  /// Puts recordings together, in any order.
  ///
  /// - Throws: ``MergeError`` when they do not belong together.
  package init(_ recordings: [Recording]) throws(MergeError) {
    guard let first = recordings.first else { throw .nothing }
    for other in recordings where other.heading.config.enableFastPath != first.heading.config.enableFastPath {
      throw first.heading.config.enableFastPath ? .otherFastPath(first.name, other.name) : .otherFastPath(other.name, first.name)
    }
    fastPath = first.heading.config.enableFastPath
    mail = Mail(comparesPayloads: recordings.allSatisfy { $0.heading.hashesPayloads == first.heading.hashesPayloads })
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

  /// What has been found out so far; all of it behind the last step.
  package var report: MergeReport {
    var report = counts
    report.nodes = tracks.map(\.report)
    return report
  }

  /// What happened next; nil at the end.
  package mutating func next() -> MergedStep? {
    guard let position = nextPosition, let next = tracks[position].next else { return nil }
    time = max(time, next.time)
    if let key = next.messageKey, case .takes(.step(let message)) = next.event { note(message, mail.take(key), at: tracks[position].id) }
    if case .begins(_, let beginning) = next.event, beginning != .continues { forget(tracks[position].id) }
    for message in tracks[position].advance(mail) { mail.send(message) }
    return MergedStep(node: tracks[position].id, time: time, event: next.event)
  }

  /// The node to which something happens next: the earliest that need not wait for a message.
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
    // What a node tells next may have happened before.
    return best.flatMap { best in
      tracks.indices.contains { isQuiet($0) && tracks[$0].report.times.upperBound < best.time } ? nil : best.position
    }
  }

  /// Whether a node runs that has told nothing new yet, and soon will. Tracks are named by position here: each holds whole nodes, and a copy is dear.
  private func isQuiet(_ position: Int) -> Bool { tracks[position].isDrained && !silent.contains(tracks[position].id) }

  /// Whether something is the arrival of a message that its sender may still send.
  private func waits(_ position: Int, _ time: UInt64) -> Bool {
    guard let (sender, key) = tracks[position].nextArrival, !mail.holds(key) else { return false }
    guard let source = tracks.indices.first(where: { tracks[$0].id == sender }) else { return false }
    guard let senderTime = tracks[source].nextTime else { return isQuiet(source) }
    return senderTime <= time + Self.clockDifferenceMax
  }

  private mutating func note(_ message: Message, _ arrival: Mail.Arrival, at id: NodeID) {
    switch arrival {
    case .sent:
      counts.matchedCount += 1
      acquainted.insert([message.from, id])
    case .again: counts.repeatedCount += 1
    case .unknown where acquainted.contains([message.from, id]) && tracks.contains { $0.id == message.from && $0.isKnown }:
      counts.unsentCount += 1
      if counts.firstUnsent == nil {
        counts.firstUnsent = "node \(id) has taken \(message) which node \(message.from) has not sent, as far as its recording says"
      }
    case .unknown: counts.strangerCount += 1
    }
  }

  /// What a node sent while it was not recorded may arrive later.
  private mutating func forget(_ id: NodeID) { acquainted = acquainted.filter { $0[0] != id } }
}

/// Nodes that run, and tell more all the time.
extension RecordingMerge {
  /// Adds what a node tells from now on.
  ///
  /// - Throws: ``MergeError`` when it is of another cluster.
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

  /// Changes the stream of a node: it has brought more, or has ended.
  ///
  /// - Returns: whether the node is still followed; false when what it told makes no sense any more.
  package mutating func changeStream(of id: NodeID, _ change: (inout Recording) -> Void) -> Bool {
    guard let position = tracks.firstIndex(where: { $0.id == id }) else { return false }
    silent.remove(id)
    tracks[position].changeStream(mail, change)
    return tracks[position].isOpen
  }
}
