import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("Texts that could mislead") struct MisleadingTextTests {
  private func run(_ cluster: String, _ lines: String) throws -> Run {
    try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n")).run
  }

  @Test("A lossy link has lost its message, while a cut link only blocks it") func lossyLink() throws {
    let view = try run("nodes=3 classic", "loss 1>2 100; cut 1>3; propose 1 x").clusterView()
    #expect(view.messages.map(\.status) == [.lost, .blocked])
  }

  @Test("An event's explanation mentions an injected bug only once it has had an effect") func idleBug() throws {
    let run = try run("nodes=3 classic break=voteForgotten", "crash 2; restart 2")
    let mentions = (1...run.cursor).filter { run.sentences(of: $0).contains { $0.reason?.contains("injected bug") == true } }
    #expect(mentions == [run.cursor])
  }

  @Test("An answer mentions an injected bug only if it changes the past or the way forward", arguments: [2, 3]) func bugAhead(node: Int)
    throws
  {
    let run = try run("nodes=3 classic break=logsNotCompared", "isolate 3; propose 1 x; settle; drop all; heal")
    #expect(run.whyNot(.elect(NodeID(node))).headline.contains("injected bug") == (node == 3))
  }

  @Test("A candidate that missed a membership change is said to count the old voters") func olderConfiguration() throws {
    let run = try run("nodes=3 classic", "isolate 3; add 4; settle")
    #expect(run.whyNot(.elect(3)).lines.joined().contains("counts votes in an older configuration (S1, S2 and S3)"))
    #expect(!run.whyNot(.elect(2)).lines.joined().contains("older configuration"))
  }

  @Test("A sole voter needs one vote, not one equal vote") func soleVoter() throws {
    let view = try run("nodes=1 learners=1 fast slow-disks", "propose 2 x; persist 2; deliver 2>1 MsgFastProp").clusterView()
    #expect(view.tallies.flatMap(\.thresholds).map(\.text).contains("needs 1 vote to commit fast"))
  }

  @Test("An entry that flow control held back counts its delays from its own request") func delays() throws {
    let view = try run("nodes=2 classic inflight=1", "propose 1 x; propose 1 y; settle").clusterView()
    func delays(at index: Int) -> [Int?] {
      view.sequence.compactMap(\.group).filter { $0.content.detail == "index \(index)" }.map(\.knownDelay)
    }
    #expect(delays(at: 2) == [1, 2])
    #expect(delays(at: 3) == [3, 4])
  }
}
