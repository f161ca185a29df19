import RaftSimulation

/// A verb of the command language. Each is declared once, as a static member of ``Command``. The parser, the help, the manual, completion
/// and the journal all use that declaration.
package protocol Verb: Sendable {
  var name: String { get }
  /// The syntax of the whole line.
  var usage: String { get }
  /// A one-line description.
  var help: String { get }
  /// What to complete at each position after the verb. The last entry repeats.
  var words: [WordKind] { get }
  /// Whether the verb refers to individual messages or to one track. If so, it can't be applied to both runs of a race.
  var isForOneRun: Bool { get }

  /// Parses the words after the verb.
  func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command
}

/// A verb with its own kind of input, which journals store.
package protocol RecordedVerb: Verb {
  /// Its opcodes in a journal.
  var codes: [UInt8] { get }
  /// Whether its inputs also occur without user action, as ticks and deliveries do. Undo skips these and reverts the user's last input.
  var isSpontaneous: Bool { get }

  /// Whether the input belongs to this verb.
  func produces(_ input: Input) -> Bool

  /// Nil if the input belongs to another verb.
  ///
  /// - Parameter run: The state before the input, if the command must survive edits to earlier events.
  func command(for input: Input, stableIn run: Run?) -> Command?

  /// Returns false if the input belongs to another verb.
  func encode(_ input: Input, to record: inout InputRecord) -> Bool

  /// Returns nil for malformed bytes.
  func decode(_ record: inout InputReader) -> Input?
}
