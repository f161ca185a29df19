import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The messages in flight as a list, in the order of delivery; what a person may do where there are none.
struct FlowList {
  let rows: [FlowRow]
  let cursor: ListCursor
  /// Whether one of these is selected, and not one that has ended its way.
  let isSelected: Bool
  let offers: [KeyOffer]

  func draw(in room: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let hasHints = room.height >= 6 && !rows.isEmpty
    let list = hasHints ? room.rows(0, count: room.height - 1) : room
    if rows.isEmpty { drawNextSteps(in: list, on: &canvas, scene) } else { drawRows(in: list, on: &canvas, scene) }
    if hasHints { drawHints(in: room.row(room.height - 1), on: &canvas, scene) }
  }

  /// What a person may do while nothing is on its way.
  private func drawNextSteps(in room: Rect, on canvas: inout Canvas, _ scene: Scene) {
    if scene.run.isAtLiveHead { return canvas.write(StyledText("Nothing is in flight.", .dim), row: 0, in: room) }
    canvas.write(StyledText("nothing is in flight; \(scene.keys.name(of: .tick)) lets all nodes tick", .dim), row: 0, in: room)
    let steps = NextStep.steps(scene, scene.view)
    let first = room.height > steps.count + 1 ? 2 : 1
    for (row, step) in steps.enumerated() {
      guard first + row < room.height else { break }
      let area = room.row(first + row)
      let key = StyledText(scene.keys.name(of: step.action).padded(toColumns: 3), .text, .bold)
      canvas.write(key + StyledText(step.text, .explanation), row: 0, in: area)
      canvas.hit(area, .action(step.action))
    }
  }

  private func drawRows(in room: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let deliver = scene.run.isAtLiveHead ? "" : "   \(scene.keys.name(of: .deliver)) delivers them all"
    for (line, position) in cursor.window(count: rows.count, height: room.height).enumerated() {
      let area = room.row(line)
      canvas.write(Self.text(of: rows[position], width: room.width, canvas.glyphs, deliver: deliver), row: line, in: room)
      if position == cursor.selected && isSelected && scene.isFocused { canvas.buffer.select(area) }
      canvas.hit(area, .choice(position))
    }
  }

  private func drawHints(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    if scene.isFocused {
      canvas.writeHints(offers, keyStyle: Style(.text, .bold), row: 0, in: rect)
      return
    }
    let hint =
      StyledText(scene.keys.name(of: .nextPane), .text, .bold)
      + StyledText(" points at one: deliver, drop, duplicate, hold, reorder, delay", .dim)
    canvas.write(hint, row: 0, in: rect)
    canvas.hit(rect.columns(0, count: hint.columns), .pane(.flow))
  }

  private static func text(of row: FlowRow, width: Int, _ glyphs: GlyphSet, deliver: String) -> StyledText {
    switch row {
    case .heartbeats(let items):
      return StyledText("\("".padded(toColumns: 4))\(items.count) heartbeats and answers\(deliver)", .dim)
    case .write(let write):
      let text = "      \(nodeName(write.node)) writes  \(write.text)"
      return StyledText(text.cut(toColumns: width, ellipsis: glyphs.ellipsis), .text)
    case .message(let item): return text(of: item, width: width, glyphs)
    }
  }

  /// What a message says in so many columns. An index never loses its term: `3 of term 1` becomes `3₁`, as in the logs, before anything is cut.
  static func cut(_ text: String, toColumns width: Int, _ glyphs: GlyphSet) -> String {
    if text.columns <= width { return text }
    let parts = text.split(separator: " of term ")
    let short = parts.dropFirst().reduce(String(parts.first ?? "")) { before, part in
      let digits = part.prefix(while: \.isNumber)
      return before + (UInt64(digits).map(glyphs.low) ?? " of term ") + part.dropFirst(digits.count)
    }
    return short.cut(toColumns: width, ellipsis: glyphs.ellipsis)
  }

  private static func text(of item: FlowItem, width: Int, _ glyphs: GlyphSet) -> StyledText {
    let role: StyleRole =
      switch item.status {
      case .held: .messageHeld
      case .inFlight: .message
      default: .messageLost
      }
    let number = "\(item.number)".padded(toColumns: 4, .right)
    let link = "\(nodeName(item.from)) \(glyphs.arrowRight) \(nodeName(item.to))"
    // The paper's names are the longer ones.
    let kindColumns = width < 60 ? 13 : MessageNames.current == .etcd ? 16 : 20
    let kind = glyphs.show("\(item.kind)").padded(toColumns: kindColumns)
    let trailing = item.statusText ?? item.delayText
    let head = "\(number)  \(link)  \(kind) "
    let room = width - head.columns - trailing.columns - 2
    var line = StyledText(head, role)
    if room >= 8 {
      line.append(cut(item.text, toColumns: room, glyphs).padded(toColumns: room) + "  ", role)
      line.append(trailing, item.statusText == nil ? .dim : role)
    } else {
      line.append(item.text, role)
    }
    return line
  }
}
