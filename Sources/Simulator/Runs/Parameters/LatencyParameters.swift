import Raft
import Simulation
import TextFormats

/// Parses the links and the time of `latency`. Its errors give an example, because the grammar of links is too long to read there.
package struct LatencyParameter: InputParameter {
  package typealias Written = ([LinkSelector], UInt64)
  package typealias Resolved = ([Link], UInt64)

  private let parts: Pair<LinksParameter, MillisecondsParameter> = Pair(.anyLinks, .milliseconds)

  package var usage: String { parts.usage }
  package var words: [WordKind] { parts.words }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Written {
    let namesOneNodeAtMost = reader.nextLink == nil && reader.remainingWords.count <= 2
    do throws(CommandSyntaxError) {
      return try parts.parse(&reader)
    } catch {
      if namesOneNodeAtMost { throw CommandSyntaxError("latency needs two nodes and a time", expected: "latency 1 4 100, or slow 4 100") }
      var shortened = error
      shortened.expected = error.expected.replacing(text: ": latency " + usage, with: ", as in latency 1 4 100")
      throw shortened
    }
  }

  package func text(_ written: Written) -> String { parts.text(written) }
  package func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved] { try parts.resolve(written, in: run) }
  package func words(for held: Resolved, stableIn run: Run?) -> Written { parts.words(for: held, stableIn: run) }
  package func encode(_ held: Resolved, to record: inout InputRecord) { parts.encode(held, to: &record) }
  package func decode(_ record: inout InputReader) -> Resolved? { parts.decode(&record) }
}

/// Parses the time that `slow` adds, in microseconds. `off` is 0.
package struct SlownessParameter: Parameter {
  package static let defaultMicroseconds: UInt64 = 100_000
  private static let millisecondsMax: UInt64 = 10_000

  package var usage: String { "[MILLISECONDS|off]" }

  package var words: [WordKind] {
    let examples = [
      WordKind.Example("100", "each message takes 100 ms longer"), WordKind.Example("20", "each message takes 20 ms longer"),
      WordKind.Example("off", "back to its usual speed"),
    ]
    return [.examples(examples)]
  }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> UInt64 {
    if reader.isAtEnd || reader.keyword == "" || reader.take("on") { return Self.defaultMicroseconds }
    if reader.take("off") { return 0 }
    reader.skip("by")
    return try reader.microseconds(upToMilliseconds: Self.millisecondsMax)
  }

  package func text(_ written: UInt64) -> String { written == 0 ? "off" : MillisecondsParameter.text(of: written) }
}
