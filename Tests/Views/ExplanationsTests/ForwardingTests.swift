import ClusterViewBuilder
import Explanations
import Runs
import Simulation
import Testing

@Suite("Forwarded requests and deposed leaders") struct ForwardingTests {
  private func story(_ lines: String) throws -> Story {
    try Story("nodes=3 classic", "campaign 1; settle; \(lines)".replacing("; ", with: "\n"))
  }

  private static let succession = "campaign 3; deliver 3>1 MsgVote; deliver 1>3; deliver 3>1"

  @Test(
    "A forwarded request travels on the forwarder's link, not the client's",
    arguments: [
      ("transfer 3 from 2", "2>1 MsgTransferLeader", "S2 forwards the request to make S3 the leader"),
      (
        "propose 2 x; \(succession); deliver 2>1 MsgProp", "1>3 MsgProp",
        "S1 is not the leader, so it forwards the request from the client at S2"
      ),
      (
        "read 2 k; \(succession); deliver 2>1 MsgReadIndex", "1>3 MsgReadIndex",
        "S1 is not the leader, so it forwards the request from the client at S2"
      ),
    ])
  func link(lines: String, message: String, reason: String) throws {
    let run = try story("\(lines); deliver \(message)").run
    #expect(run.explainWhy(event: run.cursor, part: 0)?.paragraph.contains(reason) == true)
    #expect(throws: (any Error).self) { try story("\(lines); cut \(message.prefix(3)); deliver \(message)") }
  }

  @Test(
    "Any request that aborts a transfer is reported",
    arguments: ["transfer 1", "transfer 3 from 3; deliver 3>1", "transfer 1 from 3; deliver 3>1"])
  func endedTransfer(lines: String) throws {
    #expect(try story("transfer 2; \(lines)").texts.contains("abandons the transfer to S2 for a newer request"))
  }

  @Test("A node's higher term is given as the reason that it cannot catch up") func laterTerm() throws {
    let answer = try story("isolate 3; campaign 3; drop all; propose 1 x; settle; heal").run.whyNot(.lag(3))
    #expect(answer.obstacles.first?.text.contains("is in term 2, which is later than term 1") == true)
  }

  @Test("A deposed leader may still commit what was acknowledged") func deposed() throws {
    var story = try story("propose 1 x; deliver 1>2; campaign 2; deliver 2>3; deliver 3>2")
    #expect(story.run.whyNot(.elect(1)).headline.contains("is a stale leader, because S2 and S3 have moved past term 1"))
    try story.perform("deliver 2>1 MsgAppResp\nexpect committed 2 x")
  }
}
