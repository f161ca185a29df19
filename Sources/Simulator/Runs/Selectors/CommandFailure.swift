/// Why a command failed.
public struct CommandFailure: Error, Hashable, Sendable, CustomStringConvertible {
  public enum Kind: Hashable, Sendable {
    case syntax
    /// The command does not apply in the current state. Nothing changed.
    case impossible
    case expectation
    /// The cluster did not become idle. The events that the command has already produced remain in the run.
    case unsettled
  }

  public var kind: Kind
  /// A one-line description of the failure.
  public var message: String

  public init(_ kind: Kind, _ message: String) {
    self.kind = kind
    self.message = message
  }

  public var description: String { message }
}

/// Why a command line could not be parsed.
public struct CommandSyntaxError: Error, Hashable, Sendable, CustomStringConvertible {
  public var problem: String
  public var expected: String
  /// The keyword that the user probably meant. If set, the error message shows it instead of ``expected``.
  public var suggestion: String?
  /// Whether the line does not start with a verb, so it may not have been meant as a command.
  public internal(set) var isUnknownCommand: Bool = false

  public init(_ problem: String, expected: String, suggestion: String? = nil) {
    self.problem = problem
    self.expected = expected
    self.suggestion = suggestion
  }

  public var description: String { suggestion.map { "\(problem); did you mean \"\($0)\"?" } ?? "\(problem); expected \(expected)" }

  /// The description, with other names for the kinds of messages that were expected. What the user typed stays as it is.
  func description(using names: MessageNames) -> String {
    var error: CommandSyntaxError = self
    error.expected = names.translatingKinds(in: expected)
    return error.description
  }
}
