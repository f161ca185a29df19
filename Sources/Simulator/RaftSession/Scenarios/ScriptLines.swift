import RaftSimulation
import TextFormats

/// The lines of a scenario file that make no events, but direct how it is shown.
struct ScriptLines: Hashable, Sendable {
  private enum Content: Hashable, Sendable {
    case caption(ScenarioScript.Caption)
    case show(Exhibit)
    case savedPosition
    case autosavedCursor(Int)
  }

  private struct Line: Hashable, Sendable {
    let number: Int
    var content: Content
  }

  /// Marks the cursor in a saved run. It is a comment, so that earlier releases can read the file.
  static let savedPositionComment: String = "The run was saved here."

  private var lines: [Line] = []
  /// The number of the last line of the last caption.
  private var captionEnd: Int?

  mutating func add(comment: String, line number: Int) {
    if let cursor = AutosaveFormat.cursor(in: comment) { return lines.append(Line(number: number, content: .autosavedCursor(cursor))) }
    if comment == Self.savedPositionComment { return lines.append(Line(number: number, content: .savedPosition)) }
    // A row of dashes only separates parts of the file.
    guard comment.contains(where: { $0.isLetter || $0.isNumber }) else { return }
    let text = SourceText.trimmed(comment.unicodeScalars.map { $0 == "\t" ? " " : $0 })
    defer { captionEnd = number }
    guard captionEnd == number - 1, case .caption(var caption)? = lines.last?.content else {
      return lines.append(Line(number: number, content: .caption(ScenarioScript.Caption(heading: text))))
    }
    // Take the caption out of the list first, so that appending to it does not copy it.
    lines[lines.count - 1].content = .savedPosition
    caption.text += caption.text.isEmpty ? text : " " + text
    lines[lines.count - 1].content = .caption(caption)
  }

  /// Returns false if the line is not a `show` line.
  mutating func add(show line: String, number: Int) throws(CommandSyntaxError) -> Bool {
    var reader = TokenReader(try Token.commandWords(of: line))
    guard reader.take("show") else { return false }
    guard let exhibit = try Exhibit.read(from: &reader) else { throw reader.unexpected("results, race or forecast") }
    lines.append(Line(number: number, content: .show(exhibit)))
    return true
  }

  func check(in settings: ClusterSettings, file: String) throws(ScenarioError) {
    for line in lines {
      guard case .show(let exhibit) = line.content else { continue }
      do throws(CommandSyntaxError) { try exhibit.check(in: settings) } catch {
        throw ScenarioError(file: file, line: line.number, problem: error)
      }
    }
  }

  /// Places each line before the first step that is below it in the file.
  ///
  /// - Parameter eventCounts: The number of events after each step.
  func script(of steps: [Scenario.Step], eventCounts: [Int], file: String) -> ScenarioScript {
    var script = ScenarioScript(title: ScenarioScript.Caption(heading: file), eventCount: eventCounts.last ?? 0)
    var next = 0
    for (position, line) in lines.enumerated() {
      while next < steps.count && steps[next].line < line.number { next += 1 }
      let event = next == 0 ? 0 : eventCounts[next - 1]
      switch line.content {
      case .caption(let caption) where position == 0 && next == 0: script.title = caption
      case .caption(let caption):
        let precedesExpectation = next < steps.count && steps[next].command.expectation != nil
        script.cues.append(ScenarioScript.Cue(kind: precedesExpectation ? .observation(caption) : .caption(caption), event: event))
      case .show(let exhibit): script.cues.append(ScenarioScript.Cue(kind: .show(exhibit), event: event))
      case .savedPosition: script.savedEvent = event
      case .autosavedCursor(let cursor): if next == steps.count { script.savedEvent = cursor }
      }
    }
    if script.savedEvent == nil && script.title.heading == AutosaveFormat.title { script.savedEvent = script.eventCount }
    return script
  }
}
