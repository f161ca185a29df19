import Raft
import Runs
import Simulation

extension Run {
  /// Longer runs take too long to replay, and are assumed to be affected.
  private static let comparedEventCountMax: Int = 1_000

  /// Whether an injected bug has changed anything up to an event, found by replaying the run without it.
  ///
  /// - Parameter future: Inputs to apply after that event, whose effects count too.
  func isAffected(by mutant: Mutant, through event: Int, then future: [Input] = []) -> Bool {
    guard event <= Self.comparedEventCountMax, !settings.isRecorded else { return true }
    var repaired = settings
    repaired.mutants.removeAll { $0 == mutant }
    var withBug = Cluster(settings: settings)
    var withoutBug = Cluster(settings: repaired)
    let past = (0..<event).compactMap { input(of: $0 + 1) }
    for input in past + future {
      let actual = withBug.apply(input)
      let correct = withoutBug.apply(input)
      if Self.decisions(in: actual) != Self.decisions(in: correct) || actual.context.sent != correct.context.sent { return true }
    }
    return withBug.digest != withoutBug.digest
  }

  /// The simulator records other facts differently as soon as a bug is injected, so they cannot be compared.
  private static func decisions(in record: EventRecord) -> [Fact] { record.facts.filter { if case .decision = $0 { true } else { false } } }
}
