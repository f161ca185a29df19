import Raft
import Simulation
import TextFormats

extension EntryValue {
  /// The value as the panes show it. If the user proposed the text `no-op`, it is quoted to distinguish it from a real no-op.
  package var displayText: String {
    switch self {
    case .noop: "no-op"
    // The tag's `lS4` looks like a number.
    case .membership(let changes): changes.replacing(text: "lS", with: "learner S")
    default: tag == "no-op" ? "\"no-op\"" : tag
    }
  }
}

extension Entry {
  package var displayValue: String { EntryValue(self).displayText }
}

/// A line break in a value must not end the sentence that names it.
package func onOneLine(_ text: String) -> String { text.replacing(text: "\n", with: " ") }
