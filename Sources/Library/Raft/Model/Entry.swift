/// An entry in the Raft log.
public struct Entry: Hashable, Sendable {
  /// The term of the leader that appended the entry or, for a self-approved entry, the term in which the node inserted it.
  public var term: Term
  /// The entry's index in the log.
  public var index: LogIndex
  /// The type of the payload.
  public var kind: EntryKind
  /// How the entry got into this node's log. This can differ between nodes that hold the same entry.
  public var insertedBy: InsertedBy
  /// Whether the protobuf encoding includes the kind even though it is ``EntryKind/normal``. As in etcd/raft, this is true only for the
  /// empty entry that replaces a rejected configuration change. It adds two bytes to the entry's size.
  @usableFromInline package var namesNormalKind = false
  /// Nonzero if the payload was left out and replaced by this digest (rule E2). Such entries occur only in ``MessageKind/fastVote``
  /// messages and in tallies, never in a log or among a node's self-approved entries.
  public var payloadDigest: UInt32 = 0
  /// The payload's ID if the fast track is enabled, otherwise ``ContentID/none``.
  public var content: ContentID
  /// The payload: opaque application data or an encoded configuration change.
  public var data: [UInt8]

  /// Creates an entry. For a proposal, the leader fills in the term, index and content ID.
  public init(
    term: Term = 0, index: LogIndex = 0, kind: EntryKind = .normal, insertedBy: InsertedBy = .unknown,
    content: ContentID = .none, data: [UInt8] = []
  ) {
    self.term = term
    self.index = index
    self.kind = kind
    self.insertedBy = insertedBy
    self.content = content
    self.data = data
  }

  /// The entry's term and index.
  public var position: EntryPosition { EntryPosition(term: term, index: index) }
}

extension Entry {
  /// The size in bytes that counts toward size limits. It is the length of the entry in etcd/raft's protobuf encoding. That encoding has no
  /// content ID, omits the payload if it is empty, and usually omits the kind if it is ``EntryKind/normal``.
  @inlinable
  public var sizeInBytes: UInt64 {
    var size = 2 &+ variableLengthSize(term.value) &+ variableLengthSize(index)
    if kind != .normal || namesNormalKind { size += 2 }
    if !data.isEmpty {
      size &+= 1 &+ UInt64(data.count) &+ variableLengthSize(UInt64(data.count))
    }
    return size
  }

  /// The size of the payload in bytes, which counts toward the in-flight and uncommitted limits.
  @inlinable
  public var payloadSizeInBytes: UInt64 { UInt64(data.count) }

  /// An upper bound on ``sizeInBytes`` minus the payload size: three tagged 10-byte varints plus the kind.
  fileprivate static let overheadBytesMax: UInt64 = 35
}

/// Returns the length in bytes of `value` as a protobuf varint.
@inlinable
func variableLengthSize(_ value: UInt64) -> UInt64 {
  // A varint holds 7 bits per byte. For bit counts up to 64, multiplying by 9/64 gives the same result as dividing by 7, and is faster.
  UInt64(truncatingIfNeeded: (640 &- 9 &* (value | 1).leadingZeroBitCount) &>> 6)
}

extension Array where Element == Entry {
  /// Returns the longest prefix that fits in `sizeMax` bytes, but always at least one entry.
  ///
  /// Complexity: linear in the length of the prefix.
  package func prefix(sizeInBytesMax sizeMax: UInt64) -> [Entry] {
    // The entries are usually well under the limit, so try a cheap upper bound first.
    guard count > 1, sizeMax < .max, payloadSizeInBytes + UInt64(count) * Entry.overheadBytesMax > sizeMax else { return self }
    var size = self[0].sizeInBytes
    for position in 1..<count {
      size += self[position].sizeInBytes
      if size > sizeMax { return Array(self[..<position]) }
    }
    return self
  }

  /// Returns the entries at `positions`. If that is all of them, the result shares this array's storage.
  @inline(__always)
  func part(_ positions: Range<Int>) -> [Entry] { positions.count == count ? self : Array(self[positions]) }

  /// Whether any entry is a fast proposal that lost its index, and that the leader appended at a later one (rule E10).
  @inline(__always)
  var hasMovedEntry: Bool {
    for position in indices where self[position].content.isMoved { return true }
    return false
  }

  package var payloadSizeInBytes: UInt64 {
    var size: UInt64 = 0
    for position in indices { size += UInt64(self[position].data.count) }
    return size
  }

  /// The total size in bytes that counts toward size limits.
  package var sizeInBytes: UInt64 {
    var size: UInt64 = 0
    for position in indices { size += self[position].sizeInBytes }
    return size
  }
}

extension Entry: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(insertedBy == .`self` && encoder.omits(.slotTerms) ? 0 : term)
    encoder.encode(index)
    encoder.encode(kind)
    encoder.encode(insertedBy)
    if let aliases = encoder.aliases {
      encoder.encode(aliases.alias(ofValueIn: self))
    } else {
      encoder.encode(content)
      encoder.encode(data)
      if lacksPayload { encoder.encode(UInt64(payloadDigest)) }
    }
    // Encode `namesNormalKind` because it affects the entry's size, and therefore the size limits.
    encoder.encode(namesNormalKind)
  }
}
