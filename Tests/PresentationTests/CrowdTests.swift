import Presentation
import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// What long runs of the monkey have found.
@Suite("Too many nodes, and too many messages") struct CrowdTests {
  @Test("A full cluster is offered no tenth node, and takes none") func tenthNode() throws {
    let stage = try Stage(nodes: 9)
    stage.type("M")
    #expect(stage.shows("remove S2") && !stage.shows("S10"))
    var run = stage.application.run
    let record = run.act(.member(MemberChange(kind: .add, node: 10)))
    #expect(record.facts == [.impossible(reason: "a simulated cluster has the nodes S1 to S9 only")])
  }

  @Test("Ticks do not pile messages up without end, and W does not search the pile") func pile() throws {
    let stage = try Stage(nodes: 9)
    stage.command("tick 100000")
    #expect(stage.shows("stopped after 816 events: 10016 messages and writes are waiting"))
    #expect(!stage.application.run.whyNot(.elect(2)).isComplete)
  }
}
