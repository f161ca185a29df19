import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Runs
import Testing

@Suite("Headlines") struct HeadlineTests {
  @Test(
    "A commit's headline does not understate how many voters have the value",
    arguments: [
      (1, "", "There is only one voter."),
      (2, "deliver all MsgApp\ndeliver 2>1 MsgAppResp", "Both voters have it; a majority is 2."),
      // S3 has the value too, but the leader does not know that yet.
      (3, "deliver all MsgApp\ndeliver 2>1 MsgAppResp", "At least 2 of 3 voters have it; a majority is 2."),
    ])
  func holders(nodes: Int, deliveries: String, expected: String) throws {
    let run = try Story("nodes=\(nodes) classic", "campaign 1\nsettle\npropose 1 x\n" + deliveries).run
    let commit = try #require(run.latestNews?.items.first { $0.kind == .commit })
    #expect(commit.sentence.hasPrefix("S1 commits ‘x’ at index 2"))
    #expect(commit.reasons.first == expected)
  }

  @Test("A side of a partition has a quorum only if its links work in both directions", arguments: [("", true), ("cut 3>2", false)])
  func sideQuorum(cut: String, hasQuorum: Bool) throws {
    let run = try Story("nodes=3 classic", "isolate 1\n\(cut)").run
    #expect(run.clusterView().network.sides.map(\.hasQuorum) == [false, hasQuorum])
  }
}
