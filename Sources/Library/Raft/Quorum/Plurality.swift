/// The value with the most support, with ties going to the lowest content ID. Used to decide an index (rule R4) and to choose among the
/// voters' reports during recovery (rule R10).
struct Plurality {
  /// The winner's position in the list of values.
  var position: Int
  /// The winner's vote count.
  var supporters: Int

  /// Picks the winner among `count` values, or returns nil if there is none. The values may contain duplicates.
  ///
  /// - Parameters:
  ///   - tieBreaks: Can override how ties are broken at this index. Any tie-break is safe, and model checking tries the alternatives.
  ///   - value: Returns the value at a position.
  ///   - supporters: Returns the vote count of a value.
  @inline(__always)
  init?(count: Int, at index: LogIndex, tieBreaks: BrokenRules, value: (Int) -> ContentID, supporters: (ContentID) -> Int) {
    if count == 0 { return nil }
    self.init(position: 0, supporters: supporters(value(0)))
    for candidate in 1..<count {
      let votes = supporters(value(candidate))
      let winsTie = (value(candidate) < value(position)) != tieBreaks.highestWins(at: index)
      if votes > self.supporters || (votes == self.supporters && winsTie) { self = Plurality(position: candidate, supporters: votes) }
    }
    if tieBreaks.middleWins(at: index) { chooseMiddle(of: (0..<count).map(value), supporters) }
  }

  /// For model checking: lets the second-lowest content ID win a tie of three or more values.
  private mutating func chooseMiddle(of values: [ContentID], _ supporters: (ContentID) -> Int) {
    let tied = Set(values).filter { supporters($0) == self.supporters }.sorted()
    if tied.count > 2, let middle = values.firstIndex(of: tied[1]) { position = middle }
  }

  private init(position: Int, supporters: Int) {
    self.position = position
    self.supporters = supporters
  }
}
