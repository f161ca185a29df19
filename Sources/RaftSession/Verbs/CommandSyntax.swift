/// The written form of a verb and its parameters.
struct CommandSyntax<each Part: Parameter> {
  private let name: String
  private let parameters: (repeat each Part)

  init(_ name: String, _ parameters: repeat each Part) {
    self.name = name
    self.parameters = (repeat each parameters)
  }

  var usage: String {
    var words = [name]
    for parameter in repeat each parameters { words.append(parameter.usage) }
    return words.joined(separator: " ")
  }

  var words: [WordKind] {
    var words: [WordKind] = []
    for parameter in repeat each parameters { words += parameter.words }
    return words
  }

  /// Formats the command line for these arguments, leaving out optional arguments that are absent.
  func text(_ arguments: repeat (each Part).Written) -> String {
    var words = [name]
    for (parameter, argument) in repeat (each parameters, each arguments) { words.append(parameter.text(argument)) }
    return words.filter { !$0.isEmpty }.joined(separator: " ")
  }
}
