import Foundation
import Raft
import Testing

@testable import RaftServer

@Suite("Seeded sequences of operators' actions", .serialized) struct OperatorSequenceTests {
  private let actionCount = 25

  /// A failure names its seed, and the shortest beginning of that seed's sequence that fails.
  @Test("No sequence merges two histories, loses the last copy of a write, or stops, stalls or alarms an intact cluster") func sequences()
    async
  {
    let environment = ProcessInfo.processInfo.environment
    let first = environment["FASTRAFT_FIRST_SEED"].flatMap { UInt64($0) } ?? 1
    let count = environment["FASTRAFT_SEEDS"].flatMap { UInt64($0) } ?? (environment["FASTRAFT_FULL"] == "1" ? 400 : 30)
    var taken: Set<ModelOperator.Action> = []
    for seed in first..<first + count {
      var model = ModelOperator(seed: seed, fixes: Set(IdentityFix.allCases))
      do { try model.run(actionCount: actionCount) } catch { Issue.record("seed \(seed): \(error) after \(model.taken.map { "\($0)" })") }
      taken.formUnion(model.taken)
      // The real nodes of other tests need this thread too.
      await Task.yield()
    }
    // One replayed seed is too short to take every action.
    if count > 1 { #expect(taken == Set(ModelOperator.Action.allCases)) }
  }

  @Test(
    "Without a fix, a sequence finds its fault",
    arguments: sample(of: [
      (IdentityFix.strangersStopNobody, ModelNetwork.Violation.Kind.stopped), (.origins, .twoHistories), (.joinersCommit, .twoHistories),
      (.onlyVotersStop, .stopped), (.directoriesStay, .twoHistories), (.callersAnswer, .stopped), (.foundersWait, .twoHistories),
      (.foundersMayRepeatInit, .stopped), (.dataIsSetAside, .lostWrite), (.copiesAwaitEveryVoter, .lostWrite),
      (.admissionsKeepCopies, .lostWrite), (.stoppedNodesAnswer, .lostWrite), (.everyLeaderGetsCopy, .lostWrite),
      (.copiesGetOwnFiles, .lostWrite), (.conflictsAreNoticed, .diverged), (.snapshotsAreCompared, .lostWrite),
    ]))
  func withoutFix(fix: IdentityFix, kind: ModelNetwork.Violation.Kind) async {
    for seed in 1...UInt64(1000) {
      var model = ModelOperator(seed: seed, fixes: Set(IdentityFix.allCases).subtracting([fix]))
      do { try model.run(actionCount: actionCount) } catch { if (error as? ModelNetwork.Violation)?.kind == kind { return } }
      await Task.yield()
    }
    Issue.record("no sequence has found the fault")
  }

  /// Shrunk from seed 20532. An earlier cluster adds the first of three new founders, which have already met. Returns the founders.
  private func addFounderToEarlierCluster(fixes: Set<IdentityFix>) throws -> [ModelNode] {
    let network = ModelNetwork(fixes: fixes)
    let members: [NodeID: String] = [1: "host:1", 2: "host:2", 3: "host:3"]
    var directory = ModelDirectory.initialized(at: "host:4", members: members)
    directory.append(.voter(4, "host:4"))
    for id in members.keys.sorted() { directory.append(.removal(id)) }
    directory.append(.learner(1, "host:1"))
    let earlier = network.start(4, at: "host:4", members: [:], directory: directory)
    try network.settle()
    let founders = members.sorted { $0.key < $1.key }.map { network.start($0.key, at: $0.value, members: members) }
    for node in founders { network.dialAll(from: node) }
    try network.settle()
    #expect(founders[0].directory.history == earlier.directory.history)
    return founders
  }

  @Test("Founders wait if an earlier cluster adds one of them before their first election") func addedFounder() throws {
    let founders = try addFounderToEarlierCluster(fixes: Set(IdentityFix.allCases))
    #expect(founders.dropFirst().allSatisfy { $0.directory.history == nil })
  }

  @Test(
    "Without either rule for an adopted origin, that founder gets two histories", arguments: [IdentityFix.adoptersReconnect, .adoptersWait])
  func addedFounder(without fix: IdentityFix) {
    let violation = #expect(throws: ModelNetwork.Violation.self) {
      try addFounderToEarlierCluster(fixes: Set(IdentityFix.allCases).subtracting([fix]))
    }
    #expect(violation?.kind == .twoHistories)
  }
}
