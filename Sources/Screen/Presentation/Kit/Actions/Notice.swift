import TerminalUI
import TextFormats

/// The line of feedback for the last key press.
package struct Notice: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    /// The typed command that would have had the same effect as the key press.
    case command
    case information
    /// An error, or the reason why a key had no effect.
    case problem
  }

  package var text: String
  package var kind: Kind

  /// Whether it only echoes a command. A remark would follow that after a gap.
  var isBareCommand: Bool { kind == .command && !text.contains(text: "   ") }

  var role: StyleRole {
    switch kind {
    case .command: isBareCommand ? .dim : .prompt
    case .information: .explanation
    case .problem: .warning
    }
  }
}
