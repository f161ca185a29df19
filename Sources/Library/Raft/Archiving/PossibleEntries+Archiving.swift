extension PossibleEntries: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(tallies)
  }
}

extension PossibleEntries.Tally: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(unordered: encoder.known(votes) { $0.voter })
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
    var archived: [Tally] = tallies
    archive.serialize(&archived, blank: Tally(index: 0))
    guard archive.isReading else { return }
    runs = FrontTrimmedArray(archived.compactMap { VoteRun($0) })
    if runs.count < archived.count { archive.refuse("a tally has a vote for a value that is not known there") }
  }
}

extension PossibleEntries.Tally: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &index)
    archive.serialize(&votes, blank: PossibleEntries.Vote(voter: noNode, content: .none))
    archive.serialize(&values)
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
    // Runs that have just been read are one index long.
    for run in runs.indices {
      for _ in runs[run].first...runs[run].last { archive.serialize(natural: &runs[run].age) }
    }
  }
}
