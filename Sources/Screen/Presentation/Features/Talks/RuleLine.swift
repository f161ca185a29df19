import Runs
import TerminalUI

/// The line under a caption that says whether the talk's rule is on, and where the next key leads.
struct RuleLine {
  private let isOn: Bool
  private let isLastSlide: Bool

  /// Returns nil unless the talk is about a rule.
  init?(_ talk: TalkMode) {
    guard let part = talk.rulePart else { return nil }
    isOn = part == .on
    isLastSlide = talk.reader.isLastPage && talk.reader.lecture == nil
  }

  var state: String { isOn ? "Rule on" : "Rule off" }

  /// What follows these slides. Nil before the last one.
  var sequel: String? {
    guard isLastSlide else { return nil }
    return isOn ? "Choose another rule" : "Repeat with the rule on"
  }

  func draw(in row: Rect, on canvas: inout Canvas) {
    var text = StyledText(" \(state) ", isOn ? .success : .fault, [.bold, .reverse])
    if canvas.showsKeyHints, let key = canvas.keys.keys(of: .choose).first {
      text.append("  " + KeyName.text(key), .key, .bold)
      text.append(" " + (sequel ?? "Next slide"), sequel == nil ? .dim : .text)
      canvas.hit(row.columns(0, count: text.columns), .key(key))
    }
    canvas.write(text, row: 0, in: row)
  }
}
