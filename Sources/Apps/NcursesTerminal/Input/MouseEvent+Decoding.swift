import TerminalUI

extension MouseEvent {
  /// Decodes a mouse report. The low two bits of `code` are the button, 4, 8 and 16 are modifiers, 32 means motion and 64 means the wheel.
  /// Coordinates are one-based. Returns nil for unsupported buttons and wheel directions.
  init?(buttonCode code: Int, column: Int, row: Int, isRelease: Bool) {
    guard code >= 0, code < 128 else { return nil }
    let button: Button = code & 3 == 1 ? .middle : code & 3 == 2 ? .right : .left
    let action: Action
    switch (code & 64 != 0, code & 32 != 0) {
    case (true, _):
      guard !isRelease, code & 3 < 2 else { return nil }
      action = code & 3 == 0 ? .wheelUp : .wheelDown
    case (false, true):
      // Ignore motion while no button is held.
      guard code & 3 != 3 else { return nil }
      action = .drag
    default: action = isRelease ? .release(button) : .press(button)
    }
    self.init(action, at: Point(x: max(column - 1, 0), y: max(row - 1, 0)))
  }
}
