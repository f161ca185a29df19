import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Exports explanations as JSON Lines.
///
/// The explanation of an event-log line has the keys `event`, `part`, `node`, `headline`, `paragraph`, `arithmetic`, `causes` (each with
/// `event`, `text` and `message`), `claims`, `rule` and `citation`.
///
/// An answer to "why not" has the keys `hasHappened`, `headline`, `needs` (each with `what`, `nodes`, `needed` and `text`), `obstacles`,
/// `opening`, `ways` (each with `steps` and `outcome`), `commands` (the advice), `isComplete`, `ticks`, `claims`, `rule` and `citation`. A
/// claim has `kind`, `text` and fields that depend on its kind. Fields that do not apply are null.
package enum WhyExport {
  /// Returns the answer as one JSON object per line.
  package static func json(of answer: WhyAnswer) -> String {
    switch answer {
    case .reasons(let whys): whys.map { json(of: $0) + "\n" }.joined()
    case .missing(let answer): json(of: answer) + "\n"
    }
  }

  private static func json(of why: Why) -> String {
    let causes = why.causes.map { cause in
      JSONText.object([
        ("event", "\(cause.event)"), ("text", JSONText.string(cause.text)), ("message", cause.message.map(String.init) ?? "null"),
      ])
    }
    return JSONText.object(
      [
        ("event", "\(why.event)"), ("part", "\(why.part)"), ("node", why.node.map { "\($0)" } ?? "null"),
        ("headline", JSONText.string(why.headline)), ("paragraph", JSONText.string(why.paragraph)),
        ("arithmetic", strings(why.arithmetic)), ("causes", JSONText.array(causes)),
        ("claims", JSONText.array(why.statements.map(json(of:)))),
      ] + rule(why.rule))
  }

  private static func json(of answer: WhyNot) -> String {
    let needs = answer.needs.map { need in
      JSONText.object([
        ("what", JSONText.string(need.what)), ("nodes", numbers(need.nodes)), ("needed", "\(need.needed)"),
        ("text", JSONText.string(need.text)),
      ])
    }
    let obstacles = answer.obstacles.map { JSONText.object([("node", "\($0.node)"), ("text", JSONText.string($0.text))]) }
    let commands: [String] = answer.advice?.commands ?? []
    let opening = Array(commands.prefix(answer.advice?.openingCount ?? 0))
    let ways = answer.advice.map { advice in
      [
        JSONText.object([
          ("steps", strings(commands.dropFirst(opening.count).map { "run `\($0)`" })), ("outcome", JSONText.string(advice.outcome)),
        ])
      ]
    }
    return JSONText.object(
      [
        ("hasHappened", "\(answer.hasHappened)"), ("headline", JSONText.string(answer.headline)), ("needs", JSONText.array(needs)),
        ("obstacles", JSONText.array(obstacles)), ("opening", strings(opening)),
        ("ways", JSONText.array(ways ?? [])), ("commands", answer.advice.map { strings($0.commands) } ?? "null"),
        ("isComplete", "\(answer.isComplete)"),
        ("ticks", answer.ticks.map { "\($0)" } ?? "null"),
        ("claims", JSONText.array(answer.statements.map(json(of:)))),
      ] + rule(answer.rule))
  }

  private static func json(of claim: Statement) -> String {
    let fields: [(String, String)] = claim.fields.sorted { $0.key < $1.key }.map { name, value in
      switch value {
      case .number(let number): (name, "\(number)")
      case .numbers(let numbers): (name, JSONText.array(numbers.map { "\($0)" }))
      case .flag(let flag): (name, "\(flag)")
      case .text(let text): (name, JSONText.string(text))
      }
    }
    return JSONText.object([("kind", JSONText.string(claim.kind))] + fields + [("text", JSONText.string(claim.text))])
  }

  private static func rule(_ rule: Rule?) -> [(String, String)] {
    [("rule", rule.map { JSONText.string($0.name) } ?? "null"), ("citation", rule.map { JSONText.string($0.citation) } ?? "null")]
  }

  static func strings(_ texts: [String]) -> String { JSONText.array(texts.map(JSONText.string)) }
  static func numbers(_ nodes: [NodeID]) -> String { JSONText.array(nodes.map { "\($0)" }) }
}
