import Raft
import TestSupport
import Testing
import Trials

@Suite("etcd/raft's loop with every liberty") struct EtcdLoopTests {
  @Test("The default settings are safe, and recover", arguments: [false, true]) func passes(fastPath: Bool) {
    for seed in Seeds.range(usual: 2000, sample: 20) {
      #expect(EtcdLoopTrial.problem(seed: seed, fastPath: fastPath, eventCount: 1000) == nil, "seed \(seed)")
    }
  }

  @Test(
    "With the rules of 0.11, a harsh run finds their faults",
    arguments: [(2, "its disk is lost"), (56, "the log is older")] as [(UInt64, String)])
  func harsh(seed: UInt64, problem: String) {
    #expect(EtcdLoopTrial.problem(seed: seed, fastPath: false, eventCount: 1000, release: .release11)?.contains(problem) == true)
    #expect(EtcdLoopTrial.problem(seed: seed, fastPath: false, eventCount: 1000) == nil)
  }

  @Test("A node of 0.10 is driven as its manual says, which keeps a snapshot from overtaking a change") func formerNode() {
    #expect(EtcdLoopTrial.problem(seed: 7_120_021, fastPath: true, eventCount: 1000) == nil)
  }

  @Test("A node names the members of a snapshot that a newer one has overtaken") func overtakenSnapshot() {
    #expect(EtcdLoopTrial.problem(seed: 22_004_248, fastPath: true, eventCount: 1000) == nil)
  }

  /// Each search starts at a seed that is known to fail, to save time.
  @Test(
    "With the rules of 0.10, the trial finds each of their faults",
    arguments: [
      (false, 1, "state.commit"), (false, 511, "the log is older"), (true, 349, "has the members"), (false, 2, "cannot write"),
      (true, 80, "appl"),
    ] as [(Bool, UInt64, String)])
  func findsFault(fastPath: Bool, firstSeed: UInt64, problem: String) throws {
    let found = (firstSeed...5000).first { seed in
      EtcdLoopTrial.problem(seed: seed, fastPath: fastPath, eventCount: 1000, release: .release10)?.contains(problem) == true
    }
    #expect(EtcdLoopTrial.problem(seed: try #require(found), fastPath: fastPath, eventCount: 1000) == nil)
  }
}
