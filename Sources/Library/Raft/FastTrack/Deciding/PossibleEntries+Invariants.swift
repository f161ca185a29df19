extension PossibleEntries {
  /// Checks that each voter has at most one vote per index, that every vote is for a known value, and that every value has a vote (rule
  /// R4).
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    for position in 0..<counted.count {
      let index = counted[position].index
      try invariant(
        position == 0 || counted[position - 1].index < index, "the votes at index \(index) come after those at a higher index")
      try counted[position].checkInvariants()
    }
  }
}

extension PossibleEntries.Tally {
  fileprivate func checkInvariants() throws(BrokenInvariant) {
    for position in 0..<votes.count {
      let vote = votes[position]
      for earlier in 0..<position {
        try invariant(votes[earlier].voter != vote.voter, "node \(vote.voter) has two votes at index \(index) (R4)")
      }
      try invariant(knows(vote.content), "node \(vote.voter) votes at index \(index) for \(vote.content), which is not known there")
    }
    for position in 0..<values.count {
      let content = values[position].content
      try invariant(votes.contains { $0.content == content }, "no node votes at index \(index) for \(content)")
    }
  }

  private func knows(_ content: ContentID) -> Bool {
    for position in 0..<values.count where values[position].content == content { return true }
    return false
  }
}
