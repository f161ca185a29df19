import TerminalUI

/// How long one lane's client has waited, as a bar under the ruler.
package struct RaceBar {
  private let name: String
  private let role: StyleRole
  private let delayCount: Int
  /// Nil if the bar is as long as its delays.
  private let microseconds: UInt64?
  private let text: String

  package init(name: String, role: StyleRole, delayCount: Int, microseconds: UInt64?, text: String) {
    self.name = name
    self.role = role
    self.delayCount = delayCount
    self.microseconds = microseconds
    self.text = text
  }

  /// Bars of time are scaled so that the longest ends with the last delay.
  static func draw(
    _ bars: [RaceBar], along ruler: RaceRuler, finish: (delayCount: Int, microseconds: UInt64)?, in area: Rect,
    on canvas: inout PictureCanvas
  ) {
    guard !bars.isEmpty else { return }
    let longestTime = max(bars.compactMap { $0.microseconds }.max() ?? 0, finish?.microseconds ?? 0, 1)
    let fullLength = ruler.length(ofDelays: max(bars.map { $0.delayCount }.max() ?? 0, finish?.delayCount ?? 0, 1))
    var free = area
    for bar in bars {
      let block = free.takeTop(area.height / bars.count)
      let length = bar.microseconds.map { Int($0 * UInt64(fullLength) / longestTime) } ?? ruler.length(ofDelays: bar.delayCount)
      bar.draw(length: length, from: ruler.start - area.x, in: block, on: &canvas)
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
