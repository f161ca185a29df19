import Pictures
import TerminalUI

// The lines between the panes, and the notices for those that do not fit.
extension Canvas {
  /// A narrow border, or one with a legend, has room for only these.
  static let tabCountMin: Int = 3
  static let widthForAllTabs: Int = ScreenLayout.sizeMin.width
  /// The most columns that the tabs take from the line above the results.
  static let tabsWidth: Int = " Tab: Cluster Messages Results ──".count

  /// Draws the next panes that Tab visits on the visible pane's border.
  mutating func drawTabs(_ panes: [Pane], on frame: Rect) {
    guard showsKeyHints else { return }

    let key: String = " \(keys.name(of: .nextPane)):"
    var column: Int = frame.width - 3 - panes.reduce(key.columns) { $0 + $1.title.count + 1 }
    write(StyledText(key, .dim), row: 0, column: column, in: frame)
    hit(frame.row(0).columns(column, count: key.columns), .action(.nextPane))
    column += key.columns
    for pane in panes {
      write(StyledText(" \(pane.title) ", .tab), row: 0, column: column, in: frame)
      hit(frame.row(0).columns(column, count: pane.title.count + 1), .pane(pane))
      column += pane.title.count + 1
    }
  }

  mutating func drawSizeNotice(in rect: Rect) {
    let size: Size = buffer.size
    let quit: String = "\(keys.name(of: .leave)) quits"
    let needed = "\(ScreenLayout.sizeMin.width)x\(ScreenLayout.sizeMin.height)"
    let forms = ["This terminal is \(size.width)x\(size.height). fastraft needs \(needed); \(quit)", "needs \(needed); \(quit)", needed]
    write(StyledText(forms.first { $0.columns <= size.width } ?? "", .warning), row: 0, in: rect)
  }
}
