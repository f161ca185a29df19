import Raft
import RaftSimulation

/// Why something happened: the rule, the numbers that were compared, and the causes.
public struct Why: Hashable, Sendable {
  /// An earlier event that the user can jump to.
  public struct Cause: Hashable, Sendable {
    public var text: String
    public var event: Int
    /// The message involved, if any.
    public var message: MessageNumber?
  }

  public var event: Int
  /// The line within the event.
  public var part: Int
  /// Nil if the line is about the cluster as a whole.
  public var node: NodeID?
  /// The text of the line.
  public var headline: String
  public var paragraph: String
  /// The comparisons on their own: `4 ≥ 4`.
  public var arithmetic: [String]
  /// Oldest first.
  public var causes: [Cause]
  public var rule: Rule?

  public var citation: String? { rule?.citation }

  /// The line's number: `41` or `41.2`.
  public var label: String { part == 0 ? "\(event)" : "\(event).\(part)" }

  /// The whole explanation as plain text.
  public var lines: [String] {
    let who = node.map { nodeName($0) + " " } ?? ""
    var lines = ["\(label)  \(who)\(headline)"] + (paragraph == "\(who)\(headline)." ? [] : [paragraph]) + arithmetic.map { "  " + $0 }
    lines += causes.map { "  because of event \($0.event): \($0.text)" }
    if let citation { lines.append(citation) }
    return lines
  }
}

/// An explanation before its causes are looked up.
struct Reason: Hashable, Sendable {
  var paragraph: String
  var arithmetic: [String] = []

  init(_ paragraph: String, _ arithmetic: [String] = []) {
    self.paragraph = paragraph
    self.arithmetic = arithmetic
  }
}
