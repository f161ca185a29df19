import Raft
import Simulation

/// A command argument that selects one or more in-flight messages.
package enum MessageSelector: Hashable, Sendable {
  case number(Int64)
  /// The nth message that matches the pattern, counting from 1 in delivery order.
  case one(MessagePattern, nth: Int64)
  /// Every in-flight message that matches the pattern.
  case all(MessagePattern)
}

extension MessageSelector: CustomStringConvertible {
  package var description: String {
    switch self {
    case .number(let number): return "\(number)"
    case .one(let pattern, let nth): return pattern.textForOne + (nth == 1 ? "" : " nth \(nth)")
    case .all(let pattern):
      let words = pattern.textAfterAll
      return words.isEmpty ? "all" : "all \(words)"
    }
  }
}

extension MessageSelector {
  /// Parses a message selector, such as `14`, `S5>S1 MsgFastVote 7 nth 2` or `all but MsgApp from 2`.
  static func read(from reader: inout TokenReader) throws(CommandSyntaxError) -> MessageSelector {
    if reader.take("all") {
      var pattern = MessagePattern()
      pattern.isNegated = reader.take("but")
      try pattern.readParts(from: &reader)
      if pattern.isNegated && pattern == MessagePattern(isNegated: true) { throw reader.unexpected("the messages to leave out") }
      return .all(pattern)
    }
    if reader.nextLink == nil, let keyword = reader.keyword, let number = Int64.parse(grouped: keyword), number > 0 {
      _ = reader.next()
      return .number(number)
    }
    // The messages pane prints a broadcast as `S2→all`, so treat that form as selecting every matching message.
    let isBroadcast: Bool = reader.nextLink.map { $0.link.from == .all || $0.link.to == .all } ?? false
    var pattern = MessagePattern()
    try pattern.readParts(from: &reader)
    if isBroadcast { return .all(pattern) }
    if pattern == MessagePattern() { throw reader.unexpected("a message: its number, its link and kind, or all") }
    let nth = reader.take("nth") ? try reader.number("a position (1 or more)", from: 1) : 1
    return .one(pattern, nth: nth)
  }
}

extension MessagePattern {
  /// Reads a link, kind, index, sender and receiver in any order, each at most once.
  package mutating func readParts(from reader: inout TokenReader) throws(CommandSyntaxError) {
    while let keyword = reader.keyword {
      if from == nil, to == nil, let link = reader.oneWayLink() {
        from = link.from == .all ? nil : link.from
        to = link.to == .all ? nil : link.to
      } else if kind == nil, let found = try reader.messageKind() {
        kind = found
      } else if index == nil, LogIndex(keyword) != nil {
        index = try reader.index()
      } else if from == nil, reader.take("from") {
        from = try reader.node()
      } else if to == nil, reader.take("to") {
        to = try reader.node()
      } else {
        return
      }
    }
  }
}
