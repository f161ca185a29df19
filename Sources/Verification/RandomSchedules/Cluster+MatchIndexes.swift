import Raft
import Simulation

extension Cluster {
  /// Compares the match indexes of every leader, deposed or not, with its followers' disks.
  package var falseMatch: ScheduleFailure? {
    for position in nodes.indices {
      guard let leader: RunningNode = nodes[position].raft, leader.role == .leader else { continue }
      let progress: ProgressMap = leader.replica.tracker.progress
      for follower in nodes.indices where follower != position {
        guard let place: Int = progress.position(of: nodes[follower].id) else { continue }
        let match: LogIndex = progress[at: place].match
        guard match > 0, lacksEntry(at: match, of: leader, on: disk(at: follower)) else { continue }
        return .falseMatch(leader: nodes[position].id, follower: nodes[follower].id, index: match, event: eventCount)
      }
    }
    return nil
  }

  /// By log matching, a disk that has the leader's entry at `index` has all earlier ones too.
  private func lacksEntry(at index: LogIndex, of leader: RunningNode, on disk: MemoryStorage) -> Bool {
    // A later leader may replace what the follower has acknowledged.
    if disk.hardState.term > leader.term { return false }
    if disk.lastIndex() < index { return true }
    guard let held: Term = try? disk.term(at: index) else {
      // The follower's snapshot stands for the committed value.
      guard let entry: Entry = leader.replica.log.entry(at: index) else { return false }
      return commits[index]?.entry.hasSameValue(as: entry) == false
    }
    let expected: Term = leader.replica.log.termOrZero(at: index)
    let isCompactedAtLeader: Bool = expected == 0
    return !isCompactedAtLeader && held != expected
  }
}
