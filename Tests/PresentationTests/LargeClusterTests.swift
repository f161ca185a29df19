import Presentation
import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// Regressions that the screen monkey found.
@Suite("Too many nodes, and too many messages") struct LargeClusterTests {
  @Test("A cluster of nine neither offers nor accepts a tenth node") func tenthNode() throws {
    let stage = try Stage(nodes: 9)
    stage.type("M")
    #expect(stage.shows("remove S2") && !stage.shows("S10"))
    var run = stage.application.run
    let record = run.act(.member(MemberChange(kind: .add, node: 10)))
    #expect(record.facts == [.impossible(reason: "a simulated cluster has the nodes S1 to S9 only")])
  }

  @Test("Ticks cannot pile up messages without bound, and W does not search a huge backlog") func pile() throws {
    let stage = try Stage(nodes: 9)
    stage.command("tick 100000")
    #expect(stage.shows("stopped after 816 events: 10016 messages and writes are waiting"))
    #expect(!stage.application.run.whyNot(.elect(2)).isComplete)
  }
}
