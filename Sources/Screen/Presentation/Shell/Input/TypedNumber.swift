import Explanations
import Raft
import Runs
import Simulation
import TerminalUI

/// A number that is typed before a key. It names nodes, as in `4x`, or is a count, as in `7l`.
struct TypedNumber: Sendable {
  /// Where the number is typed.
  struct Scope {
    /// The nodes that it can name.
    let nodes: [NodeID]
    var hasSlides: Bool = false
    var hasReads: Bool = true
    /// Whether a fault can be given to several nodes at once.
    var repeatsAtNodes: Bool = true
  }

  /// What the digits have already done.
  indirect enum Use: Sendable {
    case view(NumberStart)
    /// They answered a lesson's question. That cannot be taken back, because the reader has seen the solution.
    case answer
  }

  var value: Int? {
    didSet { if value == nil { use = nil } }
  }
  var use: Use?

  var repeats: Int? { value == 0 ? nil : value }
  var start: NumberStart? { if case .view(let start)? = use { start } else { nil } }
  var isAnswer: Bool { if case .answer? = use { true } else { false } }

  /// The nodes to mark in the pictures.
  func nodes(in scope: Scope) -> [NodeID] {
    guard let value, use == nil else { return [] }
    return NodeNumber(value, among: scope.nodes).nodes
  }

  /// Returns false if the key is not a digit.
  mutating func append(_ key: KeyEvent) -> Bool {
    guard let longer = KeyPress(key: key, count: value).longerCount else { return false }
    value = longer
    return true
  }

  mutating func endIfUsed() {
    if use != nil { value = nil }
  }

  /// What the next key does, once a view has used the digits to go to `place`.
  func keyHints(at place: Bookmark, _ keys: KeyMap) -> [KeyHintSpec]? {
    guard let value, let start, start.place != place else { return nil }
    let names = [Action.crash, .forward].map { keys.name(of: $0) }
    let examples = names.map { "\(value)\($0)" }.joined(separator: ", ")
    return [
      KeyHintSpec(fixed: "Esc", label: "stay here"), KeyHintSpec(fixed: "Backspace", label: "go back"),
      KeyHintSpec(fixed: names.joined(separator: ", "), label: "now mean \(examples) at event \(start.place.event)"),
    ]
  }

  /// Lets Esc cancel the number and Backspace shorten it. Returns nil for any other key.
  mutating func correct(with key: KeyEvent, in scope: Scope, _ keys: KeyMap) -> [ScreenAction]? {
    guard let number = value, key == .escape || key == .backspace else { return nil }
    value = key == .backspace && number >= 10 ? number / 10 : nil
    return explanation(in: scope, keys)
  }

  /// Uses up the number for a key. Throws if the action takes nodes, and the number does not name suitable ones.
  mutating func take(for key: KeyEvent, as action: Action?, in scope: Scope) throws(CommandFailure) -> KeyPress {
    if isAnswer {
      value = nil
      throw CommandFailure(.impossible, "The number answered the question. To act on a node, type the keys again.")
    }
    var press = KeyPress(key: key, action: action, count: repeats)
    guard let number = value.take(), let action, action.takesNodes, !scope.nodes.isEmpty else { return press }
    press.nodes = try NodeNumber(number, among: scope.nodes).nodes(for: action)
    let isRepeated = press.nodes.count > 1 && action.repeatsAtNodes
    if isRepeated && !scope.repeatsAtNodes { throw CommandFailure(.impossible, "Name one node at a time.") }
    return press
  }

  func explanation(in scope: Scope, _ keys: KeyMap) -> [ScreenAction] {
    guard let value, !scope.nodes.isEmpty else { return [] }
    let nodes = nodes(in: scope)
    if scope.hasSlides {
      let other = nodes.isEmpty ? "a count" : nodeNames(nodes)
      return [.inform("\(keys.name(of: .choose)) goes to slide \(value). For another key, \(value) means \(other).")]
    }
    if nodes.isEmpty { return [.inform("\(value) is a count for the next key. Esc cancels it.")] }
    let atOneNode: [Action] = [.crash, .restart, .campaign, .propose] + (scope.hasReads ? [.read] : [])
    let atSeveral: [Action] = scope.repeatsAtNodes ? [.contend, .crash, .restart] : [.contend]
    let bindings = (nodes.count == 1 ? atOneNode : atSeveral).compactMap(keys.binding)
    let hints = bindings.map { "\(keys.name(of: $0.action)) \($0.hint)" }
    return [.inform("\(value) names \(nodeNames(nodes)) (\(hints.joined(separator: ", "))), or is a count.")]
  }
}
