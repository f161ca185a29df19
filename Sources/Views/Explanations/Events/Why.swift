import Raft
import Simulation

/// The explanation of a line in the event log: the rule that applied, the numbers that were compared, and the earlier events that caused
/// it.
package struct Why: Hashable, Sendable {
  /// An earlier event that caused the explained one. The user can jump to it.
  package struct Cause: Hashable, Sendable {
    package var text: String
    package var event: Int
    /// The message involved, if any.
    package var message: MessageNumber?
  }

  package var event: Int
  /// The position of the explained line within its event.
  package var part: Int
  /// The node that the line is about. Nil if it is about the whole cluster.
  package var node: NodeID?
  /// The text of the event log line that is being explained.
  package var headline: String
  package var paragraph: String
  /// The comparisons behind the decision, such as `4 ≥ 4`.
  package var arithmetic: [String]
  /// The earlier events that led to this one, oldest first.
  package var causes: [Cause]
  package var rule: Rule?
  /// All statements made by the event log line and its explanation.
  package var statements: [Statement] { zip(claims, texts).filter { !$1.isEmpty }.map { $0.statement.saying($1) } }
  var claims: [EventClaim]
  private var texts: [String]

  package var citation: String? { rule?.citation }

  /// The line's number in the event log, such as `41` or `41.2`.
  package var label: String { part == 0 ? "\(event)" : "\(event).\(part)" }

  /// The whole explanation as plain text.
  package var lines: [String] {
    let who = node.map { nodeName($0) + " " } ?? ""
    var lines = ["\(label)  \(who)\(headline)"] + (paragraph == "\(who)\(headline)." ? [] : [paragraph]) + arithmetic.map { "  " + $0 }
    lines += causes.map { "  because of event \($0.event): \($0.text)" }
    if let citation { lines.append(citation) }
    return lines
  }
}

extension Why {
  init(part: Int, _ wording: EventWording) {
    let line: EventWording.Line = wording.main
    event = wording.event
    self.part = part
    node = line.node
    headline = line.text
    rule = line.rule
    arithmetic = line.arithmetic
    paragraph = wording.paragraph(of: line)
    if paragraph.isEmpty { paragraph = line.sentence + "." }
    claims = wording.claims.all
    causes = claims.compactMap { claim in
      switch claim {
      case .cause(let event, _, let message): Cause(text: wording.sentence(claim), event: event, message: message)
      case .avoidable(.without(let event, let command)): Cause(text: command, event: event)
      case .avoidable(.withAllRules(_, let divergence?)) where divergence.event < wording.event:
        Cause(text: divergence.here ?? "the runs diverge", event: divergence.event)
      default: nil
      }
    }
    texts = claims.map(wording.sentence)
  }
}
