extension Unstable {
  /// Checks that the entries are contiguous and that the in-progress range lies within them.
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    let end = offset + LogIndex(held.count)
    try invariant(
      offset <= offsetInProgress && offsetInProgress <= end,
      "entries before index \(offsetInProgress) are being written, but those in memory are from \(offset) to before \(end)")
    try invariant(snapshot != nil || !snapshotInProgress, "a snapshot is being written, but there is none")
    if let snapshot {
      try invariant(
        snapshot.index < offset, "the entry at index \(offset) is in memory but precedes the snapshot at index \(snapshot.index)")
    }
    for position in 0..<held.count {
      let index = offset + LogIndex(position)
      try invariant(held[position].index == index, "the entry at index \(index) claims to be at index \(held[position].index)")
      try invariant(
        position == 0 || held[position - 1].term <= held[position].term,
        "the entry at index \(index) has term \(held[position].term), below that of the entry before it")
    }
  }
}
