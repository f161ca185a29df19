extension PossibleEntries {
  /// Checks that the indexes ascend, that each voter has at most one vote per index, and that every value has a vote (rule R4).
  @inline(__always)
  package func checkInvariants() throws(BrokenInvariant) {
    for position in 0..<runs.count {
      let index: LogIndex = runs[position].first
      try invariant(position == 0 || runs[position - 1].last < index, "the votes at index \(index) come after those at a higher index")
      try runs[position].checkInvariants()
    }
  }
}

extension VoteRun {
  fileprivate func checkInvariants() throws(BrokenInvariant) {
    for position in 0..<votes.count {
      let voter: NodeID = votes[position].voter
      for earlier in 0..<position { try invariant(votes[earlier].voter != voter, "node \(voter) has two votes at index \(first) (R4)") }
    }
    for value in 0..<valueCount {
      let hasVote: Bool = (0..<votes.count).contains { votes[$0].value == value }
      try invariant(hasVote, "no node votes at index \(first) for \(self[value].content(at: first))")
    }
  }
}
