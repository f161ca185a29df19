import Raft
import Simulation
import TextFormats

/// The lines of a scenario file that make no events, but direct how it is shown.
struct ScriptLines: Hashable, Sendable {
  private enum Content: Hashable, Sendable {
    case caption(ScenarioScript.Caption)
    case show(Exhibit)
    case ruleOn(ScenarioScript.Caption)
    case own(CaptionLine)
    case marked(MarkedLine)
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
  var hasRuleOn: Bool = false
  private var blocks: [ScenarioScript.Block] = []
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
    if let problem = caption.problem { throw problem }
    lines.append(Line(number: number, step: step, content: .own(caption)))
  }

  mutating func add(_ marked: MarkedLine, line number: Int, step: Int) {
    lines.append(Line(number: number, step: step, content: .marked(marked)))
  }

  private mutating func warn(about command: CommentLine, line: Int) {
    let message = "the talk leaves out \(SourceText.excerpt(command.text)), which reads as a command; to keep it, begin with a capital"
    warnings.append(FileWarning(line: line, message: message))
  }

  /// Gives the later rounds of a `repeat` block the lines of its first, as far as the limit on a file's commands allows.
  mutating func add(_ block: ScenarioScript.Block, isOutermost: Bool) {
    if isOutermost { blocks.append(block) }
    let body = Array(lines.suffix(lines.reversed().prefix { $0.number > block.lines.lowerBound }.count))
    guard block.stepsPerRound > 0, !body.isEmpty else { return }
    for round in 1..<block.roundCount where lines.count < InputLimits.commands {
      lines += body.map { Line(number: $0.number, step: $0.step + round * block.stepsPerRound, content: $0.content) }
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
    var settings = scenario.settings
    settings.mutants = []
    let title = ScenarioScript.Caption(heading: scenario.title, paragraphs: ["The same actions again, now with the rule on."])
    let hasTitle = lines.first?.step == 0
    let commands = actions(before: ruleOn.line.step).map { $0.text }
    let openingCount = min(actions(before: lines.dropFirst(hasTitle ? 1 : 0).first?.step ?? 0).count, commands.count)
    var text = title.lines + [settings.header] + commands[..<openingCount]
    text += ruleOn.caption.lines + commands[openingCount...]
    var repetition = try? Scenario.parse(text.joined(separator: "\n") + "\n", file: scenario.title, rules: .current)
    repetition?.scriptLines.hasRuleOn = true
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

  /// - Parameter eventCounts: The number of events after each step, as far as the steps have passed.
  func script(of scenario: Scenario, eventCounts: [Int], file: String) -> ScenarioScript {
    let steps = scenario.steps
    var script = ScenarioScript(source: source, file: file, settings: scenario.settings, eventCount: eventCounts.last ?? 0)
    script.rulePart = hasRuleOn ? .on : repetition(of: scenario).map { .off(repetition: $0) }
    script.steps = zip(steps, eventCounts).map { ScenarioScript.Step(command: $0.command, line: $0.line, lastEvent: $1) }
    script.blocks = blocks
    script.failedLine = steps.dropFirst(eventCounts.count).first?.line
    for (position, line) in lines.enumerated() {
      if case .own(let own) = line.content, own.part == .caption { script.hasCaptionLines = true }
      let next = min(line.step, steps.count)
      guard next <= eventCounts.count else { continue }
      let event = next == 0 ? 0 : eventCounts[next - 1]
      func add(_ kind: ScenarioScript.Cue.Kind) { script.cues.append(ScenarioScript.Cue(kind: kind, event: event, line: line.number)) }
      switch line.content {
      case .caption(let caption) where position == 0 && next == 0:
        script.title = caption
        script.titleLine = line.number
      case .caption(let caption):
        let precedesExpectation = next < steps.count && steps[next].command.expectation != nil
        add(precedesExpectation ? .observation(caption) : .caption(caption))
      case .show(let exhibit): add(.show(exhibit))
      case .ruleOn(let caption): add(.ruleOn(caption))
      case .own(let own): script.captions.append(ScenarioScript.Placed(content: own, event: event, line: line.number))
      case .marked(let marked): script.markedLines.append(ScenarioScript.Placed(content: marked, event: event, line: line.number))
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

extension ScenarioScript.Caption {
  fileprivate var lines: [String] { ["# " + heading] + paragraphs.flatMap { ["#", "# " + $0] }.dropFirst() }
}
