extension FastHandover: StateArchivable {
  static let blank: FastHandover = FastHandover(content: .none, lostIndex: 0, payload: [], receipt: .forwarded(leader: noNode), term: 0)

  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&content)
    archive.serialize(counter: &lostIndex)
    archive.serialize(&payload)
    archive.serialize(&term)
    var (leader, index, appended): (NodeID, LogIndex, ContentID) = (noNode, 0, .none)
    if case .forwarded(let node, _) = receipt { leader = node }
    if case .appended(let place, _, let id) = receipt { (index, appended) = (place, id) }
    archive.serialize(&leader)
    archive.serialize(counter: &index)
    archive.serialize(&appended)
    guard archive.isReading else { return }
    receipt = index == 0 ? .forwarded(leader: leader) : .appended(index: index, term: term, content: appended)
  }

  /// Archives the number of the forwarded proposal. ``serialize(with:)`` leaves it out, because recordings without rule D4 don't have it.
  mutating func serializeProposalNumber(through archive: inout some StateArchive) {
    guard case .forwarded(let leader, var number) = receipt else { return }
    archive.serialize(&number, blank: 0) { $0.serialize(&$1) }
    receipt = .forwarded(leader: leader, number: number)
  }
}
