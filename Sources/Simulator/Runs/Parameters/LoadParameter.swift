/// Parses the arguments of `load`. Its clauses may come in any order.
package struct LoadParameter: Parameter {
  private static let clauseWords: [String] = ["at", "from", "every", "with"]
  private static let spacingMillisecondsMax: UInt64 = 60_000

  package var usage: String { "COUNT [at NODE …] [every MILLISECONDS] [with crashes]" }

  package var words: [WordKind] {
    let counts = [
      WordKind.Example("50", "fifty requests from random nodes"), WordKind.Example("50 with crashes", "the same, while nodes crash"),
    ]
    let spacings = [WordKind.Example("20", "20 ms apart on average"), WordKind.Example("500", "500 ms apart on average")]
    let clauses = [
      WordKind.Clause(
        start: WordKind.Example("with", "with crashes: nodes crash and restart"), rest: .word("crashes", "nodes crash and restart")),
      WordKind.Clause(start: WordKind.Example("every", "the mean time between requests, in milliseconds"), rest: .examples(spacings)),
      WordKind.Clause(start: WordKind.Example("at", "the nodes that get the requests"), rest: .node),
    ]
    return [.examples(counts), .clauses(clauses)]
  }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> LoadPlan {
    let countMax = LoadPlan.requestCountMax
    let count = try reader.number("1 to \(countMax) requests", in: 1...countMax, units: ["requests", "writes"])
    var plan = LoadPlan(requestCount: count)
    reader.joinThousands()
    reader.split()
    while !reader.isAtEnd {
      if reader.take("at") || reader.take("from") {
        plan.nodes += try nodes(&reader)
      } else if reader.take("every") {
        plan.spacingMicroseconds = try reader.microseconds(upToMilliseconds: Self.spacingMillisecondsMax)
      } else if reader.take("with") {
        guard reader.take("crashes") else { throw reader.unexpected("crashes") }
        plan.hasCrashes = true
      } else {
        throw reader.unexpected("at, every or with")
      }
    }
    return plan
  }

  private func nodes(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [NodeSelector] {
    var nodes: [NodeSelector] = []
    repeat {
      if let range = reader.nodeRange() { nodes += range } else { nodes.append(try reader.nodeOrAll()) }
    } while !reader.isAtEnd && !Self.clauseWords.contains(reader.keyword ?? "")
    return nodes
  }

  package func text(_ written: LoadPlan) -> String {
    var words = ["\(written.requestCount)"]
    if !written.nodes.isEmpty { words += ["at"] + written.nodes.map { $0.description } }
    if let spacing = written.spacingMicroseconds { words += ["every", MillisecondsParameter.text(of: spacing)] }
    if written.hasCrashes { words.append("with crashes") }
    return words.joined(separator: " ")
  }
}
