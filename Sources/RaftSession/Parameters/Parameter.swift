import RaftSimulation

/// A parameter of a verb: how it is parsed, printed and completed.
package protocol Parameter: Sendable {
  /// The parsed form.
  associatedtype Written: Hashable, Sendable
  /// The syntax for the help, such as `NODE`.
  var usage: String { get }
  /// What to complete at each position.
  var words: [WordKind] { get }
  func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Written
  /// Empty if the argument is omitted.
  func text(_ written: Written) -> String
}

/// A parameter of a verb that produces inputs. It also resolves its argument against a run, and encodes the result for a journal.
package protocol InputParameter: Parameter {
  /// The resolved form that an input stores.
  associatedtype Resolved: Sendable
  /// Resolves the argument in the current state. Each result becomes one input.
  func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved]
  /// The argument that would produce a resolved value.
  ///
  /// - Parameter run: The state before the input, if the argument must survive edits to earlier events.
  func words(for held: Resolved, stableIn run: Run?) -> Written
  func encode(_ held: Resolved, to record: inout InputRecord)
  /// Returns nil for malformed bytes.
  func decode(_ record: inout InputReader) -> Resolved?
}

/// Most arguments need no resolving.
extension InputParameter where Written == Resolved {
  package func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved] { [written] }
  package func words(for held: Resolved, stableIn run: Run?) -> Written { held }
}

/// What to complete at a position of a command.
package enum WordKind: Hashable, Sendable {
  case node
  case nodeOrAll
  case value
  case key
  case message
  case link
  case count
  case index
  case words([String])
}
