import TerminalUI

/// How long the clients of one mode have waited, as a bar under the lanes.
package struct RaceBar {
  private let name: String
  private let role: StyleRole
  /// Microseconds or message delays, the same for all bars.
  private let amount: UInt64
  private let text: String

  package init(name: String, role: StyleRole, amount: UInt64, text: String) {
    self.name = name
    self.role = role
    self.amount = amount
    self.text = text
  }

  /// - Parameter scaleMin: The least amount that fills the width. It keeps the scale still while the bars grow.
  static func draw(_ bars: [RaceBar], scaleMin: UInt64, in area: Rect, on canvas: inout PictureCanvas) {
    guard !bars.isEmpty else { return }
    let scale = max(bars.map { $0.amount }.max() ?? 0, scaleMin, 1)
    let start = (bars.map { $0.name.columns }.max() ?? 0) + 2
    let fullLength = UInt64(max(area.width - start - 1, 0))
    var free = area
    for bar in bars {
      let block = free.takeTop(area.height / bars.count)
      bar.draw(length: Int(bar.amount * fullLength / scale), from: start, in: block, on: &canvas)
    }
  }

  private func draw(length: Int, from start: Int, in block: Rect, on canvas: inout PictureCanvas) {
    let line = block.row(block.height / 2)
    canvas.write(StyledText(name, role, .bold), row: 0, column: 1, in: line.columns(0, count: start))
    let fill = Style(role, .reverse)
    canvas.buffer.fill(block.columns(start, count: length), fill)
    let isInside = text.columns + 2 <= length
    canvas.write(StyledText(text, isInside ? fill : Style(role)), row: 0, column: start + 1 + (isInside ? 0 : length), in: line)
  }
}
