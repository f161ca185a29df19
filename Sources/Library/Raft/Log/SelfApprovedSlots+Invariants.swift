extension SelfApprovedSlots {
  /// Checks that the entries are in index order and that each is self-approved, has a content ID and is not a configuration change.
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    try invariant(stableSequence <= sequence, "change \(stableSequence) of the slots is durable, but the last one is \(sequence) (R11)")
    for position in 0..<held.count {
      let index = held[position].index
      try invariant(
        position == 0 || held[position - 1].index < index,
        "the slot at index \(index) comes after the one at \(held[max(position, 1) - 1].index)")
      try invariant(!held[position].kind.isConfChange, "the slot at index \(index) holds a configuration change (R13)")
      try invariant(held[position].insertedBy == .self, "the slot at index \(index) holds an entry that a leader has approved")
      try invariant(!held[position].content.isNone, "the slot at index \(index) holds an entry without a content identifier")
    }
  }
}
