import Raft
import RaftSimulation

/// Describes messages in flight by link, kind and index. Unlike message numbers, these survive edits to earlier events. A nil field matches
/// anything.
public struct MessagePattern: Hashable, Sendable {
  public var from: NodeSelector?
  public var to: NodeSelector?
  public var kind: MessageKind?
  /// An index that the message refers to.
  public var index: LogIndex?
  /// Whether the pattern selects the messages that do not match.
  public var isNegated = false

  public init(
    from: NodeSelector? = nil, to: NodeSelector? = nil, kind: MessageKind? = nil, index: LogIndex? = nil, isNegated: Bool = false
  ) {
    self.from = from
    self.to = to
    self.kind = kind
    self.index = index
    self.isNegated = isNegated
  }

  /// The text after `all`: `but MsgApp 7 from 1 to 3`.
  var textAfterAll: String {
    var words = isNegated ? ["but"] : []
    if let kind { words.append("\(kind)") }
    if let index { words.append("\(index)") }
    if let from { words.append("from \(from)") }
    if let to { words.append("to \(to)") }
    return words.joined(separator: " ")
  }

  /// The text for a single message: `S5>S1 MsgFastVote 7`.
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
  /// Whether the message carries an entry at the index or, if it has no entries, whether its `index` field equals it.
  func refers(to index: LogIndex) -> Bool {
    entries.isEmpty ? self.index == index : entries.contains { $0.index == index }
  }
}
