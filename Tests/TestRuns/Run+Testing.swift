import ClusterViewBuilder
import Narration
import Runs
import Simulation

extension Run {
  /// The cluster that the program opens with, after commands that semicolons separate.
  static func opened(seed: UInt64 = 1, isFast: Bool = true, _ commands: String) throws -> Run {
    var run = Start(newCluster: ClusterSettings(nodeCount: 5, seed: seed, fastPath: isFast)).run
    for line in commands.split(separator: ";") { try run.perform(line: String(line)) }
    return run
  }

  static func passing(_ text: String) throws -> Run {
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "saved"), file: "saved")
    if case .failed(let failure) = runner.runToEnd() { throw failure }
    return runner.run
  }

  var allInputs: [Input] { (0..<eventCount).compactMap { input(of: $0 + 1) } }
  var outcomes: [String] { results(0..<requestCount).map { $0.word } }

  /// Returns 0 if no event has the verb.
  func firstEvent(of verb: String) -> Int { allInputs.firstIndex { $0.verbName == verb }.map { $0 + 1 } ?? 0 }
  func skipping(_ verb: String) throws -> Run { try WhatIf(skipping: firstEvent(of: verb), in: self).finished() }
}

extension Reviser {
  func finished() throws -> Run {
    var work = self
    while true {
      if let run = try work.advance() { return run }
    }
  }
}
