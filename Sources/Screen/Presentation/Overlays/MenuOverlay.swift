import Pictures
import TerminalUI

/// A menu of actions, beside the node or message that it belongs to. A row shows the key that does the same, if there is one.
struct MenuOverlay: ListComponent {
  struct Choice: Sendable {
    let label: String
    let action: ScreenAction

    init(_ label: String, _ action: ScreenAction) {
      self.label = label
      self.action = action
    }
  }

  static let place: String = "a menu"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "choose")] + KeyHintSpec.close("close")
  /// Wide enough for the key hints on the frame.
  private static let labelWidthMin: Int = 27
  private static let frameSize = Size(width: 4, height: 2)

  let title: String
  let choices: [Choice]
  /// What the menu should not cover.
  var subject: HitArea.Target?
  var cursor = ListCursor()

  var backdrop: Backdrop { .visible }

  func count(_ context: RenderContext) -> Int { choices.count }

  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [choices[row].action] }

  /// One click chooses a row, as in any menu.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let row) = target, choices.indices.contains(row) else { return [] }
    return [.close] + take(row, context)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let anchor = canvas.hits.last { $0.target == subject && $0.owner == .pane(.cluster) }?.rect
    let rows = choices.map { choice in
      let key: String = if case .main(let action) = choice.action { context.keys.name(of: action) } else { "" }
      return HostedDialog.Row(label: choice.label, note: key)
    }
    if canvas.isHosted {
      var menu = HostedDialog(kind: .menu, title: title, rows: rows, selected: cursor.selected)
      menu.subject = subject?.hostedName ?? ""
      menu.anchor = anchor ?? .empty
      return canvas.show(menu)
    }
    let labelWidth = choices.reduce(Self.labelWidthMin) { max($0, $1.label.columns + 1) }
    let lines = rows.map { canvas.glyphs.show(StyledText($0.label.padded(toColumns: labelWidth)) + StyledText($0.note, .dim)) }
    let width = lines.reduce(0) { max($0, $1.columns) }
    let size = Size(width: width + Self.frameSize.width, height: lines.count + Self.frameSize.height)
    canvas.dock = Self.place(size, beside: anchor, in: rect.rows(0, count: rect.height - 1))
    canvas.choice(title, lines, cursor, keyHints)
  }

  /// Places the menu below its anchor, or else above it, or else beside it.
  private static func place(_ size: Size, beside anchor: Rect?, in room: Rect) -> Rect {
    var menu = room.centered(size)
    guard let anchor else { return menu }
    menu.x = anchor.x
    if anchor.maxY + menu.height <= room.maxY {
      menu.y = anchor.maxY
    } else if anchor.y >= menu.height {
      menu.y = anchor.y - menu.height
    } else {
      menu.x = anchor.maxX
    }
    menu.x = min(menu.x, room.maxX - menu.width)
    return menu
  }
}
