/// The value with the most support, with ties going to the lowest content ID. Used to decide an index (rule R4) and to choose among the
/// voters' reports during recovery (rule R10).
struct Plurality {
  /// The winner's position in the list of values.
  var position: Int
  /// The winner's vote count.
  var supporters: Int

  /// Picks the winner, or returns nil if `values` is empty. `values` may contain duplicates.
  ///
  /// - Parameters:
  ///   - tieBreaks: Can override how ties are broken at this index. Any tie-break is safe, and model checking tries the alternatives.
  ///   - supporters: Returns the vote count of a value.
  init?(of values: [Entry], at index: LogIndex, tieBreaks: BrokenRules, supporters: (ContentID) -> Int) {
    guard let first = values.first else { return nil }
    self.init(position: 0, supporters: supporters(first.content))
    for candidate in values.indices.dropFirst() {
      let content = values[candidate].content
      let count = supporters(content)
      let winsTie = (content < values[position].content) != tieBreaks.highestWins(at: index)
      if count > self.supporters || (count == self.supporters && winsTie) { self = Plurality(position: candidate, supporters: count) }
    }
    if tieBreaks.middleWins(at: index) { chooseMiddle(of: values, supporters) }
  }

  private mutating func chooseMiddle(of values: [Entry], _ supporters: (ContentID) -> Int) {
    let tied = Set(values.map { $0.content }).filter { supporters($0) == self.supporters }.sorted()
    if tied.count > 2, let middle = values.firstIndex(where: { $0.content == tied[1] }) { position = middle }
  }

  private init(position: Int, supporters: Int) {
    self.position = position
    self.supporters = supporters
  }
}
