extension Replay {
  private static let valueLength: Int = 60

  /// Returns a node's name for use within a sentence, such as `node 2` or `alice`.
  func name(_ node: Node) -> String {
    let name: String = Self.shortened(self[node].name)
    return Int64(name) == nil ? name : "node \(name)"
  }

  /// A node's name in a sentence whose subject may be the same node.
  func name(_ node: Node, seenBy subject: Node) -> String { node == subject ? "itself" : name(node) }

  /// A node's name at the start of a sentence: `Node 2`. Names that are not numbers keep their case.
  func subject(_ node: Node) -> String { Int64(self[node].name) == nil ? name(node) : "Node \(self[node].name)" }

  func text(_ symbol: Symbol) -> String { text(symbol, length: Self.valueLength) }

  func text(_ symbol: Symbol, length: Int) -> String {
    Self.shortened(String(decoding: events.source.symbols.bytes(of: symbol).prefix(4 * length + 4), as: UTF8.self), to: length)
  }

  func quoted(_ symbol: Symbol) -> String { "‘\(text(symbol))’" }

  /// Describes an entry for use within a sentence, such as `‘x’ of term 2`.
  func describe(_ entry: TraceEntry) -> String { (entry.value.map(quoted) ?? "an entry") + (entry.term.map { " of term \($0)" } ?? "") }

  /// Formats the location of an event, such as `line 12`, or `n1.log:12` if the run has several files.
  func place(_ position: Int32) -> String {
    let line: SourceLine = events[Int(position)].line
    return !events.spansFiles ? "line \(line.number)" : "\(events.source.files[Int(line.file)]):\(line.number)"
  }

  /// Formats a range of log indexes, such as `entry 5` or `entries 5 to 7`.
  static func entries(_ first: Int, _ last: Int) -> String { first >= last ? "entry \(first)" : "entries \(first) to \(last)" }

  static func entries(count: Int) -> String { count == 1 ? "1 entry" : "\(count) entries" }

  static func shortened(_ text: String, to length: Int = valueLength) -> String {
    let scalars: [Unicode.Scalar] = Array(text.unicodeScalars.prefix(length + 1))
    return scalars.count <= length ? text : String(String.UnicodeScalarView(scalars.prefix(length - 1))) + "…"
  }
}
