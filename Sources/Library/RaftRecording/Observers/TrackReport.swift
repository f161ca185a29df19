/// Reports whether a server proposes on the fast or the classic track, and why. Reports go only to observers, never to a file.
package struct TrackReport: Hashable, Sendable {
  /// The type tag of a report record. It must differ from the tags of inputs and state summaries, which use the same field.
  static let code: UInt64 = 101
  private static let reasonByteCountMax: Int = 200

  package let isFast: Bool
  package let reason: String

  package init(isFast: Bool, reason: String) { (self.isFast, self.reason) = (isFast, reason) }

  /// Decodes the part of a record after its timestamp. Returns nil, without consuming anything, for another kind of record.
  init?(reading reader: inout RecordReader) {
    var rest: RecordReader = reader
    guard rest.number() == Self.code else { return nil }
    var text: [UInt8] = []
    isFast = rest.number() != 0
    rest.serialize(&text)
    reason = String(decoding: text.prefix(Self.reasonByteCountMax), as: UTF8.self)
    reader = rest
  }

  func write(to writer: inout RecordWriter) {
    var text: [UInt8] = Array(reason.utf8)
    writer.write(number: Self.code)
    writer.write(number: isFast ? 1 : 0)
    writer.serialize(&text)
  }
}
