import Exploration
import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// `fastraft explore` represents a cluster by the IDs of its node states, messages and logs. This suite mutates each field of that
/// representation.
@Suite("A cluster's search fingerprint covers every field") struct SystemFingerprintTests {
  private static let always = [
    "crashes": budgetUsed, "compactions": budgetUsed,
    "introduced": "unused values are symmetric",
    "ledTerms": "by macro steps a term has one candidate; by single messages it has a log from its election until every node has left it",
    "asleep": "depends on the path, not on the state",
  ]

  private static let reasons: [Granularity: [String: String]] = [
    .macroSteps: [
      "requests": "a request is determined by its candidate's log; those of earlier incarnations are among the messages in flight"
    ],
    .singleMessages: [
      "requests": unused, "origins": unused, "electing": unused, "grants": unused, "votes": unused,
    ],
  ]

  private static let budgetUsed = "stored next to the fingerprint; a state reached with less is expanded again"
  private static let unused = "only macro steps read it; here the messages themselves are in flight"

  /// Returns the fields that never affect the fingerprint, whichever sample value they are set to.
  private func unnoticed(by explorer: Explorer) throws -> Set<String> {
    let (states, fingerprint) = try #require(explorer.samples(walkCount: 60))
    let samples = stride(from: 0, to: states.count, by: 17).map { states[$0] }
    let fields = StoredField.all(of: SystemState.self) { _ in false }.filter { field in
      var values = samples.map { state in
        var state = state
        return withUnsafeMutablePointer(to: &state) { field.value(in: $0) }
      }
      var seen: Set<String> = []
      values = values.filter { seen.insert(String(reflecting: $0)).inserted }
      if field.type == SIMD8<UInt8>.self { values.append(SIMD8<UInt8>(repeating: 2)) }
      return samples.allSatisfy { state in
        let before = fingerprint(state)
        return values.allSatisfy { field.withValue($0, in: state, fingerprint) == before }
      }
    }
    return Set(fields.map(\.name))
  }

  @Test(arguments: Sample.take(1, of: [Granularity.macroSteps, .singleMessages])) func fields(granularity: Granularity) throws {
    var bounds = ExplorationBounds(userIndexMax: 3, indexMax: 5, termMax: 3, valuesPerIndex: 2, crashesMax: 2, compactionsMax: 1)
    // Votes from older terms are stored only when this mutant is enabled.
    let mutants = Mutant.all.filter { [$0].broken == [.votesOfOlderTermsCount] }
    let withOldVotes = try unnoticed(by: Explorer(bounds: bounds, mutants: mutants, granularity: granularity))
    bounds.hasSlowDisks = true
    var direct = bounds
    direct.options = [.direct]
    let withDirect = try unnoticed(by: Explorer(bounds: direct, granularity: granularity))
    let excepted = Set(Self.always.keys).union(try #require(Self.reasons[granularity]).keys)
    #expect(
      try unnoticed(by: Explorer(bounds: bounds, granularity: granularity)).intersection(withOldVotes).intersection(withDirect) == excepted)
  }
}
