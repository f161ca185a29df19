extension TimedLease: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(now)
    encoder.encode(isRevoked)
    encoder.encode(promises.count)
    for promise in promises {
      encoder.encode(promise.node)
      encoder.encode(promise.end)
    }
  }
}

extension TimedLease: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &now)
    archive.serialize(&isRevoked)
    archive.serialize(&promises, blank: Promise(node: noNode, end: 0)) {
      $0.serialize(&$1.node)
      $0.serialize(&$1.end)
    }
  }
}
