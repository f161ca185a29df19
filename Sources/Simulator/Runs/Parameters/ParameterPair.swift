import Simulation

/// Two parameters in sequence, which together act as one. Pairs nest, so a verb can have any number of parameters.
package struct Pair<First: Parameter, Second: Parameter>: Parameter {
  package typealias Written = (First.Written, Second.Written)

  private let first: First
  private let second: Second

  init(_ first: First, _ second: Second) {
    self.first = first
    self.second = second
  }

  package var usage: String { "\(first.usage) \(second.usage)" }
  package var words: [WordKind] { first.words + second.words }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Written {
    (try first.parse(&reader), try second.parse(&reader))
  }

  package func text(_ written: Written) -> String { spaced(first.text(written.0), second.text(written.1)) }
}

extension Pair: InputParameter where First: InputParameter, Second: InputParameter {
  package typealias Resolved = (First.Resolved, Second.Resolved)

  /// Each argument resolves to a list of values; `all`, for example, can resolve to several. The result has one pair for each value in the
  /// longer list, and the shorter list is repeated as needed.
  package func resolve(_ written: Written, in run: Run) throws(CommandFailure) -> [Resolved] {
    let firsts: [First.Resolved] = try first.resolve(written.0, in: run)
    let seconds: [Second.Resolved] = try second.resolve(written.1, in: run)
    if firsts.isEmpty || seconds.isEmpty { return [] }
    return (0..<max(firsts.count, seconds.count)).map { (firsts[$0 % firsts.count], seconds[$0 % seconds.count]) }
  }

  package func words(for held: Resolved, stableIn run: Run?) -> Written {
    (first.words(for: held.0, stableIn: run), second.words(for: held.1, stableIn: run))
  }

  package func encode(_ held: Resolved, to record: inout InputRecord) {
    first.encode(held.0, to: &record)
    second.encode(held.1, to: &record)
  }

  package func decode(_ record: inout InputReader) -> Resolved? {
    guard let one: First.Resolved = first.decode(&record), let other: Second.Resolved = second.decode(&record) else { return nil }
    return (one, other)
  }
}

/// The parameters of a verb that takes no arguments.
package struct NoParameters: InputParameter {
  package typealias Written = Void
  package typealias Resolved = Void

  package var usage: String { "" }
  package var words: [WordKind] { [] }
  package func parse(_ reader: inout TokenReader) {}
  package func text(_ written: Void) -> String { "" }
  package func encode(_ held: Void, to record: inout InputRecord) {}
  package func decode(_ record: inout InputReader) -> Void? { () }
}

/// Joins two parts of a command line with a space, unless one of them is empty.
func spaced(_ first: String, _ second: String) -> String { first.isEmpty || second.isEmpty ? first + second : "\(first) \(second)" }
