import Raft
import RandomSchedules
import Simulation
import Testing

/// A follower clamps the classic and fast commit indexes that it receives in an append. These tests show that clamping them to the append's
/// last index is equivalent to clamping them to the end of the follower's log.
@Suite("The end of an accepted append") struct ClampTests {
  @Test("Any entries beyond the append's last index are from the current term", arguments: 1...UInt64(8))
  func endsWithLog(seed: UInt64) {
    var schedule = RandomSchedule(seed: seed, nodeCount: 3 + Int(seed % 3), fastPath: seed % 4 != 0)
    schedule.run(eventCount: 400)
    #expect(schedule.failure == nil)
    var cluster = Cluster(settings: schedule.cluster.settings)
    var count = 0
    for input in schedule.inputs {
      for fact in cluster.apply(input).facts {
        guard case .decision(let id, .appendAccepted(_, _, let last, _)) = fact, let log = cluster.node(id)?.raft?.replica.log else {
          continue
        }
        count += 1
        let behind = log.lastIndex > last ? log.termOrZero(at: last + 1) : nil
        #expect(behind == nil || behind == cluster.node(id)?.raft?.replica.term, "\(id) behind \(last)")
      }
    }
    #expect(count > 10)
  }
}
