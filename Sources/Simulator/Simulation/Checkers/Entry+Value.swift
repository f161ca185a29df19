import Raft

extension Entry {
  /// Returns whether two entries have the same content ID and payload, regardless of term. A fast commit fixes the value at an index but
  /// not its term (rule R15).
  package func hasSameValue(as other: Entry) -> Bool {
    guard content == other.content, kind == other.kind else { return false }
    if lacksPayload == other.lacksPayload { return data == other.data && payloadDigest == other.payloadDigest }
    // Only one of the entries has a payload. The other came from a vote by content ID (rule E2) and has only a digest, so compare digests.
    // In a redacted recording the digest is a placeholder, which matches any payload.
    let (digest, payload): (UInt32, [UInt8]) = lacksPayload ? (payloadDigest, other.data) : (other.payloadDigest, data)
    return digest == PayloadDigest.placeholder || digest == PayloadDigest.computed.of(payload)
  }

  /// Returns a short label for this entry's value. If `other` holds a different value with the same label, as with two no-ops, the content
  /// ID or term is appended to tell them apart.
  func tag(beside other: Entry) -> String {
    let tag: String = EntryValue(self) == .noop ? "a no-op" : EntryValue(self).quoted
    if EntryValue(self).quoted != EntryValue(other).quoted || hasSameValue(as: other) { return tag }
    return content != other.content ? "\(tag) (\(content.isNone ? "no content ID" : "content ID \(content)"))" : "\(tag) (term \(term))"
  }
}
