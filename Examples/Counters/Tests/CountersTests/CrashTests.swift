import Foundation
import Raft
import Synchronization
import Testing

@testable import counters

/// Crashes each node the first time that it reaches each step, and twice more there after intervals that the seed chooses.
private final class CrashPlan: Sendable {
  private struct Point: Hashable {
    let step: ServerOptions.Step
    let node: NodeID
  }

  private let visits = Mutex<[Point: UInt64]>([:])
  private let crashingVisits: [Point: [UInt64]]

  init(seed: UInt64, nodes: [NodeID]) {
    var state = seed
    func interval() -> UInt64 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return 1 + (state >> 33) % 100
    }
    var planned: [Point: [UInt64]] = [:]
    for node in nodes {
      for step in ServerOptions.Step.allCases {
        let second = 1 + interval()
        planned[Point(step: step, node: node)] = [1, second, second + interval()]
      }
    }
    crashingVisits = planned
  }

  var crashedSteps: Set<ServerOptions.Step> { visits.withLock { Set($0.keys.map(\.step)) } }

  func reach(_ step: ServerOptions.Step, on node: NodeID) throws {
    let point = Point(step: step, node: node)
    let visit = visits.withLock { visits in
      visits[point, default: 0] += 1
      return visits[point, default: 0]
    }
    if crashingVisits[point, default: []].contains(visit) { throw SimulatedCrash() }
  }
}

/// The seed fixes where the crashes happen, but not how the tasks interleave. Even seeds use the fast track.
@Suite(.serialized) struct CrashTests {
  static let seeds = 1...(ProcessInfo.processInfo.environment["FASTRAFT_SEEDS"].flatMap { UInt64($0) } ?? 2)

  @Test("Counts and members survive lost messages and a crash at every step", .timeLimit(.minutes(2)), arguments: [false, true], seeds)
  func crashes(isDurable: Bool, seed: UInt64) async throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "counters-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: directory) }
    let plan = CrashPlan(seed: seed, nodes: [1, 2, 3, 4])
    var options = ServerOptions(directory: directory, usesFastTrack: seed % 2 == 0, isDurable: isDurable)
    options.reached = { try plan.reach($0, on: $1) }
    options.loses = { Int.random(in: 0..<20) == 0 }
    let cluster = LocalCluster(options: options)
    var total = 0

    /// Increments at each node in turn, and checks the result at the next one.
    func count(_ times: Int, on nodes: [NodeID], voters: [NodeID]) async throws {
      for _ in 0..<times {
        total += 1
        let request = Increment(counter: "c", client: "test", number: total)
        try await cluster.at(nodes[total % nodes.count]) { try await $0.increment(request) }
        let reader = nodes[(total + 1) % nodes.count]
        let state = try await cluster.at(reader) { try await $0.read() }
        #expect(state.counters.values["c"] == total)
        #expect(try await cluster.at(reader) { try await $0.voters() } == voters)
      }
    }

    func restartAll(_ voters: [NodeID]) async throws {
      for id in voters { await cluster.stop(id) }
      for id in voters { cluster.start(id) }
      try await count(voters.count, on: voters, voters: voters)
    }

    try await restartAll([1, 2, 3])
    // Node 3 misses enough entries to need a snapshot, twice, because the first restore always crashes.
    for _ in 1...2 {
      await cluster.stop(3)
      try await count(16, on: [1, 2], voters: [1, 2, 3])
      cluster.start(3)
      try await count(3, on: [1, 2, 3], voters: [1, 2, 3])
    }
    cluster.start(4)
    try await cluster.at(1) { try await $0.setVoter(4, true) }
    try await restartAll([1, 2, 3, 4])
    try await cluster.at(2) { try await $0.setVoter(1, false) }
    await cluster.stop(1)
    try await restartAll([2, 3, 4])
    for id in [2, 3, 4] as [NodeID] { await cluster.stop(id) }

    #expect(plan.crashedSteps == Set(ServerOptions.Step.allCases))
    #expect(try !FileManager.default.contentsOfDirectory(atPath: directory.appending(path: "recordings").path).isEmpty)
  }
}
