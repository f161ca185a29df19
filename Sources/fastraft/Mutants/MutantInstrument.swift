import ArgumentParser
import Platform
import RaftSimulation
import RaftVerification

/// What may notice a mutant.
enum MutantInstrument: String, CaseIterable, ExpressibleByArgument {
  case scenarios, soak, search, tests

  /// Tries a mutant in this process; nil where it goes unnoticed.
  ///
  /// - Throws: ``Failure`` where the tests cannot be run.
  func notice(_ mutant: Mutant, _ limits: Mutants) throws -> String? {
    switch self {
    case .scenarios: MutantTrial.scenarios(mutant)
    case .soak: MutantTrial.soak(mutant, seedCount: limits.seeds, eventCount: limits.events)
    case .search: MutantTrial.search(mutant, statesMax: limits.states)
    case .tests: try TestProgram(path: limits.tests ?? "").notice(mutant)
    }
  }

  /// The arguments by which this program tries a mutant in a process of its own.
  func arguments(_ mutant: Mutant, _ limits: Mutants) -> [String] {
    var arguments = ["mutants", "--only", mutant.name, "--instrument", rawValue, "--seeds", "\(limits.seeds)"]
    arguments += ["--events", "\(limits.events)", "--states", "\(limits.states)"]
    if let tests = limits.tests { arguments += ["--tests", tests] }
    return arguments
  }
}

/// The program of the unit tests.
struct TestProgram {
  let path: String

  /// The suites whose nodes are made with what `FASTRAFT_MUTANT` switches off.
  private static let suites = "RaftTests.*"
  /// Those among them that have no such nodes, or that take long: random ones, for which there is the soak.
  private static let others =
    ["Node", "Guard", "Fuzz", "RandomSchedule", "VoteRepetitionCost", "Documentation", "PagedArray", "Quorum", "NoFastProposal"]
    .map { "RaftTests.\($0).*" } + ["RaftTests.PathOffTests/changesNothing"]

  /// How many tests fail with a mutant, or that they trap; nil when they pass.
  ///
  /// - Throws: ``Failure`` with status 2 where the program does not run.
  func notice(_ mutant: Mutant) throws -> String? {
    var arguments = ["--testing-library", "swift-testing", "--filter", Self.suites]
    for suite in Self.others { arguments += ["--skip", suite] }
    let names = mutant.fault.replacing("+", with: ",")
    let result = try Subprogram.run(path, arguments, environment: ["FASTRAFT_MUTANT": names], readsErrors: true)
    if result.isTrap { return "trap" }
    if result.status == 0 { return nil }
    let failed = result.output.split(separator: "\n").count {
      // The mark may be in colour.
      $0.contains("✘") && $0.contains(" Test ") && !$0.contains(" Test run ") && $0.contains(" failed after")
    }
    return failed == 1 ? "1 test" : "\(failed) tests"
  }
}
