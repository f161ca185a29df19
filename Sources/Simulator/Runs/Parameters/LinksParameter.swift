import Raft
import Simulation

/// Parses a list of links: `NODE NODE`, or any number of `NODE-NODE` and `NODE>NODE`. For `cut` and `reconnect`, links that are already in
/// the requested state are left out.
package struct LinksParameter: InputParameter {
  /// True for the `cut` command, false for the `reconnect` command, and nil for commands that accept both cut and intact links.
  fileprivate let isCutting: Bool?

  package var usage: String { "NODE NODE | NODE>NODE … | NODE-NODE …" }
  package var words: [WordKind] { [.link] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [LinkSelector] {
    try reader.links(endsLine: isCutting != nil)
  }
  package func text(_ written: [LinkSelector]) -> String { LinkSelector.words(for: written) }

  package func resolve(_ written: [LinkSelector], in run: Run) throws(CommandFailure) -> [[Link]] {
    guard let isCutting else { return [try run.links(written)] }
    return [try run.changed(try run.links(written), isCut: isCutting)]
  }

  /// Converts links back to selectors. If both directions between two nodes are present, they become a single two-way selector.
  package func words(for held: [Link], stableIn run: Run?) -> [LinkSelector] {
    let known = Set(held)
    return held.compactMap { link -> LinkSelector? in
      let isOneWay = !known.contains(link.reversed)
      return isOneWay || link.from < link.to ? LinkSelector(from: .id(link.from), to: .id(link.to), isOneWay: isOneWay) : nil
    }
  }

  package func encode(_ held: [Link], to record: inout InputRecord) {
    record.writer.write(number: UInt64(held.count))
    for link in held {
      // Pack both node IDs into one byte if they fit in four bits each. Otherwise write a zero byte followed by the two IDs.
      let fits: Bool = max(link.from, link.to) < 16
      record.writer.write(byte: fits ? UInt8(link.from.value << 4 | link.to.value) : 0)
      if !fits { for node in [link.from, link.to] { record.writer.write(number: node.value) } }
    }
  }

  package func decode(_ record: inout InputReader) -> [Link]? {
    guard let count = record.reader.readNumber() else { return nil }
    var links: [Link] = []
    for _ in 0..<count {
      guard let ends = record.reader.readByte() else { return nil }
      guard let from: NodeID = ends == 0 ? record.readNode() : NodeID(ends >> 4).ifAny,
        let to: NodeID = ends == 0 ? record.readNode() : NodeID(ends & 15).ifAny
      else { return nil }
      links.append(Link(from: from, to: to))
    }
    return links
  }
}

extension Parameter where Self == LinksParameter {
  static func links(isCutting: Bool) -> LinksParameter { LinksParameter(isCutting: isCutting) }
  static var anyLinks: LinksParameter { LinksParameter(isCutting: nil) }
}

/// Parses groups of nodes separated by `|`, as in `partition 1 2 | 3 4 5`.
package struct GroupsParameter: Parameter {
  package var usage: String { "NODE … | NODE …" }
  package var words: [WordKind] { [.node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [[NodeSelector]] {
    let words: [String] = reader.remainingWords
    reader.split(at: ",({[", groupEnds: "|/;)}]")
    let hasTightComma: Bool = words.contains { $0.unicodeScalars.dropLast().contains(",") }
    if hasTightComma && words.count > 1 && !reader.remainingWords.contains("|") {
      throw CommandSyntaxError("it is unclear where a group ends", expected: "| between the groups, as in partition 1,2 | 3,4,5")
    }
    // Accept ranges only if there are several groups. Without a `|`, the user may have meant `1-3` as a link.
    let allowsRanges: Bool = reader.remainingWords.contains("|")
    var groups: [[NodeSelector]] = [[]]
    repeat {
      if reader.take("|") {
        groups.append([])
      } else if allowsRanges, let nodes: [NodeSelector] = reader.nodeRange() {
        groups[groups.count - 1] += nodes
      } else {
        groups[groups.count - 1].append(try reader.node())
      }
    } while !reader.isAtEnd || groups.allSatisfy({ $0.isEmpty })
    return groups.filter { !$0.isEmpty }
  }

  package func text(_ written: [[NodeSelector]]) -> String {
    written.map { $0.map { $0.description }.joined(separator: " ") }.joined(separator: " | ")
  }
}

extension Parameter where Self == GroupsParameter {
  static var groups: GroupsParameter { GroupsParameter() }
}
