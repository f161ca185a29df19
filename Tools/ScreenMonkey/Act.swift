import TerminalUI

/// One thing that the monkey does.
enum Act {
  case press([KeyEvent])
  /// Bytes as a terminal might send them, in the pieces in which they arrive.
  case send([[UInt8]])
  case command(String)
  case paste(String)
  case resize(Size)
  case wait(milliseconds: Int)
  /// Draws, so that clicks have something to hit.
  case draw
}
