import ClusterView
import Raft
import TerminalUI

/// The even scale of message delays that both lanes of a race share. If there are too many, it leaves out some from the middle.
struct RaceRuler {
  /// The delays that have a column, in order, with the screen columns at which they begin.
  private var marks: [(delay: Int, x: Int)] = []
  /// The screen columns at which delays are left out.
  private var elisions: [Int] = []
  let start: Int
  let columnWidth: Int

  private static let columnWidthMin: Int = "delay 1 ".count

  /// - Parameter finalCount: While the race plays, the delays that it will take. The columns then keep one width, and the oldest leave.
  init(delayCounts: [Int], finalCount: Int? = nil, over span: Rect) {
    let count = delayCounts.max() ?? 0
    let room = span.width + 1
    var delays = Array(stride(from: 1, through: count, by: 1))
    func gapCount() -> Int { zip(delays, delays.dropFirst()).count { $1 > $0 + 1 } }
    func width() -> Int { (room - gapCount() * WaveLayout.elisionWidth) / max(delays.count, WaveLayout.usualCount) }
    if let finalCount {
      let columnCount = max(min(finalCount, room / Self.columnWidthMin), WaveLayout.usualCount)
      let first = max(count - columnCount, 0) + 1
      delays = Array(stride(from: first, through: max(count, min(finalCount, columnCount)), by: 1))
      columnWidth = max(room / columnCount, FanShape.bareWidth)
    } else {
      // The start and the end of each lane stay.
      while width() < Self.columnWidthMin, let dropped = delays.firstIndex(where: { $0 > 1 && !delayCounts.contains($0) }) {
        delays.remove(at: dropped)
      }
      columnWidth = max(width(), FanShape.bareWidth)
    }
    start = span.x
    var x = span.x
    for delay in delays {
      if let last = marks.last, delay > last.delay + 1 {
        elisions.append(x)
        x += WaveLayout.elisionWidth
      }
      marks.append((delay, x))
      x += columnWidth
    }
  }

  func draw(in line: Rect, on canvas: inout PictureCanvas) {
    for mark in marks {
      let titles = [WaveStyle.title(ofDelay: mark.delay), "\(mark.delay)"].map { StyledText("│", .border) + StyledText($0, .dim) }
      canvas.write(firstOf: titles, in: Rect(x: mark.x - 1, y: line.y, width: columnWidth, height: 1).intersection(line))
    }
  }

  /// Places a request's delays under their marks.
  func slots(of story: WaveStory, _ style: WaveStyle) -> [WaveLayout.Slot] {
    var slots: [WaveLayout.Slot] = []
    for var column in story.past + story.present {
      guard let mark = marks.first(where: { $0.delay == column.delay }) else { continue }
      column.fans = column.fans.map { Self.withoutOthersOutcomes($0, story.request) }
      if column.fans.count * FanShape.bareWidth > columnWidth {
        column.fans = [column.fans.first { $0.first.content.value == story.request?.label } ?? column.fans[0]]
      }
      slots.append(WaveLayout.Slot(shape: ColumnShape(column, notes: story.traffic.notes, style), x: mark.x, width: columnWidth))
    }
    let end = slots.last?.x ?? start
    return slots + elisions.filter { $0 < end }.map { WaveLayout.Slot(shape: nil, x: $0, width: WaveLayout.elisionWidth) }
  }

  /// A bare "commits" or "answers" would be taken for this request's.
  private static func withoutOthersOutcomes(_ original: Fan, _ request: RequestDelays?) -> Fan {
    var fan = original
    fan.removeNotes { $0.kind == .commit && $0.event != request?.commitEvent }
    fan.removeNotes { $0.kind == .answer && $0.event != request?.answerEvent }
    return fan
  }
}
