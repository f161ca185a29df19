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
    "Without a fix, the trial finds its fault",
    arguments: [
      (ProtocolRules.Revision.original, false, 1, "state.commit"), (.restartsFromPartialWrites, false, 3, "the log is older"),
      (.deliversAfterWrite, false, 203, "has the members"), (.awaitsConfChanges, false, 1, "cannot write"),
      (.placesForwardedProposals, true, 96, "applies another"),
    ] as [(ProtocolRules.Revision, Bool, UInt64, String)])
  func findsFault(lastFix: ProtocolRules.Revision, fastPath: Bool, seed: UInt64, problem: String) {
    #expect(EtcdLoopTrial.problem(seed: seed, fastPath: fastPath, eventCount: 1000, revision: lastFix)?.contains(problem) == true)
    #expect(EtcdLoopTrial.problem(seed: seed, fastPath: fastPath, eventCount: 1000) == nil)
  }
}
