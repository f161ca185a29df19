import Raft
import Simulation
import TextFormats

/// A condition on what has happened in a run, rather than on its state.
package struct Happening: Hashable, Sendable {
  /// The raw value is the word in commands.
  package enum Kind: String, CaseIterable, Hashable, Sendable {
    case recovered, overwritten, truncated, retried, moved, lost, duplicated
    case splitVote = "split-vote"
    case elected
  }

  package let kind: Kind
  /// The value that it must concern, as ``EntryValue/tag`` prints it.
  package private(set) var tag: String?
  /// The node at which it must happen.
  package private(set) var node: NodeSelector?

  package init(_ kind: Kind, tag: String? = nil, node: NodeSelector? = nil) {
    self.kind = kind
    self.tag = tag
    self.node = node
  }
}

extension Happening: CustomStringConvertible {
  private static let prepositions: [String] = ["at", "by", "on"]

  /// Returns nil if another kind of expectation comes next.
  static func read(from reader: inout TokenReader) throws(CommandSyntaxError) -> Happening? {
    guard let kind = Kind.allCases.first(where: { reader.take($0.rawValue) }) else { return nil }
    var happening = Happening(kind)
    if kind.takesValue && !reader.isAtEnd && canBeValue(reader.keyword) {
      reader.unwrapLogBlock()
      happening.tag = try reader.text("a value")
    }
    if reader.isAtEnd || reader.keyword == "" { return happening }
    if prepositions.contains(reader.keyword ?? "") { _ = reader.next() }
    happening.node = try reader.node()
    return happening
  }

  /// - Parameter keyword: Nil for text in quotes.
  private static func canBeValue(_ keyword: String?) -> Bool {
    guard let keyword else { return true }
    return !prepositions.contains(keyword) && NodeSelector(keyword: keyword[...]) == nil
  }

  package var description: String {
    var words = [kind.rawValue]
    if let tag { words.append(Self.canBeValue(Token(tag).keyword) ? quoted(tag) : alwaysQuoted(tag)) }
    if let node { words.append(kind.takesValue ? "at \(node)" : "\(node)") }
    return words.joined(separator: " ")
  }
}

extension Happening {
  /// Such as `‘x’ is recovered by S3`, or `no log is truncated`.
  package func clause(isNegated: Bool = false) -> String {
    func saying(_ name: String?, or noun: String) -> String {
      guard let name else { return isNegated ? "no \(noun) is" : "a \(noun) is" }
      return isNegated ? "\(name) is not" : "\(name) is"
    }
    func place(_ preposition: String) -> String { nodeText.map { " \(preposition) \($0)" } ?? "" }
    let value = saying(tag.map { EntryValue.quoted(tag: $0) }, or: "value")
    let log = nodeText.map { "\($0)'s log" }
    return switch kind {
    case .recovered: "\(value) recovered" + place("by")
    case .overwritten: "\(value) overwritten" + place("at")
    case .truncated where tag == nil: saying(log, or: "log") + " truncated"
    case .truncated: "\(value) truncated from \(log ?? "a log")"
    case .retried: "\(value) retried" + place("by")
    case .moved: "\(value) moved" + place("by")
    case .lost: "\(value) lost" + place("after a request at")
    case .duplicated: "\(value) committed twice" + place("after a request at")
    case .splitVote: saying(nil, or: "vote") + " split" + place("in a campaign of")
    case .elected: saying(nodeText, or: "leader") + " elected"
    }
  }

  private var nodeText: String? {
    if case .id(let id)? = node { return nodeName(id) }
    return node.map { "the \($0)" }
  }
}

extension Happening.Kind {
  var takesValue: Bool { self != .splitVote && self != .elected }
  package var usage: String { rawValue + (takesValue ? " [VALUE] [at NODE]" : " [NODE]") }

  package var help: String {
    switch self {
    case .recovered: "a new leader has kept a value that its voters reported, or an uncommitted request in its log"
    case .overwritten: "a node has given up a value in its log or a slot, because the leader's log differs"
    case .truncated: "a follower has dropped leader-approved entries from the end of its log"
    case .retried: "a proposer has sent a value again, because another value took its index"
    case .moved: "a leader has appended a value at a later index, because another value took its original index"
    case .lost: "a request can no longer succeed. The node is the one that got the request"
    case .duplicated: "a request has been committed at a second index. The node is the one that got the request"
    case .splitVote: "no candidate could win a term with the voters in its reach. The node is one of the candidates"
    case .elected: "a node has won an election"
    }
  }
}
