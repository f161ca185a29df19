import Simulation

/// A command parameter that is one of a few keywords, such as `on|off`. An encoded journal stores the choice in the opcode, so the verb
/// must declare one opcode per keyword, in the same order.
package struct ChoiceParameter<Value: Hashable & Sendable>: InputParameter {
  fileprivate let choices: KeyValuePairs<String, Value>
  /// What each choice does.
  fileprivate let helps: [String]
  /// What a line means that ends before the keyword. Nil if the keyword is required.
  fileprivate var implied: Value?

  private var names: [String] { choices.map { $0.key } }
  package var usage: String { implied == nil ? names.joined(separator: "|") : "[\(names.joined(separator: "|"))]" }
  package var words: [WordKind] { [.examples(zip(names, helps).map { WordKind.Example($0, $1) })] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Value {
    for (word, value) in choices where reader.take(word) { return value }
    if reader.isAtEnd, let implied { return implied }
    throw reader.unexpected(names.joined(separator: " or "))
  }

  package func text(_ written: Value) -> String { names[position(of: written)] }
  package func encode(_ held: Value, to record: inout InputRecord) { record.codePosition = position(of: held) }
  package func decode(_ record: inout InputReader) -> Value? { choices[record.codePosition].value }

  private func position(of value: Value) -> Int {
    guard let position = choices.firstIndex(where: { $0.value == value }) else { preconditionFailure("no word for this value") }
    return position
  }
}

extension Parameter where Self == ChoiceParameter<Bool> {
  static func onOff(on: String, off: String, implied: Bool? = nil) -> Self {
    ChoiceParameter(choices: ["on": true, "off": false], helps: [on, off], implied: implied)
  }
}

extension Parameter where Self == ChoiceParameter<ReorderPlace> {
  static var firstOrLast: Self { ChoiceParameter(choices: ["first": .first, "last": .last], helps: ["to the front", "to the back"]) }
}
