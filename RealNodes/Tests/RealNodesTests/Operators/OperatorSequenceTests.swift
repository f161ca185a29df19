import Foundation
import Testing

@Suite("Seeded sequences of operators' actions", .serialized) struct OperatorSequenceTests {
  private let actionCount = 25

  /// A failure names its seed, and the shortest beginning of that seed's sequence that fails.
  @Test("No sequence merges two histories, or stops or stalls an intact cluster") func sequences() async {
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
    #expect(taken == Set(ModelOperator.Action.allCases))
  }

  @Test(
    "Without a fix, a sequence finds its fault",
    arguments: [
      (IdentityFix.strangersStopNobody, ModelNetwork.Violation.Kind.stopped), (.origins, .twoHistories), (.joinersCommit, .twoHistories),
    ])
  func withoutFix(fix: IdentityFix, kind: ModelNetwork.Violation.Kind) {
    let isFound = (1...UInt64(400)).contains { seed in
      var model = ModelOperator(seed: seed, fixes: Set(IdentityFix.allCases).subtracting([fix]))
      do { try model.run(actionCount: actionCount) } catch { return (error as? ModelNetwork.Violation)?.kind == kind }
      return false
    }
    #expect(isFound)
  }
}
