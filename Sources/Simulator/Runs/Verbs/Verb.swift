import Simulation

/// A verb of the command language. Each is declared once, as a static member of ``Command``. The parser, the help, the manual, completion
/// and the journal all use that declaration.
package struct Verb: Sendable {
  package let name: String
  /// The syntax of the whole command, as shown in the help.
  package let usage: String
  /// A one-line description of the command, as shown in the help.
  package let help: String
  /// The kind of autocompletion to offer for each token after the verb. The last element also applies to any further tokens.
  package let words: [WordKind]
  /// Whether the verb refers to individual messages or to one track. Such a verb can't be used in a race, which applies each command to
  /// both a classic Raft run and a Fast Raft run.
  package let isForOneRun: Bool
  /// How the verb's inputs are stored in a journal, or nil if the verb has no ``Input`` case of its own.
  let recording: Recording?
  /// Parses the tokens after the verb.
  let parseArguments: @Sendable (inout TokenReader) throws(CommandSyntaxError) -> Command.Meaning

  /// The mapping between a verb, its kind of ``Input``, and the bytes of an encoded journal.
  struct Recording: Sendable {
    /// The opcodes that identify this verb's inputs in an encoded journal.
    let codes: [UInt8]
    /// Whether this verb's inputs can also occur automatically, like ticks and deliveries. Undo skips such inputs to reach the user's last
    /// input.
    let isSpontaneous: Bool
    /// Returns whether an input is of the kind that this verb produces.
    let produces: @Sendable (Input) -> Bool
    /// Returns the meaning of the command that produces an input, or nil if the input belongs to another verb. Pass the run as it was
    /// before the input to get a command that stays valid when earlier events are edited.
    let meaning: @Sendable (Input, Run?) -> Command.Meaning?
    /// Encodes the arguments of an input that this verb produces.
    let encode: @Sendable (Input, inout InputRecord) -> Void
    /// Decodes an input of this verb. Returns nil if the bytes are malformed.
    let decode: @Sendable (inout InputReader) -> Input?
  }

  /// Parses the tokens after the verb into a command.
  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command { Command(self, try parseArguments(&reader)) }
}
