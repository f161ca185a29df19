import Raft
import TerminalUI

/// An overlay. It owns its state, handles its keys and draws itself from a ``RenderContext``. It mutates only
/// itself, and requests other changes by returning ``ScreenAction``s.
protocol Component: Sendable {
  /// The component's name as shown to the user, such as `the link matrix`.
  static var place: String { get }
  /// The key bindings that only this component uses.
  static var bindings: [KeyBinding] { get }
  /// Every action that the component can handle, in any state. Their keys must not conflict.
  static var allKeyHints: [KeyHintSpec] { get }

  /// The actions that are available now, most useful first.
  var keyHints: [KeyHintSpec] { get }
  /// Whether key presses are treated as text input.
  var isTyping: Bool { get }
  /// Whether digits before a key are treated as a repeat count.
  var takesCounts: Bool { get }
  /// The part of the main screen that stays readable while this overlay is open.
  var backdrop: Backdrop { get }
  /// The time until the component next needs to update, in milliseconds, or nil if it is idle.
  var wakeAfterMilliseconds: Int? { get }

  /// Handles a key press.
  ///
  /// - Returns: The actions to perform, or nil if the key was not handled.
  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]?
  /// Handles a click on one of the component's targets.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction]
  /// Advances the component's timers, and returns whether it needs to be redrawn. See ``ClusterScreen/elapse(milliseconds:)``.
  mutating func elapse(milliseconds: Int) -> Bool
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext)
}

/// What is known about a type of component without an instance of it.
struct ComponentKind: Sendable {
  let place: String
  let bindings: [KeyBinding]
  let allKeyHints: [KeyHintSpec]
}

extension Component {
  static var kind: ComponentKind {
    ComponentKind(place: place, bindings: bindings, allKeyHints: allKeyHints)
  }
  static var bindings: [KeyBinding] { [] }
  var keyHints: [KeyHintSpec] { Self.allKeyHints }
  var isTyping: Bool { false }
  var takesCounts: Bool { false }
  var backdrop: Backdrop { .dimmed }
  var wakeAfterMilliseconds: Int? { nil }
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { [] }
  mutating func elapse(milliseconds: Int) -> Bool { false }
}

/// The part of the main screen that stays readable under an overlay.
enum Backdrop: Hashable, Sendable {
  case dimmed
  /// The logs stay visible, because the overlay refers to them. The overlay occupies the rows below the logs.
  case logs
  /// The whole screen stays visible, because the overlay covers only the bottom lines.
  case visible
}

/// A key press as it is delivered to a component.
struct KeyPress: Sendable {
  var key: KeyEvent
  /// The action that the key is bound to in this component.
  var action: Action?
  /// The repeat count that was typed before the key.
  var count: Int?
  /// The nodes that the number before the key names, if the action takes nodes.
  var nodes: [NodeID] = []

  /// The number that results from appending this key's digit to `count`. Nil if the key is not a digit.
  var longerCount: Int? {
    guard let digit else { return nil }
    return min((count ?? 0) * 10 + digit, 1_000_000)
  }

  /// The key's value if it is a digit from 0 to 9.
  var digit: Int? {
    if case .character(let character) = key, character.isASCII { character.wholeNumberValue } else { nil }
  }
}
