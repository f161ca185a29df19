extension Candidacy: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(votes)
    // Recovery doesn't depend on the order in which reports arrived (rule R10).
    encoder.encode(encoder.known(reports) { $0.voter }.sorted { $0.voter < $1.voter })
  }
}

extension Candidacy.Report: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(voter)
    encoder.encode(Int(partCount))
    encoder.encode(parts.sorted().map(UInt64.init))
    encoder.encode(entries)
  }
}

extension Candidacy: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&votes)
    archive.serialize(&reports, blank: Report(voter: noNode, partCount: 0))
  }
}

extension Candidacy.Report: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&voter)
    archive.serialize(&partCount)
    archive.serialize(&parts, blank: 0) { $0.serialize(&$1) }
    archive.serialize(&entries)
  }
}
