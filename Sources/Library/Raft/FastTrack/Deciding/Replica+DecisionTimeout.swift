extension Replica {
  /// Advances the per-index decision timers, and decides every overdue index even without a quorum of votes (rule L3). The timers pause
  /// while a leadership transfer or the uncommitted size limit prevents the leader from deciding.
  ///
  /// A proposal too far beyond the leader's log also starts a timer (`wantedThrough`). It cannot change its index (rule L1), so the leader
  /// fills its window with empty entries until the log is close enough.
  mutating func tickUndecided(_ leadership: inout Leadership) {
    guard leadership.transferee == noNode else { return }
    let last = log.lastIndex
    let held = max(heldIndexMax(&leadership), leadership.fast.wantedThrough)
    leadership.fast.undecided.tick(held: held, after: last)
    guard let overdue = leadership.fast.undecided.lastIndex(waitingFor: config.rules.fastDecisionTicks) else { return }
    if broken.contains(.undecidedForEver) { return }
    while log.lastIndex < overdue {
      let index = log.lastIndex + 1
      // This index may already have a quorum of votes but have been blocked by an earlier undecided index. If so,
      // use those votes to decide it.
      if closedReason(&leadership) == nil && decideByQuorum(&leadership) { continue }
      if decide(at: index, cause: .overdue(ticks: leadership.fast.undecided.ticks(at: index)), &leadership) { continue }
      leadership.fast.undecided.undoTick()
      break
    }
    if log.lastIndex != last { broadcastAppend(&leadership) }
    advanceFastTrack(&leadership)
  }
}
