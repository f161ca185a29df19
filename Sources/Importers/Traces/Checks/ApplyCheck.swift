/// Checks that all nodes apply the same value at each index.
struct ApplyCheck {
  let replay: Replay

  func run(_ findings: inout Findings) {
    var firstValues: [Int: Symbol] = [:]
    replay.forEachLine { node, line in
      guard let (index, value) = applied(node, line) else { return }
      if firstValues[index] == nil { firstValues[index] = value }
      guard firstValues[index] != value else { return }
      findings.add(.appliedValues, at: replay[node].lines[line].position, node: node, index: index) {
        var first: String?
        replay.forEachLine { other, earlier in
          guard first == nil, let (otherIndex, otherValue) = applied(other, earlier), otherIndex == index else { return }
          first =
            "\(replay.name(other)) applied \(replay.quoted(otherValue)) there (\(replay.place(replay[other].lines[earlier].position)))"
        }
        return "\(replay.subject(node)) applied \(replay.quoted(value)) at index \(index), but \(first ?? "")."
      }
    }
  }

  private func applied(_ node: Node, _ line: Int) -> (index: Int, value: Symbol)? {
    let line: NodeLine = replay.nodes[Int(node)].lines[line]
    guard line.kind == .apply, case .apply(let index, let value?) = replay.events[Int(line.position)].body else { return nil }
    return (index, value)
  }
}
