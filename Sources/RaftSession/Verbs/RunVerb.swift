import RaftSimulation

/// A verb with no ``Input`` case of its own. It expands to other verbs' inputs, advances the run, or checks an expectation.
package struct RunVerb<each Part: Parameter>: Verb {
  package let name: String
  package let help: String

  private let parameters: (repeat each Part)
  private let behavior: @Sendable (repeat (each Part).Written) -> Command.Behavior

  /// Creates a verb that is shorthand for other verbs. For example, `partition` expands to a `cut` of every link between the groups.
  init(
    _ name: String, _ parameters: repeat each Part, help: String,
    inputs: @escaping @Sendable (Run, repeat (each Part).Written) throws(CommandFailure) -> [Input]
  ) {
    self.init(name, repeat each parameters, help: help) { (arguments: repeat (each Part).Written) in
      .inputs { run throws(CommandFailure) in try inputs(run, repeat each arguments) }
    }
  }

  /// Creates a verb that operates directly on the run. `operation` may return a message for the user.
  init(
    _ name: String, _ parameters: repeat each Part, help: String,
    operation: @escaping @Sendable (inout Run, repeat (each Part).Written) throws(CommandFailure) -> String?
  ) {
    self.init(name, repeat each parameters, help: help) { (arguments: repeat (each Part).Written) in
      .operation { (run: inout Run) throws(CommandFailure) in try operation(&run, repeat each arguments) }
    }
  }

  private init(
    _ name: String, _ parameters: repeat each Part, help: String,
    behavior: @escaping @Sendable (repeat (each Part).Written) -> Command.Behavior
  ) {
    self.name = name
    self.parameters = (repeat each parameters)
    self.help = help
    self.behavior = behavior
  }

  package func callAsFunction(_ arguments: repeat (each Part).Written) -> Command {
    Command(
      verb: self, arguments: (repeat each arguments), text: syntax.text(repeat each arguments), behavior: behavior(repeat each arguments))
  }

  /// Returns the command's parsed arguments, or nil if the command has a different verb.
  package func arguments(of command: Command) -> (repeat (each Part).Written)? {
    command.verb.name == name ? command.arguments as? (repeat (each Part).Written) : nil
  }

  private var syntax: CommandSyntax<repeat each Part> { CommandSyntax(name, repeat each parameters) }
  package var usage: String { syntax.usage }
  package var words: [WordKind] { syntax.words }
  package var isForOneRun: Bool { false }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command {
    self(repeat try (each parameters).parse(&reader))
  }
}
