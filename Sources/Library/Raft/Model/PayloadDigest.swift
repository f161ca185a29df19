/// Computes the digest that replaces a payload in a vote (rule E2).
///
/// The content ID identifies the value. The digest only detects a faulty proposer that used one ID for two payloads, so it is not
/// cryptographic. Nodes compare digests with each other, so the function is part of the wire protocol and must never change.
package enum PayloadDigest: Sendable {
  /// Hashes the payload.
  case computed
  /// Gives every payload the digest ``placeholder``. Used to replay a recording whose payloads were redacted.
  case redacted

  package static let placeholder: UInt32 = 1

  /// Returns the digest of `payload`, which is never 0.
  package func of(_ payload: [UInt8]) -> UInt32 {
    if self == .redacted { return Self.placeholder }
    let hash: UInt64 = payload.withUnsafeBytes { bytes in
      var state: UInt64 = UInt64(bytes.count)
      var offset: Int = 0
      while offset + 8 <= bytes.count {
        state = (state ^ UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))) &* 0x9E37_79B9_7F4A_7C15
        state ^= state >> 32
        offset += 8
      }
      var tail: UInt64 = 0
      for position in offset..<bytes.count { tail = tail << 8 | UInt64(bytes[position]) }
      return (state.mixed ^ tail).mixed
    }
    return max(UInt32(truncatingIfNeeded: hash >> 32), 1)
  }

  /// Returns the entry with a digest in place of its payload. An entry that has no payload or no content ID is returned unchanged.
  @inline(__always)
  func omittingPayload(of entry: Entry) -> Entry {
    guard !entry.data.isEmpty, !entry.content.isNone else { return entry }
    var short: Entry = Entry(term: entry.term, index: entry.index, kind: entry.kind, insertedBy: entry.insertedBy, content: entry.content)
    short.payloadDigest = of(entry.data)
    return short
  }

  /// Whether two entries have the same payload. Either may carry only its digest.
  @inline(__always)
  func matches(_ left: Entry, _ right: Entry) -> Bool {
    guard left.lacksPayload || right.lacksPayload else { return left.data == right.data }
    return (left.lacksPayload ? left.payloadDigest : of(left.data)) == (right.lacksPayload ? right.payloadDigest : of(right.data))
  }
}

extension Entry {
  /// Whether the payload was replaced by its digest (rule E2).
  @inlinable
  package var lacksPayload: Bool { payloadDigest != 0 }
}
