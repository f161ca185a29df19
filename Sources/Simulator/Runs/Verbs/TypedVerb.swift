import Simulation

/// A ``Verb`` together with the type of its arguments, so that code can call it to make a command.
package struct TypedVerb<Arguments: Sendable>: Sendable {
  package let verb: Verb
  private let meaning: @Sendable (Arguments) -> Command.Meaning

  package var name: String { verb.name }

  package func callAsFunction(_ arguments: Arguments) -> Command { Command(verb, meaning(arguments)) }

  package func callAsFunction() -> Command where Arguments == Void { self(()) }

  package func callAsFunction<A, B>(_ first: A, _ second: B) -> Command where Arguments == (A, B) { self((first, second)) }

  package func callAsFunction<A, B, C>(_ first: A, _ second: B, _ third: C) -> Command where Arguments == (A, (B, C)) {
    self((first, (second, third)))
  }

  private init(
    _ name: String, usage: String, words: [WordKind], help: String, isForOneRun: Bool = false, recording: Verb.Recording? = nil,
    parse: @escaping @Sendable (inout TokenReader) throws(CommandSyntaxError) -> Command.Meaning,
    meaning: @escaping @Sendable (Arguments) -> Command.Meaning
  ) {
    self.meaning = meaning
    verb = Verb(
      name: name, usage: spaced(name, usage), help: help, words: words, isForOneRun: isForOneRun, recording: recording,
      parseArguments: parse)
  }
}

extension TypedVerb {
  /// An optional last clause that names the only nodes which take part.
  struct Staging: Sendable {
    let word: String
    /// Carries out the command, and returns a message for the user.
    let perform: @Sendable (inout Run, Arguments, [NodeSelector]) throws(CommandFailure) -> String
  }

  /// Declares a verb that maps to one kind of ``Input``. Its parameters determine how it is parsed, resolved, printed and encoded.
  ///
  /// - Parameters:
  ///   - codes: The verb's opcodes in an encoded journal, which are part of the share token format. A ``ChoiceParameter`` selects among
  ///     several.
  ///   - request: Picks out the arguments that other code inspects.
  ///   - input: Builds the input from the resolved arguments.
  ///   - condition: An extra precondition, which returns false if there is nothing to do.
  ///   - held: Extracts the arguments from an input of this verb, and returns nil for any other input.
  init<Parameters: InputParameter>(
    _ name: String, _ parameters: Parameters, help: String, codes: UInt8..., isForOneRun: Bool = false, isSpontaneous: Bool = false,
    request: (@Sendable (Arguments) -> Command.Request)? = nil, staging: Staging? = nil,
    input: @escaping @Sendable (Parameters.Resolved) -> Input,
    condition: (@Sendable (Run, Parameters.Resolved) throws(CommandFailure) -> Bool)? = nil,
    held: @escaping @Sendable (Input) -> Parameters.Resolved?
  ) where Parameters.Written == Arguments {
    @Sendable func meaning(_ arguments: Arguments) -> Command.Meaning {
      let behavior: Command.Behavior = .inputs { run throws(CommandFailure) in
        var inputs: [Input] = []
        for resolved in try parameters.resolve(arguments, in: run) {
          if let condition, try !condition(run, resolved) { continue }
          inputs.append(input(resolved))
        }
        return inputs
      }
      return Command.Meaning(arguments: parameters.text(arguments), behavior: behavior, request: request?(arguments))
    }
    let recording = Verb.Recording(
      codes: codes, isSpontaneous: isSpontaneous, produces: { held($0) != nil },
      meaning: { input, run in held(input).map { meaning(parameters.words(for: $0, stableIn: run)) } },
      encode: { input, record in
        guard let resolved: Parameters.Resolved = held(input) else { preconditionFailure("the input belongs to another verb") }
        parameters.encode(resolved, to: &record)
      },
      decode: { parameters.decode(&$0).map(input) })
    @Sendable func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command.Meaning {
      let arguments = try parameters.parse(&reader)
      guard let staging, reader.keyword == staging.word else { return meaning(arguments) }
      _ = reader.next()
      let nodes = try NodeList.parse(&reader)
      return Command.Meaning(
        arguments: spaced(parameters.text(arguments), NodeList.text(staging.word, nodes)),
        behavior: .operation { (run: inout Run) throws(CommandFailure) in try staging.perform(&run, arguments, nodes) },
        request: request?(arguments), isStaged: true)
    }
    let usage = spaced(parameters.usage, staging.map { "[\($0.word) NODE …]" } ?? "")
    let words = parameters.words + (staging.map { [WordKind.word($0.word, "then name the only nodes that take part"), .node] } ?? [])
    self.init(name, usage: usage, words: words, help: help, isForOneRun: isForOneRun, recording: recording, parse: parse, meaning: meaning)
  }

  /// Declares a verb that is shorthand for other verbs. For example, `partition` expands to a `cut` of every link between the groups.
  init<Parameters: Parameter>(
    _ name: String, _ parameters: Parameters, help: String, request: (@Sendable (Arguments) -> Command.Request)? = nil,
    inputs: @escaping @Sendable (Run, Arguments) throws(CommandFailure) -> [Input]
  ) where Parameters.Written == Arguments {
    self.init(
      name, parameters, help: help, request: request,
      behavior: { arguments in .inputs { run throws(CommandFailure) in try inputs(run, arguments) } })
  }

  /// Declares a verb that advances the run or checks an expectation. `operation` may return a message for the user.
  init<Parameters: Parameter>(
    _ name: String, _ parameters: Parameters, help: String, request: (@Sendable (Arguments) -> Command.Request)? = nil,
    operation: @escaping @Sendable (inout Run, Arguments) throws(CommandFailure) -> String?
  ) where Parameters.Written == Arguments {
    self.init(
      name, parameters, help: help, request: request,
      behavior: { arguments in .operation { (run: inout Run) throws(CommandFailure) in try operation(&run, arguments) } })
  }

  private init<Parameters: Parameter>(
    _ name: String, _ parameters: Parameters, help: String, request: (@Sendable (Arguments) -> Command.Request)?,
    behavior: @escaping @Sendable (Arguments) -> Command.Behavior
  ) where Parameters.Written == Arguments {
    @Sendable func meaning(_ arguments: Arguments) -> Command.Meaning {
      Command.Meaning(arguments: parameters.text(arguments), behavior: behavior(arguments), request: request?(arguments))
    }
    self.init(
      name, usage: parameters.usage, words: parameters.words, help: help,
      parse: { reader throws(CommandSyntaxError) in meaning(try parameters.parse(&reader)) }, meaning: meaning)
  }
}
