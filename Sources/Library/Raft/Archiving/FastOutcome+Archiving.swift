extension FastOutcome: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    var (kind, content, index, target): (UInt64, ContentID, LogIndex, LogIndex) =
      switch self {
      case .committed(let content, let index): (0, content, index, 0)
      case .reproposed(let content, let from, let to): (1, content, from, to)
      case .unknown(let content, let index): (2, content, index, 0)
      }
    archive.serialize(&kind)
    archive.serialize(&content)
    archive.serialize(&index)
    archive.serialize(&target)
    switch kind {
    case 0: self = .committed(content: content, index: index)
    case 1: self = .reproposed(content: content, from: index, to: target)
    default: self = .unknown(content: content, index: index)
    }
  }
}
