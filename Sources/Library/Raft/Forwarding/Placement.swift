/// Tells a `ProposalTracker` which entry the leader has made of a proposal that this node forwarded (rule D4).
package struct Placement: Hashable, Sendable {
  /// The number in the proposal's receipt.
  package var number: UInt64
  package var position: EntryPosition
  package var content: ContentID

  package init(number: UInt64, position: EntryPosition, content: ContentID) {
    self.number = number
    self.position = position
    self.content = content
  }
}

extension Placement: StateArchivable {
  static let blank = Placement(number: 0, position: EntryPosition(term: 0, index: 0), content: .none)

  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&number)
    archive.serialize(&position.term)
    archive.serialize(counter: &position.index)
    archive.serialize(&content)
  }
}
