import Foundation
import Raft
import Runs
import Simulation
import Testing

/// Old share tokens and saved sessions must replay identically, so `Legacy` must undo every protocol change. Increment
/// `ShareToken.behaviourVersion` only when the same state would get a different digest. After incrementing it or editing a scenario,
/// regenerate the checksums with `FASTRAFT_RECORD=1 swift test --filter BehaviourVersionTests`.
@Suite("The same inputs keep giving the same states") struct BehaviourVersionTests {
  private static let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Transcripts/behaviour.txt")

  /// Returns one checksum per scenario, covering all its states under the rules of 0.10. The key is the behaviour version, the scenario's
  /// name and a checksum of the scenario's text.
  private func found() throws -> [String: String] {
    var sums: [String: String] = [:]
    for builtIn in BuiltInScenario.all {
      var scenario = try builtIn.scenario()
      scenario.settings.rules = .release10
      var runner = ScenarioRunner(scenario: scenario, file: builtIn.name)
      runner.runToEnd()
      var (text, states, cluster) = (RunningChecksum(), RunningChecksum(), Cluster(settings: runner.run.settings))
      text.combine(text: builtIn.text)
      for input in (1...runner.run.eventCount).compactMap(runner.run.input) {
        cluster.apply(input)
        states.combine(cluster.digest)
      }
      sums["\(ShareToken.behaviourVersion) \(builtIn.name) \(text.value % 10_000)"] = String(states.value, radix: 16)
    }
    return sums
  }

  @Test("A scenario that names no rules has the events that it had in 0.11", arguments: BuiltInScenario.all.map(\.name))
  func sameEvents(name: String) throws {
    let text = try #require(BuiltInScenario.named(name)).text.replacing(" rules=\(Release.current.name)", with: "")
    var scenario = try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles)
    guard scenario.settings.rules == .ofUnmarkedFiles else { return #expect(text.contains("recommended")) }
    var today = ScenarioRunner(scenario: scenario, file: name)
    scenario.settings.rules = .release10
    var former = ScenarioRunner(scenario: scenario, file: name)
    today.runToEnd()
    former.runToEnd()
    #expect(Array(today.run.branches[0].inputs) == Array(former.run.branches[0].inputs))
  }

  @Test func builtInScenarios() throws {
    let lines = try String(contentsOf: Self.file, encoding: .utf8).split(separator: "\n").map { $0.split(separator: ": ").map(String.init) }
    let (recorded, found) = (Dictionary(uniqueKeysWithValues: lines.map { ($0[0], $0[1]) }), try found())
    let changed = found.keys.filter { recorded[$0] != nil && recorded[$0] != found[$0] }.sorted()
    try #require(changed.isEmpty, "these scenarios now reach other states: undo the change in Legacy")
    if ProcessInfo.processInfo.environment["FASTRAFT_RECORD"] != nil {
      try found.map { "\($0): \($1)\n" }.sorted().joined().write(to: Self.file, atomically: true, encoding: .utf8)
    } else {
      #expect(Set(found.keys).symmetricDifference(recorded.keys).isEmpty, "the version or these scenarios have changed: record again")
    }
  }
}
