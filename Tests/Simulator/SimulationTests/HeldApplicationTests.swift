import Explanations
import Raft
import Runs
import Simulation
import Testing

@Suite("A paused application") struct HeldApplicationTests {
  private func play(_ lines: [String], _ settings: String = "nodes=3 fast slow-disks") throws -> Run {
    var runner = ScenarioRunner(
      scenario: try Scenario.parse((["cluster \(settings)"] + lines).joined(separator: "\n"), file: "scenario", rules: .current),
      file: "scenario")
    let outcome = runner.runToEnd()
    guard case .passed = outcome else {
      Issue.record("\(runner.output.suffix(5)) \(outcome)")
      return runner.run
    }
    return runner.run
  }

  private static let held = ["campaign 1", "settle", "apply 2 off", "put 1 k a", "put 3 k b", "settle"]

  @Test("applies nothing while its node commits, then catches up in order")
  func waitsAndCatchesUp() throws {
    let run = try play(
      Self.held + [
        "expect applied 1 3", "expect applied 2 1", "expect committed 3 k=b at all", "expect value 2 k none", "read 2 k", "settle",
      ])
    #expect(run.cluster.readAnswers.isEmpty)
    var other = run
    try other.perform(line: "apply 2 on")
    #expect(other.cluster.digest != run.cluster.digest)
    for line in ["settle", "expect applied 2 3", "expect value 2 k b", "expect read 2 k b"] { try other.perform(line: line) }
    #expect(other.cluster.violations.isEmpty)
  }

  @Test("stays paused across a restart, and loses nothing that is on disk")
  func restart() throws {
    let run = try play(
      Self.held + [
        "crash 2", "restart 2", "settle", "expect applied 2 1", "expect committed 3 k=b at 2", "apply 2 on", "settle", "expect value 2 k b",
      ])
    #expect(run.cluster.violations.isEmpty)
  }

  @Test("installs a snapshot in place of the pending entries")
  func snapshot() throws {
    let run = try play(
      Self.held + [
        "isolate 2", "put 1 k c", "step 30", "compact 1", "heal", "settle", "apply 2 on", "settle", "expect applied 2 4",
        "expect value 2 k c",
      ])
    #expect(run.cluster.violations.isEmpty)
  }

  @Test("rule R14.5: a node that has not applied a membership change that it knows to be committed does not campaign")
  func campaign() throws {
    let run = try play([
      "campaign 1", "settle", "apply 2 off", "add 4", "settle", "campaign 2", "expect role 2 follower", "expect term 2 1",
    ])
    #expect(run.lines(of: run.cursor).contains { $0.plainText.contains("S2") })
    _ = try play([
      "campaign 1", "settle", "apply 2 off", "add 4", "settle", "apply 2 on", "campaign 2", "expect role 2 candidate", "settle",
      "expect leader 2",
    ])
  }

  @Test("cannot be paused twice or without slow disks")
  func refusals() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3))
    func reason(_ line: String) -> String {
      do throws(CommandFailure) { try run.perform(line: line) } catch { return error.message }
      return ""
    }
    let remedy = "at the prompt, replay slow-disks repeats this run with them"
    #expect(reason("apply 2 off") == "apply needs slow-disks in the cluster line; \(remedy)")
    #expect(reason("apply 2").contains("on or off"))
    var settings = ClusterSettings(nodeCount: 3)
    settings.hasSlowDisks = true
    run = Run(settings: settings)
    #expect(reason("apply 2 on") == "the application of S2 is not paused")
    #expect(reason("apply 2 off") == "")
    #expect(reason("apply 2 off") == "the application of S2 is already paused")
  }
}
