import Raft
import TerminalUI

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

extension KeyEvent {
  /// Whether the user pressed a key, as opposed to using the mouse or resizing the terminal.
  var isTyped: Bool {
    switch self {
    case .mouse, .resize: false
    default: true
    }
  }
}
