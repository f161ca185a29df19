import Raft

extension Config {
  /// etcd/raft has no fast track, so a node with one has nothing to imitate, and runs the current rules.
  mutating func chooseTrack(isFast: Bool) {
    enableFastPath = isFast
    if isFast { rules.legacy = Legacy() }
  }
}
