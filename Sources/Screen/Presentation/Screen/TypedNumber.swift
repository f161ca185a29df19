import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// A number that is typed before a key. It names nodes, as in `4x`, or is a count, as in `7l`.
struct TypedNumber: Sendable {
  /// Where the number is typed.
  struct Scope {
    /// The nodes that it can name.
    let nodes: [NodeID]
    var mode: ScreenMode = .panes

    /// A race has no reads, and takes its faults one at a time.
    var isRace: Bool { mode == .race }
  }

  var value: Int?

  var repeats: Int? { value == 0 ? nil : value }

  func nodes(in scope: Scope) -> [NodeID] { value.map { NodeNumber($0, among: scope.nodes).nodes } ?? [] }

  /// Appends a digit. Returns nil for any other key.
  mutating func add(_ key: KeyEvent, in scope: Scope, _ keys: KeyMap) -> [ScreenAction]? {
    guard let longer = KeyPress(key: key, count: value).longerCount else { return nil }
    value = longer
    return explanation(in: scope, keys)
  }

  /// Lets Esc cancel the number and Backspace shorten it. Returns nil for any other key.
  mutating func correct(with key: KeyEvent, in scope: Scope, _ keys: KeyMap) -> [ScreenAction]? {
    guard let number = value, key == .escape || key == .backspace else { return nil }
    value = key == .backspace && number >= 10 ? number / 10 : nil
    return explanation(in: scope, keys)
  }

  /// Uses up the number for a key. Throws if the action takes nodes, and the number does not name suitable ones.
  mutating func take(for key: KeyEvent, as action: Action?, in scope: Scope) throws(CommandFailure) -> KeyPress {
    var press = KeyPress(key: key, action: action, count: repeats)
    guard let number = value.take(), let action, action.takesNodes, !scope.nodes.isEmpty else { return press }
    press.nodes = try NodeNumber(number, among: scope.nodes).nodes(for: action)
    if scope.isRace && press.nodes.count > 1 && action.repeatsAtNodes { throw CommandFailure(.impossible, "Name one node at a time.") }
    return press
  }

  private func explanation(in scope: Scope, _ keys: KeyMap) -> [ScreenAction] {
    guard let value, !scope.nodes.isEmpty else { return [] }
    let nodes = nodes(in: scope)
    if scope.mode == .talk {
      let other = nodes.isEmpty ? "a count" : nodeNames(nodes)
      return [.inform("\(keys.name(of: .choose)) goes to slide \(value). For another key, \(value) means \(other).")]
    }
    if nodes.isEmpty { return [.inform("\(value) is a count for the next key. Esc cancels it.")] }
    let atOneNode: [Action] = [.crash, .restart, .campaign, .propose] + (scope.isRace ? [] : [.read])
    let atSeveral: [Action] = scope.isRace ? [.contend] : [.contend, .crash, .restart]
    let bindings = (nodes.count == 1 ? atOneNode : atSeveral).compactMap(keys.binding)
    let hints = bindings.map { "\(keys.name(of: $0.action)) \($0.hint)" }
    return [.inform("\(value) names \(nodeNames(nodes)) (\(hints.joined(separator: ", "))), or is a count.")]
  }
}
