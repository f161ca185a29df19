/// A get, put or append of one key. A missing key and an empty value are the same, because many stores do not tell them apart.
package struct KeyOperation: Sendable {
  package enum Kind: String, Sendable {
    case get, put, append
  }

  /// The operation's index in the run's list of client calls.
  package let number: Int
  package let kind: Kind
  package let value: ArraySlice<UInt8>
  package let start: Int
  /// The time at which the operation returned. Nil if it never did, in which case it may take effect at any later time, or never.
  package let end: Int?

  package init(number: Int, kind: Kind, value: ArraySlice<UInt8>, start: Int, end: Int?) {
    self.number = number
    self.kind = kind
    self.value = value
    self.start = start
    self.end = end
  }

  /// Whether a get may have seen this write.
  func isVisible(in get: KeyOperation) -> Bool {
    guard start < get.end ?? .max else { return false }
    if kind == .put { return get.value.starts(with: value) }
    guard let first = value.first else { return false }
    return get.value.indices.contains { get.value[$0] == first && get.value[$0...].starts(with: value) }
  }
}
