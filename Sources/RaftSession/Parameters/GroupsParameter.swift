/// `NODE … | NODE …`: groups of nodes.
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
    var groups: [[NodeSelector]] = [[]]
    repeat {
      if reader.take("|") { groups.append([]) } else { groups[groups.count - 1].append(try reader.node()) }
    } while !reader.isAtEnd || groups.allSatisfy(\.isEmpty)
    return groups.filter { !$0.isEmpty }
  }

  package func text(_ written: [[NodeSelector]]) -> String {
    written.map { $0.map(\.description).joined(separator: " ") }.joined(separator: " | ")
  }
}

extension Parameter where Self == GroupsParameter {
  static var groups: GroupsParameter { GroupsParameter() }
}
