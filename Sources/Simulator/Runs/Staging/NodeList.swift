/// The clause that names the nodes which take part in a command, such as `to 3 4` or `with none`.
package enum NodeList {
  static func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [NodeSelector] {
    reader.split()
    if reader.take("none") { return [] }
    var nodes: [NodeSelector] = []
    repeat {
      if let range = reader.nodeRange() { nodes += range } else { nodes.append(try reader.nodeOrAll()) }
    } while !reader.isAtEnd
    return nodes
  }

  package static func text(_ word: String, _ nodes: [NodeSelector]) -> String {
    word + " " + (nodes.isEmpty ? "none" : nodes.map { $0.description }.joined(separator: " "))
  }
}
