import Runs

extension LessonStop {
  /// The page as plain text, without its title, its answer or its solution.
  package func printedLines(using names: MessageNames) -> [String] {
    var lines = commands.map { "> " + names.translating(command: $0) } + paragraphs.map { $0.plainText }
    if let task = exercise?.task { lines += task.summary(using: names) + task.hints.map { "Hint: \($0)" } }
    if let question {
      lines.append("? \(question.text)")
      for (letter, option) in zip("abcdefghi", question.options) { lines.append("  \(String(letter))  \(option.text)") }
    }
    return lines
  }
}
