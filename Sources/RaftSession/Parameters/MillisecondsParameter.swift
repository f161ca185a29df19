import RaftSimulation

/// `MILLISECONDS`: a time, which an input holds in microseconds.
package struct MillisecondsParameter: InputParameter {
  private static let millisecondsMax = 60_000

  package var usage: String { "MILLISECONDS" }
  package var words: [WordKind] { [.count] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    try reader.duration("milliseconds (0 to \(Self.millisecondsMax))", unit: 1000, in: 0...UInt64(Self.millisecondsMax)) * 1000
  }

  package func text(_ written: UInt64) -> String { "\(written / 1000)" }
  package func encode(_ held: UInt64, to record: inout InputRecord) { record.writer.write(number: held) }

  package func decode(_ record: inout InputReader) -> UInt64? {
    record.reader.readNumber().flatMap { $0 <= UInt64(Self.millisecondsMax) * 1000 ? $0 : nil }
  }
}

extension Parameter where Self == MillisecondsParameter {
  static var milliseconds: MillisecondsParameter { MillisecondsParameter() }
}
