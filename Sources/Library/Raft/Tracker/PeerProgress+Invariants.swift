extension PeerProgress {
  /// Checks that `match < next` and that all in-flight messages lie between them.
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    try inflights.checkInvariants()
    // `match < next` need not hold in the snapshot state. Without the fast track, a follower's acknowledgement can move `match` past the
    // end of the leader's log, and the leader then sends a snapshot. With the fast track, the leader rejects such an acknowledgement.
    try invariant(match < next || state == .snapshot, "the follower matches up to index \(match), but \(next) is sent next")
    switch state {
    case .replicate:
      guard let first = inflights.firstIndex, let last = inflights.lastIndex else { break }
      try invariant(match < first, "the follower matches up to index \(match), but the message up to \(first) counts as in flight")
      try invariant(last < next, "the message up to index \(last) is in flight, but \(next) is sent next")
    case .probe, .snapshot: try invariant(inflights.count == 0, "\(inflights.count) messages are in flight to a follower in \(state)")
    }
    try invariant(
      state == .snapshot || pendingSnapshot == 0, "a snapshot of index \(pendingSnapshot) is on its way to a follower in \(state)")
    // There is no check of `next` against `pendingSnapshot`, because a rejection can lower `next`, as in etcd/raft's `MaybeDecrTo`.
  }
}
