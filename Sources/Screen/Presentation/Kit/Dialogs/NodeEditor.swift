import Raft
import TerminalUI

/// The nodes that the user has chosen at a prompt.
struct NodeEditor: Sendable {
  static let chosenStyle = Style(.linkCut, [.bold, .reverse])

  let nodes: [NodeID]
  /// The key that starts another group. Nil if there is only one.
  var separator: KeyEvent?
  /// Set if each group has a meaning of its own, so that one may stay empty.
  var groupCount: Int?
  /// Never empty. The user adds to the last one.
  private(set) var groups: [[NodeID]] = [[]]

  var chosen: [NodeID] { Array(groups.joined()) }
  private var last: Int { groups.count - 1 }
  private var canStartGroup: Bool { groupCount.map { groups.count < $0 } ?? !groups[last].isEmpty }

  mutating func handle(_ press: KeyPress) {
    if let digit = press.digit {
      toggle(NodeID(digit))
    } else if press.key == separator && canStartGroup {
      groups.append([])
    } else if press.key == .backspace {
      let removed = groups[last].popLast()
      if removed == nil && last > 0 { groups.removeLast() }
    }
  }

  /// Moves a node into the last group, or out of it.
  mutating func toggle(_ node: NodeID) {
    guard nodes.contains(node) else { return }
    let wasChosen = groups[last].contains(node)
    groups = groups.map { $0.filter { $0 != node } }
    if !wasChosen { groups[last].append(node) }
  }
}
