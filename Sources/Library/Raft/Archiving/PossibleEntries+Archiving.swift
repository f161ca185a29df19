extension PossibleEntries: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(counted)
  }
}

extension PossibleEntries.Tally: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(unordered: encoder.known(Array(votes)) { $0.voter })
    encoder.encode(unordered: values)
    if age > 0 && !encoder.omits(.clocks) { encoder.encode(age) }
  }
}

extension PossibleEntries.Vote: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(voter)
    encoder.encode(content)
  }
}

extension PossibleEntries: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&counted, blank: Tally(index: 0))
  }
}

extension PossibleEntries.Tally: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &index)
    var archivedVotes = Array(votes)
    var archivedValues = Array(values)
    archive.serialize(&archivedVotes, blank: PossibleEntries.Vote(voter: noNode, content: .none))
    archive.serialize(&archivedValues)
    votes = VoteList(archivedVotes)
    values = ValueList(archivedValues)
  }
}

extension PossibleEntries.Vote: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&voter)
    archive.serialize(&content)
  }
}

extension PossibleEntries {
  /// Archives how long each index has been undecided. Only recordings with `ProtocolRules.commitsDirectly` have that.
  mutating func serializeAges(through archive: inout some StateArchive) {
    for position in counted.indices { archive.serialize(natural: &counted[position].age) }
  }
}
