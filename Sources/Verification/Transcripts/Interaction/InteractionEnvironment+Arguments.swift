import Raft

extension InteractionEnvironment {
  /// Parses a node ID and returns its position in `nodes`. Throws if the node is down, unless `mayBeDown` is true.
  func position(of text: String, _ directive: Directive, mayBeDown: Bool = false) throws(DirectiveFailure) -> Int {
    let id: Int = try parsing { () throws(TranscriptError) in try directive.number(text, of: "a node") }
    guard (1...max(1, nodes.count)).contains(id), !nodes.isEmpty else {
      let expectation = nodes.isEmpty ? "expected add-nodes before it" : "expected a node from 1 to \(nodes.count), not \(id)"
      throw .malformed(directive.error(expectation))
    }
    if nodes[id - 1].isDown && !mayBeDown { throw .refused("node \(id) is down") }
    return id - 1
  }

  /// Returns the position in `nodes` of the node named by the first argument. Any `=value` suffix is ignored.
  func firstPosition(_ directive: Directive, mayBeDown: Bool = false) throws(DirectiveFailure) -> Int {
    guard let argument = directive.arguments.first else {
      throw .malformed(directive.error("expected a node as the first argument"))
    }
    return try position(of: argument.key, directive, mayBeDown: mayBeDown)
  }

  /// Returns the positions in `nodes` of all nodes named in the arguments, in order.
  func positions(_ directive: Directive) throws(DirectiveFailure) -> [Int] {
    var positions: [Int] = []
    for argument in directive.arguments where argument.values == nil { positions.append(try position(of: argument.key, directive)) }
    return positions
  }
}
