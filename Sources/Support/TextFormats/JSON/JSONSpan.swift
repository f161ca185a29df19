/// The type and byte range of a JSON value.
package struct JSONSpan {
  package enum Kind: UInt8 {
    case string = 1
    case number, object, array, null, `true`, `false`
  }

  package var kind: Kind
  /// The offset of the value's first byte. For a string, `start..<end` excludes the quotes.
  package var start: Int
  package var end: Int
  package var hasEscapes: Bool

  package init(kind: Kind, start: Int, end: Int, hasEscapes: Bool = false) {
    self.kind = kind
    self.start = start
    self.end = end
    self.hasEscapes = hasEscapes
  }
}
