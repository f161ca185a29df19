import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("What waiting achieves") struct WaitingTests {
  private func answer(_ cluster: String, _ lines: String, _ subject: GoalSubject) throws -> WhyNot {
    try Story(cluster, lines.replacing("; ", with: "\n")).run.whyNot(subject)
  }

  @Test(arguments: [
    "propose 2 x",
    "propose 2 x to 3 4 5; drop all; propose 1 y; crash 1",
  ])
  func waitingIsEnoughForACommit(lines: String) throws {
    #expect(try answer("nodes=5 fast", "campaign 1; settle; " + lines, .commit(index: 2, content: nil)).outlook == "Waiting is enough.")
  }

  @Test func waitingIsEnoughOnlyForTheNodeThatTimesOutFirst() throws {
    var story = try Story("nodes=3 classic", "campaign 1\nsettle\ncrash 1")
    let patient = story.run.cluster.runningIDs.filter { story.run.whyNot(.elect($0)).outlook == "Waiting is enough." }
    while story.run.cluster.leader == nil { try story.perform("step") }
    #expect(patient == story.run.cluster.leaderIDs)
  }
}
