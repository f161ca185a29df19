import Raft
import Testing

@testable import RaftServer

@Suite("Choosing tracks, snapshots and writes") struct SchedulingTests {
  @Test("Queued proposals and large values take the classic track") func load() {
    var chooser = TrackChooser()
    let choices = [(64, 64, 0), (1, 64, 19), (1, 100_000, 20), (1, 64, 20)].map {
      chooser.note(waitingCount: $0, byteCount: $1, at: $2)
      return chooser.reasonForClassic(isLeaderFar: true) == nil
    }
    #expect(choices == [false, false, false, true])
  }

  @Test("One short round trip shows that the leader is near, and only many long ones that it is far") func distance() {
    var distance = LeaderDistance()
    #expect(distance.isFar)
    for _ in 1...3 {
      distance.record(roundTrip: .microseconds(300))
      for _ in 1...100 { distance.record(roundTrip: .milliseconds(20)) }
      #expect(!distance.isFar)
    }
    for _ in 1...100 { distance.record(roundTrip: .milliseconds(20)) }
    #expect(distance.isFar)
  }

  @Test("Under load, direct commits need a more distant leader") func distanceUnderLoad() {
    var distance = LeaderDistance()
    distance.record(roundTrip: .milliseconds(3))
    distance.record(roundTrip: .milliseconds(20), isUnderLoad: true)
    #expect(distance.isFar)
    distance.record(roundTrip: .milliseconds(3), isUnderLoad: true)
    #expect(!distance.isFar)
  }

  @Test("Only a near leader suspends the fast track, unless that is forced", .hangLimit, arguments: [false, true], [false, true])
  func suspension(isNear: Bool, isForced: Bool) async throws {
    let servers = try ServerNodes { $0.forcesFastTrack = isForced }
    let (track, isSuspended) = try await servers.start(1, members: 1...5).propose(afterRoundTrip: isNear ? .zero : .seconds(1))
    #expect(isSuspended == (isNear && !isForced) && track.isFast == !isSuspended && track.isDirect == !isSuspended)
    #expect(track.reason == (isForced ? "the fast track is forced" : isNear ? "the leader is near" : "the fast track may save time"))
    try await servers.end()
  }

  @Test("Nodes whose snapshots are due at the same time take turns") func staggering() {
    var schedules = [SnapshotSchedule](repeating: SnapshotSchedule(thresholdBytes: 1000, latest: Snapshot()), count: 3)
    var starts: [Int: Int] = [:]
    for tick in 10..<200 {
      let busy = starts.filter { $0.value + 30 > tick }.keys
      for rank in 0..<3 where starts[rank] == nil {
        if !busy.isEmpty { schedules[rank].peerIsBusy(at: tick) }
        if schedules[rank].shouldStartNow(logByteCount: 1001, at: tick, rank: rank, hasLaggingFollower: false) { starts[rank] = tick }
      }
    }
    let order = starts.values.sorted()
    #expect(order.count == 3 && zip(order, order.dropFirst()).allSatisfy { $0 + 30 <= $1 })
  }

  @Test("A snapshot stops waiting for a peer or a lagging follower when the log gets too large") func limits() {
    var schedule = SnapshotSchedule(thresholdBytes: 1000, latest: Snapshot())
    schedule.peerIsBusy(at: 0)
    let turns = [(1400, false), (1600, false), (2900, true), (3100, true)].map {
      schedule.shouldStartNow(logByteCount: $0, at: 0, rank: 0, hasLaggingFollower: $1)
    }
    #expect(turns == [false, true, false, true])
  }

  @Test("A node needs no new snapshot if the one in progress lists it as a member") func requests() {
    var schedule = SnapshotSchedule(thresholdBytes: 1000, latest: Snapshot())
    schedule.runningMembers = ConfState(voters: [1], learners: [2])
    schedule.request(for: 2)
    #expect(!schedule.isRequested)
    schedule.request(for: 3)
    #expect(schedule.isRequested)
  }

  @Test("The throttle limits the average rate, and a large batch delays writes only briefly") func throttle() {
    var (throttle, admitted) = (WriteThrottle(), 0)
    for _ in 1...300 {
      throttle.tick(bytesPerTick: 100)
      if throttle.isExhausted { continue }
      throttle.spend(300)
      admitted += 300
    }
    #expect(admitted == 30_000)
    throttle.spend(1_000_000)
    for _ in 1...6 { throttle.tick(bytesPerTick: 100) }
    #expect(!throttle.isExhausted)
    throttle.spend(1_000_000)
    throttle.tick(bytesPerTick: nil)
    #expect(!throttle.isExhausted)
  }

  @Test("Merged writes store the same data as separate ones, and no response is sent before its sync") func writes() throws {
    var (random, queue, separate, merged) = (SeededNumbers(state: 1), WriteQueue(), MemoryStorage(), MemoryStorage())
    var (running, lastSync, durable): (StorageWrite?, LogIndex, LogIndex) = (nil, 0, 0)
    var required: [LogIndex: LogIndex] = [:]
    for step: LogIndex in 1...2000 {
      var write = StorageWrite(hardState: HardState(term: 1, commit: step))
      if Bool.random(using: &random) {
        let first = max(separate.lastIndex() + 1, 4) - .random(in: 0...3, using: &random)
        write.entries = (min(first, separate.lastIndex() + 1)...first + 1).map { Entry(term: Term(step), index: $0) }
        write.slotWrites = [.remove(step % 5), .insert(Entry(term: Term(step), index: step % 3))]
        lastSync = step
      }
      try separate.write(write)
      required[step] = lastSync
      var released = queue.add(write, mustSync: lastSync == step, responses: [Message(kind: .appendResponse, index: step)], at: Int(step))
      if let write = running, Int.random(in: 0..<3, using: &random) == 0 {
        try merged.write(write)
        (running, durable) = (nil, merged.hardState.commit)
        released += queue.succeeded()
      }
      for response in released { try #require(required[response.index, default: .max] <= durable) }
      for response in released { required[response.index] = nil }
      running = running ?? queue.start(at: Int(step))?.write
    }
    for batch in queue.batches { try merged.write(batch.write) }
    #expect(required.count == queue.batches.flatMap(\.responses).count && merged.slots == separate.slots)
    #expect(
      try merged.entries(from: 1, to: merged.lastIndex() + 1, sizeInBytesMax: .max)
        == separate.entries(from: 1, to: separate.lastIndex() + 1, sizeInBytesMax: .max))
  }
}

extension ReplicatedNode {
  /// Nothing else runs on the node meanwhile, so the result does not depend on the machine's speed.
  fileprivate func propose(afterRoundTrip roundTrip: Duration) -> (track: TrackChoice, isSuspended: Bool) {
    leaderDistance.record(roundTrip: roundTrip)
    _ = try? proposeOnBestTrack([[1]], waitingCount: 1)
    return (track, node.fastProposalsSuspended)
  }
}
