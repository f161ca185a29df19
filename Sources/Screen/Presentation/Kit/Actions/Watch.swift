import Raft

/// A request for the next or the previous change of a node's field.
struct Watch: Sendable {
  let node: NodeID
  let nodeName: String
  let field: String
  let isForward: Bool

  var subject: String { "\(nodeName)'s ‘\(field)’" }
  var noChangeText: String { "\(subject) has no \(isForward ? "later" : "earlier") change." }

  func changeText(at event: Int) -> String { "\(subject) changes in event \(event)." }
}
