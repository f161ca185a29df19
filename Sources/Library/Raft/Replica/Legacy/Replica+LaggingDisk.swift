extension Replica {
  /// Rule E12 of release 0.13, for two or three voters: steps aside if the leader's append brings a proposal of this node's whose slot is
  /// not on disk yet.
  mutating func stepAsideIfDiskLags(behind appended: [Entry]) {
    guard slots.hasUnstableWrites, asksForDirectCommits, !writesOnce else { return }
    let bringsOwnSlot: Bool = appended.contains { $0.content.node == id && slots.isFilled(at: $0.index) }
    if bringsOwnSlot { proposer.contention.stepAside(.slowDisk) }
  }
}
