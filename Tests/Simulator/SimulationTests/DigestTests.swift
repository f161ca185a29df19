import Raft
import Runs
import Simulation
import Testing

@Suite("The digest of a state") struct DigestTests {
  @Test("Different pending slot writes give different digests") func waitingSlotWrites() throws {
    var settings = ClusterSettings(nodeCount: 5)
    settings.hasSlowDisks = true
    settings.jitterMicroseconds = 0
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "propose 2 a", "propose 4 b"] { try run.perform(line: line) }
    var other = run
    for line in ["deliver 2>3 MsgFastProp", "drop 4>3 MsgFastProp"] { try run.perform(line: line) }
    for line in ["drop 2>3 MsgFastProp", "deliver 4>3 MsgFastProp"] { try other.perform(line: line) }
    // The two runs differ only in which self-approved entry S3 is waiting to write to disk.
    for node in [run, other].compactMap({ $0.cluster.node(3) }) {
      #expect(node.waitingWrites.first?.slotWrites.count == 1 && node.disk.slots.isEmpty)
    }
    #expect(run.stateDigest() != other.stateDigest())
    #expect(!run.cluster.network.messages.contains { $0.message.kind == .fastProposal && $0.message.to == 3 })
  }
}
