import Simulation
import TextFormats

/// The lines of a scenario file that make no events, but direct how it is shown.
struct ScriptLines: Hashable, Sendable {
  private enum Content: Hashable, Sendable {
    case caption(ScenarioScript.Caption)
    case show(Exhibit)
    case ruleOn(ScenarioScript.Caption)
    case own(CaptionLine)
    case savedPosition
    case autosavedCursor(Int)
  }

  private struct Line: Hashable, Sendable {
    let number: Int
    /// The number of commands that run before it.
    let step: Int
    var content: Content
  }

  /// Marks the cursor in a saved run. It is a comment, so that earlier releases can read the file.
  static let savedPositionComment: String = "The run was saved here."
  static let ruleOnWord: String = "rule-on"
  /// The words that can follow `show`.
  static let showWords: [String] = Exhibit.allCases.map { $0.rawValue } + [ruleOnWord]

  /// The text of the whole file.
  var source: String = ""
  private var lines: [Line] = []
  /// Whether these are the lines of a repetition with the rule on.
  private var hasRuleOn: Bool = false
  private var warnings: [FileWarning] = []
  /// The number of the last line of the last caption.
  private var captionEnd: Int?
  /// Whether an empty line or an underline has ended the caption's last paragraph.
  private var isParagraphOver: Bool = false

  var hasSavedPosition: Bool { lines.contains { $0.content == .savedPosition } }

  /// - Parameter step: The number of commands before the line.
  mutating func add(_ comment: CommentLine, line number: Int, step: Int) {
    if let cursor = AutosaveFormat.cursor(in: comment.text) {
      return lines.append(Line(number: number, step: step, content: .autosavedCursor(cursor)))
    }
    if comment.text == Self.savedPositionComment { return lines.append(Line(number: number, step: step, content: .savedPosition)) }
    let continuesCaption = captionEnd == number - 1
    let isTitle = lines.isEmpty && step == 0
    guard comment.hasWords && (isTitle || !comment.isCommand) else {
      if comment.hasWords { warn(about: comment, line: number) }
      if continuesCaption { captionEnd = number }
      isParagraphOver = isParagraphOver || !comment.hasWords
      return
    }
    let startsParagraph = isParagraphOver || comment.isListItem
    captionEnd = number
    isParagraphOver = false
    guard continuesCaption, case .caption(var caption)? = lines.last?.content else {
      return lines.append(Line(number: number, step: step, content: .caption(ScenarioScript.Caption(heading: comment.text))))
    }
    // Take the caption out of the list first, so that appending to it does not copy it.
    lines[lines.count - 1].content = .savedPosition
    if startsParagraph || caption.paragraphs.isEmpty {
      caption.paragraphs.append(comment.text)
    } else {
      caption.paragraphs[caption.paragraphs.count - 1] += " " + comment.text
    }
    lines[lines.count - 1].content = .caption(caption)
  }

  mutating func add(_ caption: CaptionLine, line number: Int, step: Int) throws(CommandSyntaxError) {
    if caption.text.isEmpty { throw CommandSyntaxError("the \(caption.part.rawValue) is empty", expected: "its text on the same line") }
    if let problem = caption.lengthProblem { throw problem }
    lines.append(Line(number: number, step: step, content: .own(caption)))
  }

  /// The captions and notes of the steps that have been run. Several lines about one event are joined.
  ///
  /// - Parameter eventCounts: The number of events after each of those steps.
  func captions(eventCounts: [Int]) -> [Bookmark: EventCaption] {
    var captions: [Bookmark: EventCaption] = [:]
    for line in lines where line.step <= eventCounts.count {
      guard case .own(let own) = line.content else { continue }
      let place = Bookmark(branch: 0, event: line.step == 0 ? 0 : eventCounts[line.step - 1])
      let earlier = captions[place]?[own.part] ?? ""
      captions[place, default: EventCaption()][own.part] = earlier.isEmpty ? own.text : earlier + " " + own.text
    }
    return captions
  }

  private mutating func warn(about command: CommentLine, line: Int) {
    let message = "the talk leaves out \(SourceText.excerpt(command.text)), which reads as a command; to keep it, begin with a capital"
    warnings.append(FileWarning(line: line, message: message))
  }

  /// Gives the later rounds of a `repeat` block the lines of its first, as far as the limit on a file's commands allows.
  mutating func repeatLines(after start: Int, roundCount: Int, stepsPerRound: Int) {
    let body = Array(lines.suffix(lines.reversed().prefix { $0.number > start }.count))
    guard stepsPerRound > 0, !body.isEmpty else { return }
    for round in 1..<roundCount where lines.count < InputLimits.commands {
      lines += body.map { Line(number: $0.number, step: $0.step + round * stepsPerRound, content: $0.content) }
    }
  }

  /// Returns false if the line is not a `show` line.
  mutating func add(show line: String, number: Int, step: Int) throws(CommandSyntaxError) -> Bool {
    var reader = TokenReader(try Token.commandWords(of: line))
    guard reader.take("show") else { return false }
    if reader.take(Self.ruleOnWord) {
      try reader.end()
      try addRuleOn(line: number, step: step)
      return true
    }
    guard let exhibit = try Exhibit.read(from: &reader) else { throw reader.unexpected("results, race, forecast or rule-on") }
    lines.append(Line(number: number, step: step, content: .show(exhibit)))
    return true
  }

  /// Takes the caption above the line out of the talk, and keeps it for the repetition.
  private mutating func addRuleOn(line number: Int, step: Int) throws(CommandSyntaxError) {
    guard ruleOn == nil else { throw CommandSyntaxError("a second show rule-on", expected: "only one") }
    guard captionEnd == number - 1, step > 0, case .caption(let caption)? = lines.last?.content else {
      throw CommandSyntaxError("nothing to show with the rule on", expected: "commands, and then a caption just above this line")
    }
    lines[lines.count - 1] = Line(number: number, step: step, content: .ruleOn(caption))
  }

  private var ruleOn: (line: Line, caption: ScenarioScript.Caption)? {
    for line in lines {
      if case .ruleOn(let caption) = line.content { return (line, caption) }
    }
    return nil
  }

  /// The commands above `show rule-on`, in a cluster with every rule on. The expectations are left out, because they describe the loss.
  private func repetition(of scenario: Scenario) -> Scenario? {
    guard let ruleOn else { return nil }
    func actions(before step: Int) -> [Scenario.Step] { scenario.steps.prefix(step).filter { $0.command.expectation == nil } }
    var repetition = Scenario(title: scenario.title, settings: scenario.settings, steps: actions(before: ruleOn.line.step))
    repetition.settings.mutants = []
    let title = ScenarioScript.Caption(heading: scenario.title, paragraphs: ["The same actions again, now with the rule on."])
    let hasTitle = lines.first?.step == 0
    let openingStepCount = actions(before: lines.dropFirst(hasTitle ? 1 : 0).first?.step ?? 0).count
    repetition.scriptLines.hasRuleOn = true
    repetition.scriptLines.lines = [
      Line(number: 0, step: 0, content: .caption(title)),
      Line(number: ruleOn.line.number, step: openingStepCount, content: .caption(ruleOn.caption)),
    ]
    return repetition
  }

  func check(in settings: ClusterSettings, file: String) throws(ScenarioError) {
    if let ruleOn, settings.mutants.isEmpty {
      let problem = CommandSyntaxError("no rule is switched off", expected: "break=RULE in the cluster line")
      throw ScenarioError(file: file, line: ruleOn.line.number, problem: problem)
    }
    for line in lines {
      guard case .show(let exhibit) = line.content else { continue }
      do throws(CommandSyntaxError) { try exhibit.check(in: settings) } catch {
        throw ScenarioError(file: file, line: line.number, problem: error)
      }
    }
  }

  /// - Parameter eventCounts: The number of events after each step.
  func script(of scenario: Scenario, eventCounts: [Int], file: String) -> ScenarioScript {
    let steps = scenario.steps
    var script = ScenarioScript(title: ScenarioScript.Caption(heading: file), eventCount: eventCounts.last ?? 0)
    script.source = source
    script.rulePart = hasRuleOn ? .on : repetition(of: scenario).map { .off(repetition: $0) }
    script.steps = zip(steps, eventCounts).map { ScenarioScript.Step(command: $0.command, lastEvent: $1) }
    for (position, line) in lines.enumerated() {
      let next = min(line.step, steps.count)
      let event = next == 0 ? 0 : eventCounts[next - 1]
      switch line.content {
      case .caption(let caption) where position == 0 && next == 0: script.title = caption
      case .caption(let caption):
        let precedesExpectation = next < steps.count && steps[next].command.expectation != nil
        script.cues.append(
          ScenarioScript.Cue(kind: precedesExpectation ? .observation(caption) : .caption(caption), event: event, step: next))
      case .show(let exhibit): script.cues.append(ScenarioScript.Cue(kind: .show(exhibit), event: event, step: next))
      case .ruleOn(let caption): script.cues.append(ScenarioScript.Cue(kind: .ruleOn(caption), event: event, step: next))
      case .own(let own): if own.part == .caption { script.hasCaptionLines = true }
      case .savedPosition: script.savedEvent = event
      case .autosavedCursor(let cursor): if next == steps.count { script.savedEvent = cursor }
      }
    }
    // Beside caption lines, a comment is only a comment.
    if !script.hasCaptionLines { script.warnings = warnings }
    if script.savedEvent == nil && script.title.heading == AutosaveFormat.title { script.savedEvent = script.eventCount }
    return script
  }
}
