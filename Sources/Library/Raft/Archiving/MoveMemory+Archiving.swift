extension MoveMemory: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&proposer)
    archive.serialize(&contents, blank: ContentID.none)
  }
}
