/// One change to the durable self-approved slots. Changes are written in order, in one atomic write with the entries of the same ``Ready``.
public enum SlotWrite: Hashable, Sendable {
  /// The slot at the entry's index now holds the entry.
  case insert(Entry)
  /// The slot at the index is empty: a leader-approved entry or a snapshot covers it.
  case remove(LogIndex)
}

extension SlotWrite: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    switch self {
    case .insert(let entry): encoder.encode(entry)
    case .remove(let index): encoder.encode(~index)
    }
  }
}

extension SlotWrite: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    var removed: LogIndex? = if case .remove(let index) = self { index } else { nil }
    archive.pass(&removed, blank: 0) { $0.pass(&$1) }
    if let removed {
      self = .remove(removed)
      return
    }
    var entry = if case .insert(let entry) = self { entry } else { Entry() }
    archive.pass(&entry)
    self = .insert(entry)
  }
}
