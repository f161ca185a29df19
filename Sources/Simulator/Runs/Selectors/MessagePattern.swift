import Raft
import Simulation

/// Matches in-flight messages by link, kind and log index. A nil field matches anything. Unlike a message number, a pattern stays valid
/// when earlier events are edited.
package struct MessagePattern: Hashable, Sendable {
  package var from: NodeSelector?
  package var to: NodeSelector?
  package var kind: MessageKind?
  /// A log index that the message must refer to, either in its entries or in its `index` field.
  package var index: LogIndex?
  /// Whether the pattern is inverted, so that it selects every message except those that the other fields describe.
  package var isNegated = false

  package init(
    from: NodeSelector? = nil, to: NodeSelector? = nil, kind: MessageKind? = nil, index: LogIndex? = nil, isNegated: Bool = false
  ) {
    self.from = from
    self.to = to
    self.kind = kind
    self.index = index
    self.isNegated = isNegated
  }

  /// The pattern as it is written after `all` in a command, such as `but MsgApp 7 from 1 to 3`.
  var textAfterAll: String {
    var words = isNegated ? ["but"] : []
    if let kind { words.append("\(kind)") }
    if let index { words.append("\(index)") }
    if let from { words.append("from \(from)") }
    if let to { words.append("to \(to)") }
    return words.joined(separator: " ")
  }

  /// The pattern as it is written to select a single message, such as `S5>S1 MsgFastVote 7`.
  var textForOne: String {
    var words: [String] = []
    if let from, let to { words.append("\(Self.name(from))>\(Self.name(to))") }
    if let kind { words.append("\(kind)") }
    if let index { words.append("\(index)") }
    if (from == nil) != (to == nil) {
      if let from { words.append("from \(from)") }
      if let to { words.append("to \(to)") }
    }
    return words.joined(separator: " ")
  }

  private static func name(_ selector: NodeSelector) -> String {
    if case .id(let id) = selector { return nodeName(id) }
    return "\(selector)"
  }
}

extension Message {
  /// Whether the message carries an entry at `index`. If the message has no entries, its own `index` field is compared instead.
  func refers(to index: LogIndex) -> Bool {
    entries.isEmpty ? self.index == index : entries.contains { $0.index == index }
  }
}
