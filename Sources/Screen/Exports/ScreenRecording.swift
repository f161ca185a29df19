import TerminalUI

/// Turns frames into a recording for asciinema. Only rows that changed are written.
package struct ScreenRecording: Sendable {
  private var frames: Asciicast
  private let theme: Theme
  private let depth: ColorDepth
  private var last: CellBuffer?

  package init(size: Size, theme: Theme, depth: ColorDepth = .trueColor, title: String) {
    let line = PlainText.sanitized(title).split { $0 == "\n" || $0 == "\t" }.joined(separator: " ")
    frames = Asciicast(width: size.width, height: size.height, title: line)
    self.theme = theme
    self.depth = depth
  }

  /// The frames so far. It ends by showing the cursor again, because a player may run in the viewer's own terminal.
  package var cast: Asciicast {
    var cast = frames
    cast.add(Asciicast.Event(atMilliseconds: 0, .output("\u{1B}[\(cast.height);\(cast.width)H\u{1B}[?25h")))
    return cast
  }

  /// Adds a frame, optionally with a marker that players can jump to.
  package mutating func add(_ frame: CellBuffer, atMilliseconds time: Int, marker: String? = nil) {
    let changes: String = text(of: frame)
    if !changes.isEmpty { frames.add(Asciicast.Event(atMilliseconds: time, .output(changes))) }
    if let marker { frames.add(Asciicast.Event(atMilliseconds: time, .marker(marker))) }
    last = frame
  }

  private func text(of frame: CellBuffer) -> String {
    // The first frame hides the cursor and clears the screen.
    var text: String = last == nil ? "\u{1B}[?25l\u{1B}[2J" : ""
    for y in 0..<frame.size.height where last.map({ $0.row(y) != frame.row(y) }) ?? true {
      text += "\u{1B}[\(y + 1);1H"
      var current: ResolvedStyle?
      for cell in frame.row(y) where !cell.isContinuation {
        let style: ResolvedStyle = theme.resolve(cell.style, at: depth)
        if style != current { text += Self.codes(of: style) }
        current = style
        text.append(cell.character)
      }
      text += "\u{1B}[0m"
    }
    return text
  }

  /// The escape sequence that selects a style (ECMA-48, SGR).
  private static func codes(of style: ResolvedStyle) -> String {
    var codes: [String] = ["0"]
    if style.attributes.contains(.bold) { codes.append("1") }
    if style.attributes.contains(.dim) { codes.append("2") }
    if style.attributes.contains(.underline) { codes.append("4") }
    if style.attributes.contains(.reverse) { codes.append("7") }
    codes += Self.codes(of: style.foreground, base: 30) + Self.codes(of: style.background, base: 40)
    return "\u{1B}[" + codes.joined(separator: ";") + "m"
  }

  private static func codes(of color: ResolvedColor, base: UInt8) -> [String] {
    switch color {
    case .terminalDefault: []
    case .ansi(let color): [color.rawValue < 8 ? "\(base + color.rawValue)" : "\(base + 52 + color.rawValue)"]
    case .indexed(let number): ["\(base + 8)", "5", "\(number)"]
    case .rgb(let color): ["\(base + 8)", "2", "\(color.red)", "\(color.green)", "\(color.blue)"]
    }
  }
}
