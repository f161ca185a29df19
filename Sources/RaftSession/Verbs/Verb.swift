import RaftSimulation

/// A verb of the command language. Each is declared once, as a static member of ``Command``. The parser, the help, the manual, completion
/// and the journal all use that declaration.
package protocol Verb: Sendable {
  var name: String { get }
  /// The syntax of the whole command, as shown in the help.
  var usage: String { get }
  /// A one-line description of the command, as shown in the help.
  var help: String { get }
  /// The kind of autocompletion to offer for each token after the verb. The last element also applies to any further tokens.
  var words: [WordKind] { get }
  /// Whether the verb refers to individual messages or to one track. Such a verb can't be used in a race, which applies each command to
  /// both a classic Raft run and a Fast Raft run.
  var isForOneRun: Bool { get }

  /// Parses the tokens after the verb into a command.
  func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command
}

/// A verb that has its own kind of ``Input``, and so can be encoded in a journal.
package protocol RecordedVerb: Verb {
  /// The opcodes that identify this verb's inputs in an encoded journal.
  var codes: [UInt8] { get }
  /// Whether this verb's inputs can also occur automatically, like ticks and deliveries. Undo skips such inputs to reach the user's last
  /// input.
  var isSpontaneous: Bool { get }

  /// Returns whether `input` is a kind of input that this verb produces.
  func produces(_ input: Input) -> Bool

  /// Returns the command that produces `input`, or nil if the input belongs to another verb.
  ///
  /// - Parameter run: The state before the input. Pass it to get a command that stays valid when earlier events are edited.
  func command(for input: Input, stableIn run: Run?) -> Command?

  /// Encodes the input's arguments. Returns false if the input belongs to another verb.
  func encode(_ input: Input, to record: inout InputRecord) -> Bool

  /// Decodes an input of this verb. Returns nil if the bytes are malformed.
  func decode(_ record: inout InputReader) -> Input?
}
