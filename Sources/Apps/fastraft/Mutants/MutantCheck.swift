import ArgumentParser
import Platform
import RandomSchedules
import Simulation
import Trials

/// A kind of check that can catch a mutant.
enum MutantCheck: String, CaseIterable, ExpressibleByArgument {
  case scenarios, soak, search, tests

  /// Runs this check on a mutant. Returns a short description of the failure, or nil if the mutant survives.
  func notice(_ mutant: Mutant, _ limits: Mutants) throws -> String? {
    switch self {
    case .scenarios: MutantTrial.scenarios(mutant)
    case .soak: MutantTrial.soak(mutant, seedCount: limits.seeds, eventCount: limits.events)
    case .search: MutantTrial.search(mutant, statesMax: limits.states)
    case .tests: try TestProgram(path: limits.tests ?? "").notice(mutant)
    }
  }

  /// Returns the command-line arguments that run this check on a mutant in a child process.
  func arguments(_ mutant: Mutant, _ limits: Mutants) -> [String] {
    var arguments = ["mutants", "--only", mutant.name, "--instrument", rawValue, "--seeds", "\(limits.seeds)"]
    arguments += ["--events", "\(limits.events)", "--states", "\(limits.states)"]
    if let tests = limits.tests { arguments += ["--tests", tests] }
    return arguments
  }
}

/// The unit test executable.
struct TestProgram {
  let path: String

  /// The test suites to run. Their nodes disable the rules named in the `FASTRAFT_MUTANT` environment variable.
  private static let suites = "RaftTests.*"
  /// The test suites to skip. Some use nodes that ignore `FASTRAFT_MUTANT`. The rest are slow randomized tests that the soak test covers.
  private static let others =
    ["Node", "Guard", "Fuzz", "RandomSchedule", "VoteRepetitionCost", "Documentation", "PagedArray", "Quorum", "NoFastProposal"]
    .map { "RaftTests.\($0).*" } + ["RaftTests.PathOffTests/changesNothing", "RaftTests.MergedMessagesTests/random"]

  /// Runs the unit tests with a mutant. Returns the number of failed tests as text, "trap" if they crash, or nil if all pass.
  func notice(_ mutant: Mutant) throws -> String? {
    var arguments = ["--testing-library", "swift-testing", "--filter", Self.suites]
    for suite in Self.others { arguments += ["--skip", suite] }
    let names = mutant.fault.replacing("+", with: ",")
    let result = try Subprogram.run(path, arguments, environment: ["FASTRAFT_MUTANT": names], readsErrors: true)
    if result.isTrap { return "trap" }
    if result.status == 0 { return nil }
    let failed = result.output.split(separator: "\n").count {
      // The failure marker may be wrapped in colour codes.
      $0.contains("✘") && $0.contains(" Test ") && !$0.contains(" Test run ") && $0.contains(" failed after")
    }
    return failed == 1 ? "1 test" : "\(failed) tests"
  }
}
