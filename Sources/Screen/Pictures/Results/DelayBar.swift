import ClusterView
import TerminalUI

/// Formats what a client waited for as a bar: a numbered block for each message delay, and marks for timers, the commit and the answer.
struct DelayBar {
  static let commitMark: String = "▲"
  static let timerMark: String = "~"

  /// How wide a message delay is drawn.
  enum Scale {
    case columnsPerDelay(Int)
    case microsecondsPerColumn(UInt64)
  }

  private struct Piece {
    let text: StyledText
    /// Whether the piece may be left out of a bar that is too long.
    let isOptional: Bool
  }

  let result: RequestResult
  let scale: Scale
  let glyphs: GlyphSet

  /// With this many columns for each delay, a timer is spelled out.
  private static let widthForTimerWord: Int = 4

  /// The length of the whole bar.
  var fullWidth: Int { pieces.reduce(0) { $0 + $1.text.columns } }

  /// Leaves out delays from the middle if the bar would be longer than `width`. The numbers at the marks always stay.
  func text(width: Int) -> StyledText {
    let pieces = pieces
    let gap = glyphs.show(StyledText("·", .dim))
    var isKept = pieces.map { _ in true }
    func joined() -> StyledText {
      var text = StyledText()
      for position in pieces.indices {
        if isKept[position] {
          text += pieces[position].text
        } else if position == 0 || isKept[position - 1] {
          text += gap
        }
      }
      return text
    }
    // No bar has room for more than `width` pieces, so a very long one is thinned out at once.
    let optional = pieces.indices.filter { pieces[$0].isOptional }
    for position in optional.dropFirst().dropLast(width) { isKept[position] = false }
    for position in optional.dropFirst().suffix(width) + optional.prefix(1) where joined().columns > width { isKept[position] = false }
    return joined().cut(toColumns: width, glyphs)
  }

  private var pieces: [Piece] {
    var pieces: [Piece] = []
    var number = 0
    let firstTimer = result.steps.firstIndex { $0.isTimer }
    let count = result.delayCount
    if result.committedAfter == 0 && !result.isCommittedByTimer { pieces.append(Piece(text: commit, isOptional: false)) }
    for (position, step) in result.steps.enumerated() {
      guard let purpose = step.purpose else {
        let isFirstInRow = position == 0 || !result.steps[position - 1].isTimer
        let isCommit = result.isCommittedByTimer && number == result.committedAfter && isFirstInRow
        pieces.append(Piece(text: isCommit ? timer + commit : timer, isOptional: position != firstTimer && !isCommit))
        continue
      }
      number += 1
      let isCommit = number == result.committedAfter && !result.isCommittedByTimer
      let isLast = number == count
      let isAfterCommit = result.committedAfter.map { number > $0 } ?? false
      let role = isAfterCommit ? .committedFast : purpose.role(colourNumber: 0)
      var text = StyledText("\(number)".padded(toColumns: max(width(of: step) - 1, "\(number)".columns), .center), role, [.bold, .reverse])
      if isCommit {
        text += commit
      } else if !isLast && result.steps[position + 1].isTimer == false {
        text += " "
      }
      pieces.append(Piece(text: text, isOptional: !isCommit && !isLast))
    }
    return pieces + [Piece(text: ending, isOptional: false)]
  }

  private func width(of step: RequestResult.Step) -> Int {
    switch scale {
    case .columnsPerDelay(let columns): columns
    case .microsecondsPerColumn(let microseconds): Int(clamping: (step.microseconds + microseconds / 2) / microseconds)
    }
  }

  private var commit: StyledText { glyphs.show(StyledText(Self.commitMark, .committedFast, .bold)) }

  private var timer: StyledText {
    guard case .columnsPerDelay(let columns) = scale, columns >= Self.widthForTimerWord else {
      return StyledText(Self.timerMark, .text, .bold)
    }
    return StyledText(Self.timerMark + "timer" + Self.timerMark, .text)
  }

  static func endingMark(of result: RequestResult) -> String {
    if result.isAnswered { return "✓" }
    return result.outcome == .lost ? "×" : "..."
  }

  private var ending: StyledText {
    if result.isAnswered { return StyledText(glyphs.tick, .committedFast, .bold) }
    let style = result.outcome == .lost ? Style(.fault, .bold) : Style(.dim)
    return glyphs.show(StyledText(Self.endingMark(of: result), style))
  }
}
