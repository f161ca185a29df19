import Simulation

/// A parameter of a command. It defines how its argument is parsed, printed and autocompleted.
package protocol Parameter: Sendable {
  /// The type of the argument as parsed, before it is resolved against the cluster.
  associatedtype Written: Sendable
  /// The parameter's syntax as shown in the help, such as `NODE`.
  var usage: String { get }
  /// The kind of autocompletion to offer for each token of the argument.
  var words: [WordKind] { get }
  func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Written
  /// Formats the argument as it is written in a command. Returns an empty string for an omitted optional argument.
  func text(_ written: Written) -> String
}

/// A `Parameter` for commands that produce simulation inputs. It can also resolve its argument against the cluster's current state, and
/// encode the resolved value for a journal.
package protocol InputParameter: Parameter {
  /// The type of the argument after it is resolved, as stored in an `Input`. For example, `leader` resolves to a node ID.
  associatedtype Resolved: Sendable
  /// Resolves the argument against the run's current state. Each returned value becomes one input.
  func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved]
  /// Converts a resolved value back to a command argument. This is the inverse of `resolve`.
  ///
  /// - Parameter run: The run as it was before the input was applied. If given, the returned argument stays valid when earlier events are
  ///   edited.
  func words(for held: Resolved, stableIn run: Run?) -> Written
  func encode(_ held: Resolved, to record: inout InputRecord)
  /// Decodes a value written by `encode`. Returns nil if the bytes are malformed.
  func decode(_ record: inout InputReader) -> Resolved?
}

/// Default implementations for arguments that do not depend on the cluster's state and so resolve to themselves.
extension InputParameter where Written == Resolved {
  package func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved] { [written] }
  package func words(for held: Resolved, stableIn run: Run?) -> Written { held }
}

/// The kind of autocompletion to offer for one token of a command.
///
/// It is `indirect` because Swift 6.3 crashes when it optimizes a constant array of these for WebAssembly.
package indirect enum WordKind: Hashable, Sendable {
  /// A completion with what it means.
  package struct Example: Hashable, Sendable {
    let text: String
    let help: String

    init(_ text: String, _ help: String) {
      self.text = text
      self.help = help
    }
  }

  /// A keyword and what follows it.
  package struct Clause: Hashable, Sendable {
    let start: Example
    let rest: WordKind
  }

  case examples([Example])
  /// Optional clauses, in any order.
  case clauses([Clause])
  case node
  case nodeOrAll
  /// A node that is not a voter, or the next unused ID.
  case nonvoter
  case value
  case key
  case message
  case link
  case count
  case index
  /// All the remaining words are an ``Expectation``.
  case condition

  static func word(_ text: String, _ help: String) -> WordKind { .examples([Example(text, help)]) }
}
