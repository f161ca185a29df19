import ClusterView
import TerminalUI

/// Draws requests as pairs of rows, one for each track, with notes under them.
package struct ResultPairs {
  private(set) var pairs: [(results: [RequestResult], notes: [StyledText])] = []
  /// The room for the results, without their notes.
  private var room: Size
  private let linesPerPair: Int
  let isTimeScale: Bool
  private let glyphs: GlyphSet

  package init(size: Size, isTimeScale: Bool, glyphs: GlyphSet) {
    room = size
    linesPerPair = 2 * size.height / max(ResultsDrawing.capacity(of: size), 1)
    self.isTimeScale = isTimeScale
    self.glyphs = glyphs
  }

  package var count: Int { pairs.count }
  package var legend: [StyledText] { drawing.legend }

  /// Puts a pair above the others, and returns whether it fits. The first always does.
  @discardableResult
  package mutating func prepend(_ results: [RequestResult], notes: [StyledText]) -> Bool {
    let width = max(room.width, 1)
    let lines = notes.flatMap { $0.isEmpty ? [$0] : glyphs.show($0).wrapped(toColumns: width, hangingIndent: 4) }
    if !pairs.isEmpty && (pairs.count + 1) * linesPerPair + lines.count > room.height { return false }
    pairs.insert((results, lines), at: 0)
    room.height -= lines.count
    return true
  }

  private var drawing: ResultsDrawing { ResultsDrawing(pairs.flatMap { $0.results }, size: room, isTimeScale: isTimeScale, glyphs: glyphs) }

  package var lines: [StyledText] {
    var remaining = drawing.rows[...]
    var lines: [StyledText] = []
    for pair in pairs {
      lines += remaining.prefix(pair.results.count).joined() + pair.notes
      remaining = remaining.dropFirst(pair.results.count)
    }
    return lines
  }
}
