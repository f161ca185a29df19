/// The votes index by index, for observers and for comparing states. How they are grouped into runs does not show here.
extension PossibleEntries {
  /// The votes at one index.
  package struct Tally: Hashable, Sendable {
    package internal(set) var index: LogIndex
    /// The votes in arrival order. Only a voter's first vote counts.
    package internal(set) var votes: [Vote] = []
    /// One entry for each value that received a vote. The entry has no payload if none of those votes carried one (rule E2).
    package internal(set) var values: [Entry] = []
    var age: Int = 0

    /// Returns the value that `voter` voted for, if any.
    package func vote(of voter: NodeID) -> ContentID? { votes.first { $0.voter == voter }?.content }
  }

  /// A voter's statement that it holds a value at the tally's index.
  package struct Vote: Hashable, Sendable {
    package var voter: NodeID
    package var content: ContentID
  }

  /// The tallies in index order. Indexes with no votes are omitted.
  package var tallies: [Tally] { runs.flatMap { run in (run.first...run.last).map(run.tally) } }

  package func tally(at index: LogIndex) -> Tally? { run(at: index).map { runs[$0].tally(at: index) } }
}

extension PossibleEntries: Hashable {
  package static func == (left: PossibleEntries, right: PossibleEntries) -> Bool { left.tallies == right.tallies }

  package func hash(into hasher: inout Hasher) { hasher.combine(tallies) }
}

extension VoteRun {
  /// Creates a run of one index. Returns nil unless the tally has values, all for its index, and each vote is for one of them.
  init?(_ tally: PossibleEntries.Tally) {
    guard !tally.values.isEmpty, tally.values.allSatisfy({ $0.index == tally.index }) else { return nil }
    self.init(tally.values, at: 0..<1)
    for rival in 1..<tally.values.count { addRival(Values(tally.values, from: rival)) }
    for vote in tally.votes {
      guard let value: Int = value(of: vote.content, at: tally.index) else { return nil }
      votes.append(vote.voter, for: value)
    }
    age = tally.age
  }

  fileprivate func tally(at index: LogIndex) -> PossibleEntries.Tally {
    let values: [Entry] = (0..<valueCount).map { self[$0][index] }
    let cast: [PossibleEntries.Vote] = (0..<votes.count).map {
      PossibleEntries.Vote(voter: votes[$0].voter, content: values[votes[$0].value].content)
    }
    return PossibleEntries.Tally(index: index, votes: cast, values: values, age: age)
  }
}
