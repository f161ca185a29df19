import TerminalUI

/// A single random UI action.
enum MonkeyAction {
  case press([KeyEvent])
  /// Raw terminal input, split into the chunks in which it arrives.
  case send([[UInt8]])
  case command(String)
  case paste(String)
  case resize(Size)
  case wait(milliseconds: Int)
  /// Renders a frame, which lays out the elements that later mouse clicks can hit.
  case draw
}
