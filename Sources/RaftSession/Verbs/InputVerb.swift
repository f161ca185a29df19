import RaftSimulation

/// A verb that maps to one kind of ``Input``. Its list of parameters determines how it is parsed, resolved, printed and encoded.
package struct InputVerb<each Part: InputParameter>: RecordedVerb {
  package let name: String
  package let help: String
  package let codes: [UInt8]
  package let isForOneRun: Bool
  package let isSpontaneous: Bool

  private let parameters: (repeat each Part)
  private let input: @Sendable (repeat (each Part).Resolved) -> Input
  private let held: @Sendable (Input) -> (repeat (each Part).Resolved)?
  private let condition: (@Sendable (Run, repeat (each Part).Resolved) throws(CommandFailure) -> Bool)?

  /// Declares a verb and its mapping to and from ``Input``.
  ///
  /// - Parameters:
  ///   - codes: The verb's opcodes in an encoded journal, which are part of the share token format. A ``ChoiceParameter`` selects among
  ///     several.
  ///   - input: Builds the input from the resolved arguments.
  ///   - condition: An extra precondition, which returns false if there is nothing to do.
  ///   - held: Extracts the arguments from an input of this verb, and returns nil for any other input.
  init(
    _ name: String, _ parameters: repeat each Part, help: String, codes: UInt8..., isForOneRun: Bool = false, isSpontaneous: Bool = false,
    input: @escaping @Sendable (repeat (each Part).Resolved) -> Input,
    condition: (@Sendable (Run, repeat (each Part).Resolved) throws(CommandFailure) -> Bool)? = nil,
    held: @escaping @Sendable (Input) -> (repeat (each Part).Resolved)?
  ) {
    self.name = name
    self.parameters = (repeat each parameters)
    self.help = help
    self.codes = codes
    self.isForOneRun = isForOneRun
    self.isSpontaneous = isSpontaneous
    self.input = input
    self.condition = condition
    self.held = held
  }

  package func callAsFunction(_ arguments: repeat (each Part).Written) -> Command {
    Command(
      verb: self, arguments: (repeat each arguments), text: syntax.text(repeat each arguments),
      behavior: .inputs { run throws(CommandFailure) in try inputs(repeat each arguments, in: run) })
  }

  private var syntax: CommandSyntax<repeat each Part> { CommandSyntax(name, repeat each parameters) }
  package var usage: String { syntax.usage }
  package var words: [WordKind] { syntax.words }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Command {
    self(repeat try (each parameters).parse(&reader))
  }

  /// Builds the command's inputs. Each argument resolves to a list of values; `all`, for example, can resolve to several. One input is
  /// built for each value in the longest list, and shorter lists are repeated as needed.
  private func inputs(_ arguments: repeat (each Part).Written, in run: Run) throws(CommandFailure) -> [Input] {
    let resolved = (repeat try (each parameters).resolve(each arguments, in: run))
    var count = 1
    for list in repeat each resolved { count = list.isEmpty || count == 0 ? 0 : max(count, list.count) }
    var inputs: [Input] = []
    for position in 0..<count {
      let held = (repeat (each resolved)[position % (each resolved).count])
      if let condition, try !condition(run, repeat each held) { continue }
      inputs.append(input(repeat each held))
    }
    return inputs
  }

  package func produces(_ input: Input) -> Bool { held(input) != nil }

  package func command(for input: Input, stableIn run: Run?) -> Command? {
    guard let held = held(input) else { return nil }
    return self(repeat (each parameters).words(for: each held, stableIn: run))
  }

  package func encode(_ input: Input, to record: inout InputRecord) -> Bool {
    guard let held = held(input) else { return false }
    repeat (each parameters).encode(each held, to: &record)
    return true
  }

  package func decode(_ record: inout InputReader) -> Input? {
    do throws(UnreadableInput) { return input(repeat try (each parameters).required(&record)) } catch { return nil }
  }
}

private struct UnreadableInput: Error {}

extension InputParameter {
  fileprivate func required(_ record: inout InputReader) throws(UnreadableInput) -> Resolved {
    guard let held = decode(&record) else { throw UnreadableInput() }
    return held
  }
}
