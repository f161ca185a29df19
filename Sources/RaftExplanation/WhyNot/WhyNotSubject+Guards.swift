import Raft
import RaftSimulation

extension WhyNot.Subject {
  /// The guards that bear on what is asked about; nil where all may.
  var guards: BrokenRules? {
    guard case .lag = self else { return nil }
    return BrokenRules.acknowledgements.union([
      .staleRefusalsHeeded, .appendsOfOlderTermsTaken, .compactionBeyondCommit, .olderSnapshotRestored, .matchingLogRebased,
      .snapshotOfStrangersRestored, .rebasingDropsEntries,
    ])
  }
}
