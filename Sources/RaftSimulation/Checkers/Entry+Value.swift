import Raft

extension Entry {
  /// Returns whether two entries have the same content ID and payload, regardless of term. A fast commit fixes the value at an index but
  /// not its term (rule R15).
  package func hasSameValue(as other: Entry) -> Bool {
    guard content == other.content, kind == other.kind else { return false }
    if lacksPayload == other.lacksPayload { return data == other.data && payloadDigest == other.payloadDigest }
    // One of the entries is a vote by content ID (rule E2), so compare digests. Redacted recordings have only a placeholder digest.
    let (digest, payload): (UInt32, [UInt8]) = lacksPayload ? (payloadDigest, other.data) : (other.payloadDigest, data)
    return digest == PayloadDigest.placeholder || digest == PayloadDigest.computed.of(payload)
  }

  /// Returns a short label for the value. If a different value in `other` has the same label, as two no-ops do, adds the content ID or
  /// term.
  func tag(beside other: Entry) -> String {
    let tag = EntryValue(self).quoted
    if tag != EntryValue(other).quoted || hasSameValue(as: other) { return tag }
    return content != other.content ? "\(tag) (\(content))" : "\(tag) of term \(term)"
  }
}
