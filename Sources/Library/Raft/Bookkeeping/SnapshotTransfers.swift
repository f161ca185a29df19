/// The snapshots that a leader has given its application to send, and has heard nothing of (rule D10).
struct SnapshotTransfers: Hashable, Sendable {
  private struct Wait: Hashable, Sendable {
    var follower: NodeID
    var unreportedCount: Int = 0
    var ticks: Int = 0
    /// The election timeouts to wait. It doubles each time, because a large snapshot may still be on its way.
    var timeoutsMax: Int = 10
    /// Whether a failure has been reported that may have been the latest transfer's.
    var mayHaveFailed: Bool = false
  }

  private var waits: [Wait] = []

  var isEmpty: Bool { waits.isEmpty }

  mutating func noteSent(to follower: NodeID) {
    let position: Int = waits.firstIndex { $0.follower == follower } ?? waits.count
    if position == waits.count { waits.append(Wait(follower: follower)) }
    waits[position].unreportedCount += 1
  }

  /// Notes the end of one transfer. Returns whether another to the same follower is still under way.
  mutating func noteReport(about follower: NodeID) -> Bool {
    guard let position: Int = waits.firstIndex(where: { $0.follower == follower }) else { return false }
    waits[position].unreportedCount -= 1
    if waits[position].unreportedCount > 0 { return true }
    waits.remove(at: position)
    return false
  }

  mutating func notePossibleFailure(of follower: NodeID) {
    for position in waits.indices where waits[position].follower == follower { waits[position].mayHaveFailed = true }
  }

  func mayHaveFailed(_ follower: NodeID) -> Bool { waits.contains { $0.follower == follower && $0.mayHaveFailed } }

  /// Forgets the transfers to followers that have caught up, reported or not.
  mutating func forgetFinished(progress: ProgressMap) { waits.removeAll { progress[$0.follower]?.state ?? .replicate == .replicate } }

  /// Returns the followers whose snapshots are now overdue.
  mutating func tick(progress: ProgressMap, electionTicks: Int) -> [NodeID] {
    forgetFinished(progress: progress)
    var overdue: [NodeID] = []
    for position in waits.indices where progress[waits[position].follower]?.state == .snapshot {
      waits[position].ticks += 1
      guard waits[position].ticks / electionTicks >= waits[position].timeoutsMax else { continue }
      waits[position].ticks = 0
      waits[position].timeoutsMax *= 2
      overdue.append(waits[position].follower)
    }
    return overdue
  }
}

extension SnapshotTransfers: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(waits.count)
    for wait in waits {
      encoder.encode(wait.follower)
      encoder.encode(wait.unreportedCount)
      if wait.mayHaveFailed { encoder.encode("may have failed") }
      if encoder.omits(.clocks) { continue }
      encoder.encode(wait.ticks)
      encoder.encode(wait.timeoutsMax)
    }
  }
}

extension SnapshotTransfers: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&waits, blank: Wait(follower: noNode)) { archive, wait in
      archive.serialize(&wait.follower)
      archive.serialize(natural: &wait.unreportedCount)
      archive.serialize(natural: &wait.ticks)
      archive.serialize(natural: &wait.timeoutsMax)
    }
  }

  /// Archives what ``serialize(with:)`` leaves out, because recordings before release 0.14 don't have it.
  mutating func serializeFailures(through archive: inout some StateArchive) {
    for position in waits.indices { archive.serialize(&waits[position].mayHaveFailed) }
  }
}
