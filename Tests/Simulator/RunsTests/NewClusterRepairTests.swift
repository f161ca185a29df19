import Runs
import Simulation
import Testing

@Suite("A new cluster has no accidents of etcd/raft") struct NewClusterRepairTests {
  /// S3 lacks an entry and times out twice as fast as S2, which refuses it each time.
  private static let hastyCandidate = """
    cluster nodes=3 seed=11 drop-when-down
    campaign 1
    settle
    crash 3
    propose 1 a
    settle
    crash 1
    restart 3
    clock 3 200
    wait 5000
    expect leader 2
    """

  /// The last removal meets a write and a short cut.
  private static let shrinking = """
    cluster nodes=2
    campaign 1
    settle
    remove 1
    deliver 1>2 MsgApp
    cut 1>2
    propose 1 x
    wait 500ms
    heal
    wait 10s
    expect leader 2
    """

  @Test("It elects a leader where an old file, which lacks the words, does not", arguments: [hastyCandidate, shrinking], [false, true])
  func elects(text: String, fastPath: Bool) throws {
    func passes(isNew: Bool) throws -> Bool {
      var scenario = try Scenario.parse(text, file: "accident", rules: .current)
      scenario.settings.fastPath = fastPath
      if isNew { scenario.settings = Start(newCluster: scenario.settings).run.settings }
      var runner = ScenarioRunner(scenario: scenario, file: "accident")
      return if case .passed = runner.runToEnd() { true } else { false }
    }
    #expect(try passes(isNew: true))
    #expect(try !passes(isNew: false))
  }
}
