extension DirectLeadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(released)
    encoder.encode(byName: encoder.known(askers.ids) { $0 })
    encoder.encode(heldReads)
    encoder.encode(encoder.known(waiters.elements) { $0.node })
  }
}

extension DirectLeadership.Waiter: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(node)
  }
}

extension DirectLeadership.HeldRead: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(request)
    encoder.encode(index)
  }
}

extension DirectLeadership: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &released)
    archive.serialize(&askers)
    archive.serialize(&heldReads, blank: HeldRead(request: Message(kind: .readIndex), index: 0)) {
      $0.serialize(&$1.request)
      $0.serialize(counter: &$1.index)
    }
    archive.serialize(&waiters, blank: Waiter(index: 0, node: noNode))
  }
}

extension DirectLeadership.Waiter: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &index)
    archive.serialize(&node)
  }
}
