import Raft

extension Entry {
  /// Returns whether two entries have the same content ID and payload, regardless of term. A fast commit fixes the value at an index but
  /// not its term (rule R15).
  package func hasSameValue(as other: Entry) -> Bool {
    content == other.content && kind == other.kind && data == other.data
  }

  /// Returns a short label for the value. If a different value in `other` has the same label, as two no-ops do, adds the content ID or
  /// term.
  func tag(beside other: Entry) -> String {
    let tag = EntryValue(self).quoted
    if tag != EntryValue(other).quoted || hasSameValue(as: other) { return tag }
    return content != other.content ? "\(tag) (\(content))" : "\(tag) of term \(term)"
  }
}
