import Runs
import TextFormats

extension Lesson {
  /// The text of a lesson file without its `solution` blocks.
  package static func removingSolutions(from text: String, file: String) throws(ScenarioError) -> String {
    var parser = LessonParser(rules: .ofUnmarkedFiles)
    var kept: [String] = []
    for line in SourceText.lines(of: text) {
      let wasInSolution = parser.openSolutionLine != nil
      do throws(CommandSyntaxError) { try parser.read(line) } catch {
        throw ScenarioError(file: file, line: parser.lineNumber, problem: error)
      }
      if !wasInSolution && parser.openSolutionLine == nil { kept.append(line) }
    }
    return kept.joined(separator: "\n")
  }
}
