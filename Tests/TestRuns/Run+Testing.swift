import Runs
import Simulation

extension Run {
  /// The cluster that the program opens with, after commands that semicolons separate.
  package static func opened(seed: UInt64 = 1, isFast: Bool = true, _ commands: String) throws -> Run {
    var run = Start(newCluster: ClusterSettings(nodeCount: 5, seed: seed, fastPath: isFast)).run
    for line in commands.split(separator: ";") { try run.perform(line: String(line)) }
    return run
  }

  package static func passing(_ text: String) throws -> Run {
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "saved", rules: .current), file: "saved")
    if case .failed(let failure) = runner.runToEnd() { throw failure }
    return runner.run
  }

  package var allInputs: [Input] { (0..<eventCount).compactMap { input(of: $0 + 1) } }
}
