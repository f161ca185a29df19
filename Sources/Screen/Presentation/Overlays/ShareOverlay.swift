import TerminalUI

/// Shows a command or a link that reproduces the current state. The dialog spans the full width of the screen, so that the user
/// can select the command with the mouse without also selecting border characters.
struct ShareOverlay: Component {
  static let place = "the share dialog"
  static let allKeyHints = KeyHintSpec.reading()

  private static let help =
    "This command opens the same state in another terminal. The command is now on the clipboard, if your terminal allows that. "
    + "It will also be printed on one line when you quit."
  private static let linkHelp: String =
    "This link opens the same state, and is now on the clipboard. "
    + "You can also paste it into any other copy of this page, or give it to the terminal program: fastraft 'LINK'"

  let line: String
  let isLink: Bool
  var isSolution: Bool = false
  var scrolling = Scrolling()

  private var explanation: String {
    if isSolution { return "This token replays your solution, so you can hand it in. It is now on the clipboard, if copying is allowed." }
    return isLink ? Self.linkHelp : Self.help
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    scrolling.handle(press.action) ? [] : press.closing
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let (width, bytes) = (max(rect.width, 1), Array(line.utf8))
    let token = stride(from: 0, to: bytes.count, by: width).map { StyledText(String(decoding: bytes[$0...].prefix(width), as: UTF8.self)) }
    let lines = StyledText(explanation, .explanation).wrapped(toColumns: width) + [StyledText()] + token
    let inside = canvas.box("Share", keyHints, width: rect.width, height: min(lines.count + 2, rect.height - 2))
    let room = Rect(x: rect.x, y: inside.y, width: rect.width, height: inside.height)
    canvas.buffer.fill(room)
    scrolling.line = min(scrolling.line, max(lines.count - room.height, 0))
    for (row, line) in lines.dropFirst(scrolling.line).prefix(room.height).enumerated() { canvas.buffer.write(line, row: row, in: room) }
    if scrolling.line + room.height < lines.count {
      canvas.write(StyledText(" \(canvas.glyphs.arrowDown) more ", .borderFocused, .bold), row: room.maxY - rect.y, column: 2, in: rect)
    }
  }
}
