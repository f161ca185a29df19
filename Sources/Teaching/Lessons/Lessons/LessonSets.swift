import Raft
import Runs
import Simulation
import TextFormats

/// A diagram of node groups, one per row, that shows how they overlap.
package struct LessonSets: Hashable, Sendable {
  package struct Group: Hashable, Sendable {
    package var name: String
    /// The query that determines the group's nodes. Nil if the lesson lists the nodes explicitly.
    var query: LessonQuery?
    package var nodes: Set<NodeID>
  }

  package var groups: [Group]
  /// All nodes of the cluster. The diagram has one column per node.
  package var nodes: [NodeID] = []

  private static let columnWidth = 4

  /// The nodes that are in every group.
  package var shared: Set<NodeID> { groups.dropFirst().reduce(groups.first?.nodes ?? []) { $0.intersection($1.nodes) } }

  /// The diagram as lines of text: a header, one row per group, and a row for the intersection.
  package var lines: [String] {
    let last = groups.count == 2 ? "in both" : "in all"
    let width = (groups.map { $0.name.count } + [last.count]).max() ?? 0
    let names = nodes.map { Self.padded(nodeName($0), to: Self.columnWidth) }.joined()
    let rows = groups.map { Self.padded($0.name, to: width + 2) + bar($0.nodes) }
    return [Self.padded("", to: width + 2) + names] + rows + [Self.padded(last, to: width + 2) + (shared.isEmpty ? "nobody" : bar(shared))]
  }

  /// Draws one row of the diagram, with a solid block under each member. The blocks of adjacent members are joined.
  private func bar(_ members: Set<NodeID>) -> String {
    nodes.enumerated().map { position, node in
      guard members.contains(node) else { return Self.padded("", to: Self.columnWidth) }
      let joins = position + 1 < nodes.count && members.contains(nodes[position + 1])
      return String(repeating: "█", count: Self.columnWidth - 1) + (joins ? "█" : " ")
    }.joined()
  }

  private static func padded(_ text: String, to width: Int) -> String { text + String(repeating: " ", count: max(width - text.count, 0)) }
}

extension LessonSets {
  static let usage = "sets NAME: NODE …; NAME: NODE …, such as sets a majority: 1 2 3; has ‘x’: holders 2 x"

  /// Parses the text after `sets`.
  static func parse(_ text: String) throws(CommandSyntaxError) -> LessonSets {
    var groups: [Group] = []
    for part in text.unicodeScalars.split(separator: ";") {
      guard let colon = part.firstIndex(of: ":") else { throw CommandSyntaxError("a group has no name", expected: usage) }
      let name = SourceText.trimmed(part[..<colon])
      let members = SourceText.trimmed(part[part.index(after: colon)...])
      if let nodes: Set<NodeID> = LessonClaim.nodes(in: members, acceptingNumbers: true) {
        groups.append(Group(name: name, query: nil, nodes: nodes))
      } else {
        groups.append(Group(name: name, query: try LessonQuery.parse(members), nodes: []))
      }
    }
    if groups.count < 2 { throw CommandSyntaxError("sets needs at least two groups", expected: usage) }
    return LessonSets(groups: groups)
  }

  /// The nodes in an answer such as `S1, S2 and S4`.
  static func nodes(in answer: String) -> Set<NodeID> { LessonClaim.nodes(in: answer) ?? [] }
}
