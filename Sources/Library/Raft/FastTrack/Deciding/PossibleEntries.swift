/// The fast votes that a node has counted in its term (Fast Raft's `possibleEntries`; rule R4).
///
/// Each index has its own tally. Consecutive indexes with the same voters are stored and counted together, as a ``VoteRun``.
package struct PossibleEntries: Sendable {
  /// The result of counting a vote.
  enum VoteCount {
    case counted(isNewValue: Bool)
    /// The voter has already voted at this index, and only its first vote counts.
    case repeated(isSameValue: Bool)
    /// An earlier vote had the same content ID but a different payload.
    case conflicting
  }

  /// The runs in index order. They do not overlap.
  package internal(set) var runs = FrontTrimmedArray<VoteRun>()

  /// The highest index with a vote, or 0.
  var lastIndex: LogIndex { runs.isEmpty ? 0 : runs[runs.count - 1].last }

  /// The lowest index above `index` with a vote.
  func firstIndex(above index: LogIndex) -> LogIndex? {
    let position: Int = runs.position(of: index + 1)
    return position < runs.count ? max(runs[position].first, index + 1) : nil
  }

  /// The position of the run that has `index`, if that has a vote.
  @inline(__always)
  func run(at index: LogIndex) -> Int? {
    let position: Int = runs.position(of: index)
    return position < runs.count && runs[position].first <= index ? position : nil
  }

  /// The values that received votes at `index`, in the order of their first votes.
  func values(at index: LogIndex) -> [Entry] {
    guard let run: Int = run(at: index) else { return [] }
    return (0..<runs[run].valueCount).map { runs[run][$0][index] }
  }

  /// Returns how many of `voters` voted for `content` at `index`, or for any value if it is nil.
  func voteCount(at index: LogIndex, for content: ContentID? = nil, among voters: NodeIDSet) -> Int {
    guard let run: Int = run(at: index) else { return 0 }
    guard let content else { return runs[run].votes.count(for: nil, among: voters) }
    guard let value: Int = runs[run].value(of: content, at: index) else { return 0 }
    return runs[run].votes.count(for: value, among: voters)
  }

  /// The number of votes at `index`, whoever cast them.
  func voteCount(at index: LogIndex) -> Int { run(at: index).map { runs[$0].votes.count } ?? 0 }

  /// Returns the value that `voter` voted for at `index`, if any.
  func vote(of voter: NodeID, at index: LogIndex) -> ContentID? {
    guard let run: Int = run(at: index), let value: Int = runs[run].votes.value(of: voter) else { return nil }
    return runs[run][value].content(at: index)
  }

  /// The last index that has been voted on like `index`.
  func endOfRun(at index: LogIndex) -> LogIndex { run(at: index).map { runs[$0].last } ?? index }

  /// Returns how many of `entries`, which begin in a run and end in it, have the voters of the first. That is 0 if the first has none, or
  /// if `digest` shows that they voted for another payload.
  func countWithSameVoters(_ entries: [Entry], digest: PayloadDigest? = nil) -> Int {
    let index: LogIndex = entries[0].index
    guard let run: Int = run(at: index), let value: Int = runs[run].value(of: entries[0].content, at: index) else { return 0 }
    return runs[run].endOfMatches(for: value, in: entries, at: entries.indices, digest: digest)
  }

  /// Ages the tallies above `last` by one tick. Discards those that are `ticksMax` ticks old, and returns their indexes.
  mutating func age(above last: LogIndex, ticksMax: Int) -> [LogIndex] {
    var expired: [LogIndex] = []
    for run in split(before: last + 1)..<runs.count {
      runs[run].age += 1
      if runs[run].age >= ticksMax { expired += runs[run].first...runs[run].last }
    }
    if !expired.isEmpty { runs.removeAll { $0.age >= ticksMax } }
    return expired
  }

  /// Discards the tallies up to `index`, which are no longer needed to decide or commit.
  mutating func forget(through index: LogIndex) {
    guard !runs.isEmpty, runs[0].first <= index else { return }
    runs.removeFirst(runs.position(of: index + 1))
    if !runs.isEmpty { runs[0].first = max(runs[0].first, index + 1) }
  }

  /// Splits the run that has both `index` and the one before it, if there is one. Returns the position of the first run from `index` on.
  @inline(__always)
  @discardableResult
  private mutating func split(before index: LogIndex) -> Int {
    let position: Int = runs.position(of: index)
    guard position < runs.count, runs[position].first < index else { return position }
    runs.insert(runs[position], at: position + 1)
    runs[position].last = index - 1
    runs[position + 1].first = index
    return position + 1
  }
}

extension PossibleEntries {
  /// Counts the vote at position `start` of a voter's message, together with the following votes that have the same result.
  ///
  /// - Parameters:
  ///   - last: The highest index to count.
  ///   - countsRepeats: Injects a bug for tests: a voter may count twice.
  /// - Returns: The result, and the positions of the votes that have it.
  mutating func count(
    _ votes: [Entry], from start: Int, through last: LogIndex, of voter: NodeID, digest: PayloadDigest, countsRepeats: Bool = false
  ) -> (result: VoteCount, positions: Range<Int>) {
    let index: LogIndex = votes[start].index
    let run: Int = runs.position(of: index)
    if run == runs.count || index < runs[run].first {
      let lastFree: LogIndex = run == runs.count ? last : min(last, runs[run].first - 1)
      let positions: Range<Int> = start..<votes.endOfRun(from: start, through: lastFree)
      runs.insert(VoteRun(votes, at: positions), at: run)
      runs[run].votes.append(voter, for: 0)
      return (.counted(isNewValue: true), positions)
    }
    let inRun: Range<Int> = start..<votes.endOfRun(from: start, through: min(last, runs[run].last))
    guard let value: Int = runs[run].value(of: votes[start].content, at: index) else {
      let positions: Range<Int> = start..<runs[run].endOfNewValues(in: votes, at: inRun)
      return (countRival(votes, at: positions, of: voter, countsRepeats: countsRepeats), positions)
    }
    let positions: Range<Int> = start..<runs[run].endOfMatches(for: value, in: votes, at: inRun, digest: digest)
    if positions.isEmpty { return (.conflicting, start..<start + 1) }
    return (count(votes, at: positions, for: value, of: voter, countsRepeats: countsRepeats), positions)
  }

  /// Counts votes within one run for a value that already has some. If only its digest was known so far, keeps the payload.
  @inline(__always)
  private mutating func count(_ votes: [Entry], at positions: Range<Int>, for value: Int, of voter: NodeID, countsRepeats: Bool)
    -> VoteCount
  {
    let run: Int = isolate(votes, at: positions)
    if !votes[positions.lowerBound].lacksPayload && runs[run][value][runs[run].first].lacksPayload {
      runs[run][value] = VoteRun.Values(votes, from: positions.lowerBound)
    }
    if !countsRepeats, let earlier: Int = runs[run].votes.value(of: voter) { return .repeated(isSameValue: earlier == value) }
    runs[run].votes.append(voter, for: value)
    return .counted(isNewValue: false)
  }

  /// Counts votes within one run for a value that has none yet.
  private mutating func countRival(_ votes: [Entry], at positions: Range<Int>, of voter: NodeID, countsRepeats: Bool) -> VoteCount {
    let run: Int = isolate(votes, at: positions)
    if !countsRepeats && runs[run].votes.value(of: voter) != nil { return .repeated(isSameValue: false) }
    runs[run].votes.append(voter, for: runs[run].valueCount)
    runs[run].addRival(VoteRun.Values(votes, from: positions.lowerBound))
    return .counted(isNewValue: true)
  }

  /// Makes the indexes of some votes within one run a run of their own, and returns its position.
  @inline(__always)
  private mutating func isolate(_ votes: [Entry], at positions: Range<Int>) -> Int {
    let first: LogIndex = votes[positions.lowerBound].index
    let run: Int = split(before: first)
    let end: LogIndex = first + LogIndex(positions.count)
    if end <= runs[run].last { split(before: end) }
    return run
  }
}
