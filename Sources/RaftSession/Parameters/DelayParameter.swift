import RaftSimulation

/// `by MILLISECONDS`: a time, which an input holds in microseconds.
package struct DelayParameter: InputParameter {
  /// No message is delayed by more than a day, so that times never overflow.
  private static let microsecondsMax: UInt64 = 86_400_000_000

  package var usage: String { "by MILLISECONDS" }
  package var words: [WordKind] { [.words(["by"]), .count] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    guard reader.take("by") else { throw reader.unexpected("by and a number of milliseconds") }
    let countMax = CountParameter.countMax
    return try reader.duration("milliseconds (1 to \(countMax))", unit: 1000, in: 1...UInt64(countMax)) * 1000
  }

  package func text(_ written: UInt64) -> String { "by \(written / 1000)" }
  package func encode(_ held: UInt64, to record: inout InputRecord) { record.writer.write(number: held) }

  package func decode(_ record: inout InputReader) -> UInt64? {
    record.reader.readNumber().flatMap { $0 <= Self.microsecondsMax ? $0 : nil }
  }
}

extension Parameter where Self == DelayParameter {
  static var delay: DelayParameter { DelayParameter() }
}
