import Raft
import RaftSimulation
import TextFormats

/// Identifies nodes in a command, by ID or by role.
public enum NodeSelector: Hashable, Sendable, CustomStringConvertible {
  case id(NodeID)
  /// The leader of the highest term.
  case leader
  /// The running non-leader with the lowest ID.
  case follower
  /// Every node that the command can apply to.
  case all

  /// Reads a single node from folded text.
  init?(keyword: Substring) {
    switch keyword {
    case "leader": self = .leader
    case "follower": self = .follower
    default:
      let prefix: String = ["server", "node", "s", "n"].first { keyword.hasPrefix($0) } ?? ""
      guard let id: NodeID = NodeID(keyword.dropFirst(prefix.count)), (1...ClusterSettings.nodeIDMax).contains(id) else {
        return nil
      }
      self = .id(id)
    }
  }

  public var description: String {
    switch self {
    case .id(let id): "\(id)"
    case .leader: "leader"
    case .follower: "follower"
    case .all: "all"
    }
  }
}

/// Identifies a link in a command.
public struct LinkSelector: Hashable, Sendable, CustomStringConvertible {
  public var from: NodeSelector
  public var to: NodeSelector
  public var isOneWay: Bool

  public init(from: NodeSelector, to: NodeSelector, isOneWay: Bool) {
    self.from = from
    self.to = to
    self.isOneWay = isOneWay
  }

  /// Reads two nodes with a dash or an arrow between them from folded text.
  init?(keyword: String) {
    guard let start: String.Index = keyword.firstIndex(where: "<-=>".contains) else { return nil }
    let arrow: Substring = keyword[start...].prefix(while: "<-=>".contains)
    guard let left: NodeSelector = NodeSelector(keyword: SourceText.trimmed(keyword[..<start].unicodeScalars)[...]),
      let right: NodeSelector = NodeSelector(keyword: SourceText.trimmed(keyword[arrow.endIndex...].unicodeScalars)[...])
    else { return nil }
    switch arrow {
    case "-", "--", "<>", "<->", "<-->", "<=>": self.init(from: left, to: right, isOneWay: false)
    case ">", "->", "-->", "=>": self.init(from: left, to: right, isOneWay: true)
    case "<", "<-", "<--": self.init(from: right, to: left, isOneWay: true)
    default: return nil
    }
  }

  /// `1>2` for one direction, `1-2` for both.
  public var description: String { isOneWay ? "\(from)>\(to)" : "\(from)-\(to)" }

  /// The text for a list of links. A single two-way link is written `1 2`.
  package static func words(for links: [LinkSelector]) -> String {
    guard links.count == 1, !links[0].isOneWay else { return links.map(\.description).joined(separator: " ") }
    return "\(links[0].from) \(links[0].to)"
  }
}
