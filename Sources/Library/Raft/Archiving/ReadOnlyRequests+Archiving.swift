extension ReadOnlyRequests: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(pending)
    encoder.encode(number)
    encoder.encode(acknowledgements.count)
    for acknowledgement in acknowledgements.sorted(by: { $0.node < $1.node }) {
      encoder.encode(acknowledgement.node)
      encoder.encode(acknowledgement.number)
    }
  }
}

extension ReadOnlyRequests.Pending: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(number)
    encoder.encode(request)
    encoder.encode(index)
  }
}

extension ReadOnlyRequests: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&pending, blank: Pending(number: 0, request: Message(kind: .readIndex), index: 0))
    archive.serialize(counter: &number)
    archive.serialize(&acknowledgements, blank: Acknowledgement(node: noNode, number: 0)) {
      $0.serialize(&$1.node)
      $0.serialize(&$1.number)
    }
  }
}

extension ReadOnlyRequests.Pending: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &number)
    archive.serialize(&request)
    archive.serialize(counter: &index)
  }
}
