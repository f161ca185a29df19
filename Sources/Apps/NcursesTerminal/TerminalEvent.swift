import TerminalUI

/// The result of waiting for input.
package enum TerminalEvent: Hashable, Sendable {
  /// A key press, mouse event or resize.
  case key(KeyEvent)
  /// The terminal reported its background colour, however long after the query.
  case background(Brightness)
  /// The wait timed out, or ended early with nothing to handle.
  case timeout
  /// The program should exit.
  case ended(ExitSignal)
}
