/// What a node keeps in any role with `ProtocolRules.commitsDirectly`.
package struct DirectState: Hashable, Sendable {
  package internal(set) var evidence = DirectEvidence()
  /// Whether the application has stopped this node from asking for direct commits.
  package internal(set) var isSuspended: Bool = false
  /// Other nodes' handovers that can be neither appended nor forwarded right now, oldest first (rule E7.2).
  package internal(set) var heldHandovers: [Message] = []
}

extension DirectState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(evidence)
    encoder.encode(isSuspended)
    encoder.encode(heldHandovers)
  }
}

extension Replica {
  /// Archives the state that exists only with `ProtocolRules.commitsDirectly`.
  mutating func serializeDirectCommits(through archive: inout some StateArchive) {
    archive.serialize(&direct.evidence)
    archive.serialize(&direct.isSuspended)
    archive.serialize(&direct.heldHandovers)
    withLeadership { _, leadership in
      archive.serialize(&leadership.direct)
      archive.serialize(&leadership.fast.newestDecided, blank: ContentID.none)
      leadership.fast.possibleEntries.serializeAges(through: &archive)
    }
  }
}
