import Lessons
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Given states and the election restriction") struct GivenWarningTests {
  private static let unelectable = "given log 1 t1 t1; given log 2 t1 t1; given log 3 t1 t2"

  private func scenario(_ lines: String, cluster: String = "nodes=3 classic") throws -> Scenario {
    try Scenario.parse("cluster \(cluster); \(lines)".replacing("; ", with: "\n"), file: "given", rules: .current)
  }

  @Test("A file and its token still open, with a warning at the line of the impossible term") func warning() throws {
    let scenario = try scenario(Self.unelectable + "; given term 1 2; given term 2 2; given term 3 2")
    let message =
      "the given state cannot occur: no node can have won term 2. Its leader had a log that ended at index 1 (term 1), so S1 and S2 would "
      + "have refused to vote for it (the election restriction). These logs can occur if all nodes are in term 3"
    #expect(scenario.warnings.map(\.message) == [message])
    #expect(scenario.warnings.map(\.line) == [4])
    let opened = try ShareToken.open(try ShareToken(Run(settings: scenario.settings)).text)
    #expect(GivenWarning(opened.run.settings)?.message == message)
  }

  @Test("Given votes obey the restriction too") func votes() throws {
    let logs = "given log 1 t1 t1; given log 2 t1; given term 1 2; "
    #expect(try scenario(logs + "given vote 1 2").warnings.first?.message.contains("S1 cannot have voted for S2 in term 2") == true)
    #expect(try scenario(logs + "given vote 2 1").warnings.isEmpty)
    #expect(try scenario("given log 1 t1 t1; given log 3 t1 t2; given vote 2 2").warnings.count == 1)
  }

  @Test("Learners and self-approved entries do not count, and huge terms are no obstacle") func variations() throws {
    #expect(try scenario(Self.unelectable, cluster: "nodes=3 learners=2 classic").warnings.count == 1)
    #expect(try scenario("given log 1 t1 (x); given log 2 t1 (x); given log 3 t1 t2", cluster: "nodes=3 fast").warnings.isEmpty)
    #expect(try scenario(Self.unelectable + "; given term 1 1000000000").warnings.isEmpty)
    #expect(try scenario(Self.unelectable.replacing("t2", with: "t1000000000")).warnings.count == 1)
  }

  @Test("No built-in lesson or scenario gets the warning") func builtIn() throws {
    let settings = try BuiltInLesson.course.map { try $0.lesson().settings } + BuiltInScenario.all.map { try $0.scenario().settings }
    #expect(settings.contains { !$0.given.isEmpty })
    #expect(settings.compactMap { GivenWarning($0) } == [])
  }

  @Test(
    "Exactly the logs that an exhaustive search reaches pass without an error or a warning",
    arguments: Sample.take(
      2,
      of: [
        ([2, 2, 2], 3), ([3, 3, 3], 3), ([3, 3, 2], 2), ([3, 3, 1], 2), ([4, 4, 4], 2), ([3, 3, 3, 3], 2), ([2, 2, 2, 2, 2], 2),
      ]))
  func exhaustive(terms: [Int], length: Int) {
    let model = LogModel(terms: terms, lengthMax: length)
    let reachable = model.reachable()
    var warningCount = 0
    for logs in model.states() {
      var settings = ClusterSettings(nodeCount: terms.count, fastPath: false)
      for (offset, entries) in logs.enumerated() {
        var log = GivenState.Log()
        log.entries = entries.map { GivenState.Item(.noop, term: Term($0)) }
        settings.given.logs[NodeID(offset + 1)] = log
        settings.given.terms[NodeID(offset + 1)] = Term(terms[offset])
      }
      let isRefused = (try? settings.given.check(in: settings)) == nil
      let isWarned = GivenWarning(settings) != nil
      if isWarned { warningCount += 1 }
      #expect(reachable.contains(logs) != (isRefused || isWarned), "\(logs)")
    }
    #expect(warningCount > 0)
  }
}

/// Raft's elections and replication, run forward. A log is a list of terms. A node accepts messages only in its own term, so every run
/// can be reordered to finish one term before the next.
private struct LogModel {
  typealias Log = [Int]

  /// The term that each node ends in.
  let terms: [Int]
  let lengthMax: Int

  /// Every combination of logs, except those that only swap two neighbours in the same term.
  func states() -> [[Log]] {
    var logs: [Log] = [[]]
    for term in 1...terms[0] { logs = logs.flatMap { extensions(of: $0, in: term) } }
    return Self.combinations(terms.map { _ in logs }).filter { state in
      terms.indices.dropFirst().allSatisfy { terms[$0] != terms[$0 - 1] || !state[$0].lexicographicallyPrecedes(state[$0 - 1]) }
    }
  }

  func reachable() -> Set<[Log]> {
    var states: Set<[Log]> = [terms.map { _ in [] }]
    for term in 1...terms[0] {
      let present = terms.indices.filter { terms[$0] >= term }
      for state in states {
        for leader in present where 2 * present.count(where: { Self.grants(state[$0], to: state[leader]) }) > terms.count {
          for log in extensions(of: state[leader], in: term) {
            var choices = state.map { [$0] }
            let prefixes = log.indices.map { Log(log[...$0]) }
            for node in present { choices[node] += prefixes.filter { !state[node].starts(with: $0) } }
            choices[leader] = [log]
            states.formUnion(Self.combinations(choices))
          }
        }
      }
    }
    return states
  }

  private func extensions(of log: Log, in term: Int) -> [Log] { (0...lengthMax - log.count).map { log + Log(repeating: term, count: $0) } }

  private static func grants(_ voter: Log, to candidate: Log) -> Bool {
    (voter.last ?? 0, voter.count) <= (candidate.last ?? 0, candidate.count)
  }

  private static func combinations(_ choices: [[Log]]) -> [[Log]] {
    choices.reduce([[]]) { states, logs in states.flatMap { state in logs.map { state + [$0] } } }
  }
}
