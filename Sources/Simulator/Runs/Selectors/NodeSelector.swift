import Raft
import Simulation
import TextFormats

/// Identifies nodes in a command, by ID or by role.
package enum NodeSelector: Hashable, Sendable, CustomStringConvertible {
  case id(NodeID)
  /// The leader of the highest term.
  case leader
  /// The running non-leader with the lowest ID.
  case follower
  /// Every node that the command can apply to.
  case all

  /// Parses a single node, such as `s1`, `3` or `leader`. The text must already be normalized by `Keyword.folded`.
  init?(keyword: Substring) {
    switch keyword {
    case "leader": self = .leader
    case "follower": self = .follower
    default:
      let prefix: String = ["server", "node", "s", "n"].first { keyword.hasPrefix($0) } ?? ""
      guard let id = NodeID(keyword.dropFirst(prefix.count)), (1...ClusterSettings.nodeIDMax).contains(id) else {
        return nil
      }
      self = .id(id)
    }
  }

  /// Parses a range of nodes, such as `s2-s5` or `2..5`. The text must already be normalized by `Keyword.folded`.
  static func range(keyword: Substring) -> [NodeSelector]? {
    let ends: [NodeSelector?] = keyword.replacing(text: "..", with: "-").split(separator: "-").map(NodeSelector.init(keyword:))
    guard ends.count == 2, case .id(let first)? = ends[0], case .id(let last)? = ends[1], first < last else { return nil }
    return (first.value...last.value).map { .id(NodeID($0)) }
  }

  package var description: String {
    switch self {
    case .id(let id): "\(id)"
    case .leader: "leader"
    case .follower: "follower"
    case .all: "all"
    }
  }
}

/// Identifies a link in a command.
package struct LinkSelector: Hashable, Sendable, CustomStringConvertible {
  package var from: NodeSelector
  package var to: NodeSelector
  package var isOneWay: Bool

  package init(from: NodeSelector, to: NodeSelector, isOneWay: Bool) {
    self.from = from
    self.to = to
    self.isOneWay = isOneWay
  }

  /// Parses two nodes joined by a dash or an arrow, such as `1-2` or `1>2`. The text must already be normalized by `Keyword.folded`.
  init?(keyword: String) {
    guard let start: String.Index = keyword.firstIndex(where: "<-=>".contains) else { return nil }
    let arrow: Substring = keyword[start...].prefix(while: "<-=>".contains)
    let ends: [NodeSelector?] = [keyword[..<start], keyword[arrow.endIndex...]].map { SourceText.trimmed($0.unicodeScalars) }.map {
      $0 == "all" ? .all : NodeSelector(keyword: $0[...])
    }
    guard let left: NodeSelector = ends[0], let right: NodeSelector = ends[1] else { return nil }
    switch arrow {
    case "-", "--", "<>", "<->", "<-->", "<=>": self.init(from: left, to: right, isOneWay: false)
    case ">", "->", "-->", "=>": self.init(from: left, to: right, isOneWay: true)
    case "<", "<-", "<--": self.init(from: right, to: left, isOneWay: true)
    default: return nil
    }
  }

  /// Parses links with several senders or receivers, as the messages pane prints them: `s1>s2,s3`, `s4,s5>s3` or `s1>s2-s5`. The text must
  /// already be normalized by `Keyword.folded`.
  static func links(ofRoute keyword: String) -> [LinkSelector]? {
    let sides: [[NodeSelector?]] = keyword.replacing(text: "->", with: ">").split(separator: ">").map {
      (side: Substring) -> [NodeSelector?] in
      // Each side is either a range or a list, never a mix, because `1>2,3-4` means the two links `1>2` and `3-4`.
      NodeSelector.range(keyword: side)?.map { $0 } ?? side.split(separator: ",").map(NodeSelector.init(keyword:))
    }
    guard sides.count == 2, sides.joined().count > 2, !sides.joined().contains(nil) else { return nil }
    return sides[0].compactMap { $0 }.flatMap { from in
      sides[1].compactMap { $0 }.map { LinkSelector(from: from, to: $0, isOneWay: true) }
    }
  }

  /// The link as written in a command: `1>2` for one direction, or `1-2` for both.
  package var description: String { isOneWay ? "\(from)>\(to)" : "\(from)-\(to)" }

  /// Formats a list of links for a command. A single two-way link is written as `1 2`.
  package static func words(for links: [LinkSelector]) -> String {
    guard links.count == 1, !links[0].isOneWay, links[0].from != .all, links[0].to != .all else {
      return links.map { $0.description }.joined(separator: " ")
    }
    return "\(links[0].from) \(links[0].to)"
  }
}
