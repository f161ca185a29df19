import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Runs
import Testing

@Suite("Headlines") struct HeadlineTests {
  @Test("A side of a partition has a quorum only if its links work in both directions", arguments: [("", true), ("cut 3>2", false)])
  func sideQuorum(cut: String, hasQuorum: Bool) throws {
    let run = try Story("nodes=3 classic", "isolate 1\n\(cut)").run
    #expect(run.clusterView().network.sides.map(\.hasQuorum) == [false, hasQuorum])
  }
}
