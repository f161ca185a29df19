import Raft
import Simulation

/// Parses one node or several, as in `4`, `4 5`, `2-4` or `all`. Each becomes an input of its own.
package struct NodesParameter: InputParameter {
  /// The state that the nodes must be in.
  fileprivate let areRunning: Bool

  package var usage: String { "NODE …|all" }
  package var words: [WordKind] { [.nodeOrAll] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [NodeSelector] {
    reader.split(at: ",")
    var nodes = try next(in: &reader)
    var ahead = reader
    while let more = try? next(in: &ahead) {
      nodes += more
      reader = ahead
    }
    return nodes
  }

  private func next(in reader: inout TokenReader) throws(CommandSyntaxError) -> [NodeSelector] {
    if let range = reader.nodeRange() { return range }
    return [try reader.nodeOrAll()]
  }

  package func text(_ written: [NodeSelector]) -> String { written.map { $0.description }.joined(separator: " ") }

  package func resolve(_ written: [NodeSelector], in run: Run) throws(CommandFailure) -> [NodeID] {
    var nodes: [NodeID] = []
    for selector in written {
      let named = areRunning ? try run.live(selector) : try run.dead(selector)
      nodes += named.filter { !nodes.contains($0) }
    }
    return nodes
  }

  package func words(for held: NodeID, stableIn run: Run?) -> [NodeSelector] { [.id(held)] }
  package func encode(_ held: NodeID, to record: inout InputRecord) { record.writer.write(number: held.value) }
  package func decode(_ record: inout InputReader) -> NodeID? { record.readNode() }
}

extension Parameter where Self == NodesParameter {
  static var runningNodes: NodesParameter { NodesParameter(areRunning: true) }
  static var crashedNodes: NodesParameter { NodesParameter(areRunning: false) }
}
