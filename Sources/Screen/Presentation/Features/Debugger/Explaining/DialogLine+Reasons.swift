import Runs
import TerminalUI

extension StyledText {
  /// A command, as the keys that run it.
  init(command: String) { self.init(":" + command, .prompt) }
}

extension DialogLine {
  /// A paragraph of an explanation, which may mention commands.
  static func reason(_ text: StyledText) -> DialogLine { paragraph(markingCommands(in: text)) }

  /// An item of a list in an explanation.
  static func item(_ text: StyledText, target: HitArea.Target? = nil) -> DialogLine {
    DialogLine(cells: [markingCommands(in: text)], target: target, hangingIndent: 6)
  }

  /// Replaces the backticks around each command. Those inside a quoted value belong to the user.
  static func markingCommands(in line: StyledText) -> StyledText {
    var result = StyledText()
    var isQuoted = false
    for span in line.spans {
      var rest: Substring.UnicodeScalarView = span.text[...].unicodeScalars
      while let scalar = rest.popFirst() {
        if scalar == "‘" || scalar == "’" { isQuoted = scalar == "‘" }
        if scalar == "`", !isQuoted, let end = rest.firstIndex(of: "`"), case let text = String(rest[..<end]),
          (try? Command.parse(text)) != nil
        {
          result += StyledText(command: text)
          rest = rest[rest.index(after: end)...]
        } else {
          result.append(String(scalar), span.style)
        }
      }
    }
    return result
  }
}
