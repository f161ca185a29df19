import Raft
import Runs
import Simulation
import Testing

@Suite("A leader that has votes but no payload") struct MissingPayloadTests {
  @Test("is not reported as blocked by the size limit, and commits once a voter sends the payload") func waits() throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 votes-by-id", rules: .current))
    for line in ["campaign 1", "settle", "propose 2 x", "drop 2>1 MsgFastProp"] { try run.perform(line: line) }
    var cluster = run.cluster
    var counted: [CountedIndex] = []
    while let item = cluster.network.nextDeliverable { counted += cluster.apply(.deliver(item.number)).context.counted }
    #expect(counted.count { $0.placed == nil } == 2 && counted.allSatisfy { $0.blocker == nil })
    #expect(cluster.commits[2]?.tag == "x" && cluster.commits[2]?.track == .fast)
  }
}
