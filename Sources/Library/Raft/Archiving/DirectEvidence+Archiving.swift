extension DirectEvidence: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(released)
    encoder.encode(votes)
    encoder.encode(byName: encoder.known(acknowledgements) { $0.node })
  }
}

extension DirectEvidence.Acknowledgement: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(node)
    encoder.encode(index)
  }
}

extension DirectEvidence: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &released)
    archive.serialize(&votes)
    archive.serialize(&acknowledgements, blank: Acknowledgement(node: noNode, index: 0)) {
      $0.serialize(&$1.node)
      $0.serialize(counter: &$1.index)
    }
  }
}
