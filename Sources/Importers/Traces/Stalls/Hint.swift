/// A likely reason why a test failed or a cluster stalled.
struct Hint {
  let rule: TraceRule
  let position: Int32
  let node: Node?
  let index: Int?
  let text: String

  init(_ rule: TraceRule, at position: Int32, node: Node?, index: Int? = nil, text: () -> String) {
    self.rule = rule
    self.position = position
    self.node = node
    self.index = index
    self.text = text()
  }
}

extension Findings {
  mutating func add(_ hint: Hint?) {
    guard let hint else { return }
    add(hint.rule, .hint, at: hint.position, node: hint.node, index: hint.index) { hint.text }
  }
}
