import RaftSession
import TerminalUI

/// Wraps the lines of an explanation. List items get a hanging indent, and paragraphs don't.
struct ReasonText {
  let glyphs: GlyphSet
  let width: Int

  func wrap(_ line: StyledText) -> [StyledText] {
    if line.isEmpty { return [line] }
    let start = line.spans.first?.text ?? ""
    let isItem = start.hasPrefix("  ") || start.hasPrefix(glyphs.pointer)
    return glyphs.show(Self.markingCommands(in: line)).wrapped(toColumns: width, hangingIndent: isItem ? 6 : 0)
  }

  /// Formats a command as the keys that run it.
  static func command(_ text: String) -> StyledText { StyledText(":" + text, .prompt) }

  /// Replaces the backticks around each command. Those inside a quoted value belong to the user.
  static func markingCommands(in line: StyledText) -> StyledText {
    var (result, isQuoted): (StyledText, Bool) = (StyledText(), false)
    for span in line.spans {
      var rest: Substring.UnicodeScalarView = span.text[...].unicodeScalars
      while let scalar = rest.popFirst() {
        if scalar == "‘" || scalar == "’" { isQuoted = scalar == "‘" }
        if scalar == "`", !isQuoted, let end = rest.firstIndex(of: "`"), case let text = String(rest[..<end]),
          (try? Command.parse(text)) != nil
        {
          result += command(text)
          rest = rest[rest.index(after: end)...]
        } else {
          result.append(String(scalar), span.style)
        }
      }
    }
    return result
  }

  /// Wraps lines, giving each resulting row the click target of its original line.
  func wrap(_ lines: [StyledText], _ targets: [HitArea.Target?]) -> (lines: [StyledText], targets: [HitArea.Target?]) {
    var result: (lines: [StyledText], targets: [HitArea.Target?]) = ([], [])
    for (position, line) in lines.enumerated() {
      let parts = wrap(line)
      result.lines += parts
      result.targets += parts.map { _ in targets.indices.contains(position) ? targets[position] : nil }
    }
    return result
  }
}
