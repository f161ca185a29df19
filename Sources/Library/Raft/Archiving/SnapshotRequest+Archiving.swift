extension SnapshotRequest: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&node)
    archive.serialize(&newerThan)
  }
}
