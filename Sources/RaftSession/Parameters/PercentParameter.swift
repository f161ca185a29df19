import RaftSimulation

/// `PERCENT`: a number, with or without the sign.
package struct PercentParameter: InputParameter {
  fileprivate let percentMax: Int

  package var usage: String { "PERCENT" }
  package var words: [WordKind] { [.count] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Int {
    try reader.number("a percentage (0 to \(percentMax))", in: 0...percentMax, units: ["%", "percent"])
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
