import RaftSimulation

/// A verb of the command language. All that the program knows about it stands in its one declaration: a static member of ``Command``, from which
/// the parser, the texts, help and manual, completion, the journal and the keys take what they need.
package protocol Verb: Sendable {
  /// The first word of the line.
  var name: String { get }
  /// How the whole line is written.
  var usage: String { get }
  /// What it does, in one line.
  var help: String { get }
  /// What may stand at each position behind the verb; the last entry goes on.
  var words: [WordKind] { get }
  /// Whether it is about single messages or one track, and has no meaning for another run with the same settings.
  var isForOneRun: Bool { get }

  /// Reads what stands behind the verb.
  func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command
}

/// A verb with an input of its own, which a journal keeps.
package protocol RecordedVerb: Verb {
  /// The bytes that stand for its inputs in a journal.
  var codes: [UInt8] { get }
  /// Whether its inputs also happen as time and the network go their way. Undo goes back to before the last input that does not.
  var happensByItself: Bool { get }

  /// Whether an input is one of its own.
  func gives(_ input: Input) -> Bool

  /// The command for an input; nil when the input is another verb's.
  ///
  /// - Parameter run: the state before the input, if the command shall still mean it after earlier events have changed.
  func command(for input: Input, lastingIn run: Run?) -> Command?

  /// Writes an input for a journal; false when it is another verb's.
  func encode(_ input: Input, to record: inout InputRecord) -> Bool

  /// Reads what ``encode(_:to:)`` wrote; nil for bytes that nobody wrote this way.
  func decode(_ record: inout InputReader) -> Input?
}
