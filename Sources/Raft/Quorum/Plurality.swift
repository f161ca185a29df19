/// Which of several values has most supporters; ties go to the lowest content identifier. A leader decides so (rule R4), and a new one chooses
/// so among what its voters report (rule R10).
struct Plurality {
  /// The position of the value among those that were compared.
  var position: Int
  /// How many support it.
  var supporters: Int

  /// Compares values; nil when there are none. A value may stand there several times.
  ///
  /// - Parameters:
  ///   - liberties: may let another identifier win a tie at the index: each choice is safe, and searches try them.
  ///   - supporters: how many support a value.
  init?(of values: [Entry], at index: LogIndex, liberties: BrokenRules, supporters: (ContentID) -> Int) {
    guard let first = values.first else { return nil }
    self.init(position: 0, supporters: supporters(first.content))
    for candidate in values.indices.dropFirst() {
      let content = values[candidate].content
      let count = supporters(content)
      let winsTie = (content < values[position].content) != liberties.highestWins(at: index)
      if count > self.supporters || (count == self.supporters && winsTie) { self = Plurality(position: candidate, supporters: count) }
    }
    if liberties.middleWins(at: index) { chooseMiddle(of: values, supporters) }
  }

  private mutating func chooseMiddle(of values: [Entry], _ supporters: (ContentID) -> Int) {
    let tied = Set(values.map(\.content)).filter { supporters($0) == self.supporters }.sorted()
    if tied.count > 2, let middle = values.firstIndex(where: { $0.content == tied[1] }) { position = middle }
  }

  private init(position: Int, supporters: Int) {
    self.position = position
    self.supporters = supporters
  }
}
