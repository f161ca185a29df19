import TerminalUI

extension Request {
  private static let namedKeys: [(name: String, key: KeyEvent)] = [
    ("Enter", .enter), ("Escape", .escape), ("Tab", .tab), ("BackTab", .backTab), ("Backspace", .backspace), ("Delete", .delete),
    ("Insert", .insert), ("ArrowUp", .up), ("ArrowDown", .down), ("ArrowLeft", .left), ("ArrowRight", .right), ("Home", .home),
    ("End", .end), ("PageUp", .pageUp), ("PageDown", .pageDown),
  ]
  private static let mouseActions: [(name: String, action: MouseEvent.Action)] = [
    ("press", .press(.left)), ("release", .release(.left)), ("drag", .drag), ("wheelUp", .wheelUp), ("wheelDown", .wheelDown),
  ]

  /// The key of a `key` request, or nil if the screen has no such key.
  var key: KeyEvent? {
    let name: String = text(0)
    return Self.namedKeys.first { $0.name == name }?.key ?? (name.count == 1 ? typedKeys.first : nil)
  }

  /// The keys of a `type` request, without control characters.
  var typedKeys: [KeyEvent] {
    text(0).filter { $0.unicodeScalars.allSatisfy { $0.value >= 0x20 && !(0x7F...0x9F).contains($0.value) } }.map { .character($0) }
  }

  /// The text of a `paste` request, with line feeds as its line endings.
  var pasted: String { String(text(0).map { $0 == "\r\n" || $0 == "\r" ? "\n" : $0 }) }

  var mouse: MouseEvent? {
    let name: String = text(0)
    let position = Point(x: number(1, in: 0...Self.sizeMax.width), y: number(2, in: 0...Self.sizeMax.height))
    return Self.mouseActions.first { $0.name == name }.map { MouseEvent($0.action, at: position) }
  }

  private static let sizeMax = Size(width: 500, height: 200)

  var size: Size { Size(width: number(0, in: 1...Self.sizeMax.width), height: number(1, in: 1...Self.sizeMax.height)) }
}
