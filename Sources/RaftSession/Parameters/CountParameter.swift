import RaftSimulation
import TextFormats

/// `[COUNT]`: how often; once where nothing is said. An input holds nothing of it, there are as many.
package struct CountParameter: InputParameter {
  /// No more than this at once, so that a slip of the finger does not run for hours.
  static let countMax: Int = InputLimits.count

  package var usage: String { "[COUNT]" }
  package var words: [WordKind] { [.count] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Int {
    if reader.isAtEnd || ["", "on", OptionalNodeParameter.word, UntilParameter.word].contains(reader.keyword) { return 1 }
    return try reader.number("a count (1 to \(Self.countMax))", in: 1...Self.countMax, units: ["times", "ticks", "steps", "events", "x"])
  }

  package func text(_ written: Int) -> String { written == 1 ? "" : "\(written)" }

  package func meanings(of written: Int, in run: Run) throws(CommandFailure) -> [Void] { Array(repeating: (), count: written) }
  package func words(for held: Void, lastingIn run: Run?) -> Int { 1 }
  package func encode(_ held: Void, to record: inout InputRecord) {}
  package func decode(_ record: inout InputReader) -> Void? { () }
}

extension Parameter where Self == CountParameter {
  static var count: CountParameter { CountParameter() }
}
