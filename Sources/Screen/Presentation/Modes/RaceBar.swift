import Races
import TerminalUI

/// One lane's bar for one proposal. It ends when the client is answered, and has a mark where the leader commits.
struct RaceBar {
  static let mark: String = "▲"

  let progress: RaceProgress
  let unit: RaceBars.Unit
  let role: StyleRole
  /// Whether every message delay is equally long on the axis.
  let hasEqualBlocks: Bool
  /// The length that fills ``columns``.
  let longest: Int64
  /// The width of the axis. A mark at its very end takes one more column.
  let columns: Int
  let glyphs: GlyphSet

  /// Formats the bar as one numbered block per message delay. It is hatched instead if its client is waiting or had to wait for a timer.
  var text: StyledText {
    let length = unit.length(of: progress)
    if length > longest {
      let brokenEnd = StyledText(glyphs.show(" … "), .text, .bold) + hatching(2)
      if columns > brokenEnd.columns + 1 { return hatching(columns - brokenEnd.columns) + brokenEnd }
    }
    if unit == .delays && progress.delays == nil { return isSolid ? answer(width: columns) : hatching(columns) }
    let width = max(scaled(length), 1)
    let markColumn = unit.leaderLength(of: progress).flatMap { $0 <= longest ? scaled($0) : nil }
    let delays = progress.delays ?? 0
    let hasRoomForBlocks = delays > 0 && width >= 2 * delays
    let isMarkBetweenBlocks = markColumn == nil || progress.delaysAtLeader != nil
    if isSolid && hasEqualBlocks && hasRoomForBlocks && isMarkBetweenBlocks {
      let blocks = numberedBlocks(count: delays, width: width)
      guard let markColumn, progress.delaysAtLeader ?? 0 >= delays else { return blocks }
      return blocks.padded(toColumns: markColumn) + mark
    }
    guard let markColumn else { return answer(width: width) }
    if markColumn >= width { return answer(width: width).padded(toColumns: markColumn) + mark }
    let start = block([], width: max(markColumn - 1, 0), role) + mark
    return start + answer(width: width - start.columns)
  }

  private var isSolid: Bool { progress.isAnswered && progress.wait == nil }
  private var mark: StyledText { StyledText(glyphs.show(Self.mark), .leader, .bold) }

  private func scaled(_ length: Int64) -> Int { Int(min(length, longest) * Int64(columns) / longest) }

  private func hatching(_ width: Int) -> StyledText {
    StyledText(String(repeating: glyphs.barHalf, count: width), progress.wait == nil ? role : .dim)
  }

  private func answer(width: Int) -> StyledText { block(["answered", glyphs.tick], width: width, .committedFast) }

  private func numberedBlocks(count: Int, width: Int) -> StyledText {
    var text = StyledText()
    for number in 1..<count {
      let end = width * number / count
      text += block(["\(number)"], width: end - text.columns - 1, role)
      text += number == progress.delaysAtLeader ? mark : StyledText(" ")
    }
    let labels = ["\(count) answered", "\(count) \(glyphs.tick)", "\(count)"]
    return text + block(labels, width: width - text.columns, .committedFast)
  }

  /// Formats a block with the first label that fits.
  private func block(_ labels: [String], width: Int, _ role: StyleRole) -> StyledText {
    guard isSolid else { return hatching(width) }
    let label = labels.first { $0.columns <= width } ?? ""
    return StyledText(label.padded(toColumns: width, .center), role, [.bold, .reverse])
  }
}
