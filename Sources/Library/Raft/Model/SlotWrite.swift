/// A change to the stored self-approved entries. Changes must be written in order, atomically with the log entries of the same ``Ready``.
public enum SlotWrite: Hashable, Sendable {
  /// Stores a self-approved entry at its index.
  case insert(Entry)
  /// Removes the self-approved entry at the index, because the log or a snapshot now covers that index.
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
  package mutating func serialize(with archive: inout some StateArchive) {
    var removed: LogIndex? = if case .remove(let index) = self { index } else { nil }
    archive.serialize(&removed, blank: 0) { $0.serialize(&$1) }
    if let removed {
      self = .remove(removed)
      return
    }
    var entry = if case .insert(let entry) = self { entry } else { Entry() }
    archive.serialize(&entry)
    self = .insert(entry)
  }
}
