import Raft
import Simulation
import TextFormats

/// Parses an optional repeat count, which defaults to 1. The command expands to that many inputs, so the count itself is never encoded.
package struct CountParameter: InputParameter {
  /// The highest count accepted, so that a mistyped count cannot make a command run for hours.
  static let countMax: Int = InputLimits.count

  package var usage: String { "[COUNT]" }
  package var words: [WordKind] { [.count] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Int {
    if reader.isAtEnd || ["", "on", OptionalNodeParameter.word, UntilParameter.word].contains(reader.keyword) { return 1 }
    return try reader.number("a count (1 to \(Self.countMax))", in: 1...Self.countMax, units: ["times", "ticks", "steps", "events", "x"])
  }

  package func text(_ written: Int) -> String { written == 1 ? "" : "\(written)" }

  package func resolve(_ written: Int, in run: Run) throws(CommandFailure) -> [Void] { Array(repeating: (), count: written) }
  package func words(for held: Void, stableIn run: Run?) -> Int { 1 }
  package func encode(_ held: Void, to record: inout InputRecord) {}
  package func decode(_ record: inout InputReader) -> Void? { () }
}

extension Parameter where Self == CountParameter {
  static var count: CountParameter { CountParameter() }
}

/// Parses the `by MILLISECONDS` clause of `delay`. The value is stored in microseconds.
package struct DelayParameter: InputParameter {
  /// The longest delay accepted when decoding: one day. The limit keeps simulated time from overflowing.
  private static let microsecondsMax: UInt64 = 86_400_000_000

  package var usage: String { "by MILLISECONDS" }
  package var words: [WordKind] { [.word("by", "then give the time"), MillisecondsParameter.examples] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    guard reader.take("by") else { throw reader.unexpected("by and a number of milliseconds") }
    return try reader.microseconds(from: 1, upToMilliseconds: UInt64(CountParameter.countMax))
  }

  package func text(_ written: UInt64) -> String { "by " + MillisecondsParameter.text(of: written) }
  package func encode(_ held: UInt64, to record: inout InputRecord) { record.writer.write(number: held) }

  package func decode(_ record: inout InputReader) -> UInt64? {
    record.reader.readNumber().flatMap { $0 <= Self.microsecondsMax ? $0 : nil }
  }
}

extension Parameter where Self == DelayParameter {
  static var delay: DelayParameter { DelayParameter() }
}

/// Parses a duration given in milliseconds. The value is stored in microseconds.
package struct MillisecondsParameter: InputParameter {
  static let examples: WordKind = .examples([WordKind.Example("50", "milliseconds"), WordKind.Example("200", "milliseconds")])

  package var usage: String { "MILLISECONDS" }
  package var words: [WordKind] { [Self.examples] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    try reader.microseconds(upToMilliseconds: Run.latencyMicrosecondsMax / 1000)
  }

  package func text(_ written: UInt64) -> String { Self.text(of: written) }

  static func text(of microseconds: UInt64) -> String { microseconds % 1000 == 0 ? "\(microseconds / 1000)" : "\(microseconds)us" }
  package func encode(_ held: UInt64, to record: inout InputRecord) { record.writer.write(number: held) }

  package func decode(_ record: inout InputReader) -> UInt64? {
    record.reader.readNumber().flatMap { $0 <= Run.latencyMicrosecondsMax ? $0 : nil }
  }
}

extension Parameter where Self == MillisecondsParameter {
  static var milliseconds: MillisecondsParameter { MillisecondsParameter() }
}

/// Parses the time of `wait`, in microseconds.
package struct WaitParameter: Parameter {
  static let millisecondsMax: UInt64 = 1_000_000

  package var usage: String { "TIME" }
  package var words: [WordKind] { [.examples([WordKind.Example("15ms", "milliseconds"), WordKind.Example("2s", "seconds")])] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    if reader.keyword == UntilParameter.word { throw CommandSyntaxError("wait takes a time", expected: "wait 15ms, or play until …") }
    reader.skip("for")
    return try reader.microseconds(upToMilliseconds: Self.millisecondsMax)
  }

  package func text(_ written: UInt64) -> String { Simulation.milliseconds(written).filter { $0 != " " } }
}

/// Parses a percentage, with or without the percent sign.
package struct PercentParameter: InputParameter {
  fileprivate let percentMax: Int

  package var usage: String { "PERCENT" }
  package var words: [WordKind] { [.examples([WordKind.Example("10", "percent"), WordKind.Example("50", "percent")])] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Int {
    try reader.rejectNodeList(unit: "%")
    return try reader.number("a percentage (0 to \(percentMax))", in: 0...percentMax, units: ["%", "percent"])
  }

  package func text(_ written: Int) -> String { "\(written)" }
  package func encode(_ held: Int, to record: inout InputRecord) { record.writer.write(number: UInt64(held)) }

  package func decode(_ record: inout InputReader) -> Int? {
    record.reader.readNumber().flatMap { $0 <= UInt64(percentMax) ? Int($0) : nil }
  }
}

extension Parameter where Self == PercentParameter {
  static func percent(_ percentMax: Int) -> PercentParameter { PercentParameter(percentMax: percentMax) }
}

/// Parses the optional `to INDEX` clause of `compact`. Without it, the log is compacted as far as possible.
package struct OptionalIndexParameter: InputParameter {
  package var usage: String { "[to INDEX]" }
  package var words: [WordKind] { [.word("to", "then give the index"), .index] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> LogIndex? { reader.take("to") ? try reader.index() : nil }
  package func text(_ written: LogIndex?) -> String { written.map { "to \($0)" } ?? "" }
  package func encode(_ held: LogIndex?, to record: inout InputRecord) { record.writer.write(number: held ?? 0) }
  package func decode(_ record: inout InputReader) -> LogIndex?? { record.reader.readNumber().map { $0 == 0 ? nil : $0 } }
}

extension Parameter where Self == OptionalIndexParameter {
  static var toIndex: OptionalIndexParameter { OptionalIndexParameter() }
}
