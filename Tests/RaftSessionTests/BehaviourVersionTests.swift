import Foundation
import RaftSession
import RaftSimulation
import Testing

/// A token of the same version says that the program behaves otherwise if its state differs. So whoever changes behaviour or an encoding raises
/// the version, and records anew: `FASTRAFT_RECORD=1 swift test --filter BehaviourVersionTests`.
@Suite("Tokens have a new version whenever the same inputs give other states") struct BehaviourVersionTests {
  private static let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Transcripts/behaviour.txt")

  /// By the version, the scenario's name and a sum of its text: a sum of the digests of all its states.
  private func found() throws -> [String: String] {
    var sums: [String: String] = [:]
    for builtIn in BuiltInScenario.all {
      var runner = ScenarioRunner(scenario: try builtIn.scenario(), file: builtIn.name)
      runner.runToEnd()
      var (text, states, cluster) = (RunningSum(), RunningSum(), Cluster(settings: runner.run.settings))
      text.combine(text: builtIn.text)
      for input in (1...runner.run.eventCount).compactMap(runner.run.input) {
        cluster.apply(input)
        states.combine(cluster.digest)
      }
      sums["\(ShareToken.behaviourVersion) \(builtIn.name) \(text.value % 10_000)"] = String(states.value, radix: 16)
    }
    return sums
  }

  @Test func builtInScenarios() throws {
    let lines = try String(contentsOf: Self.file, encoding: .utf8).split(separator: "\n").map { $0.split(separator: ": ").map(String.init) }
    let (recorded, found) = (Dictionary(uniqueKeysWithValues: lines.map { ($0[0], $0[1]) }), try found())
    let changed = found.keys.filter { recorded[$0] != nil && recorded[$0] != found[$0] }.sorted()
    try #require(changed.isEmpty, "these have other states now: raise ShareToken.behaviourVersion")
    if ProcessInfo.processInfo.environment["FASTRAFT_RECORD"] != nil {
      try found.map { "\($0): \($1)\n" }.sorted().joined().write(to: Self.file, atomically: true, encoding: .utf8)
    } else {
      #expect(Set(found.keys).symmetricDifference(recorded.keys).isEmpty, "the version or these scenarios have changed: record anew")
    }
  }
}
