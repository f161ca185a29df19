import Simulation
import TextFormats

// Changes to a script's text that leave its events as they are. A position counts the lines before it.
extension ScenarioScript {
  /// A script for the current branch that has only its settings.
  init(startingWith run: Run, title: String) throws(CommandFailure) {
    self.init(source: "", file: title, settings: run.settings, eventCount: 0)
    end = Bookmark(branch: run.branch, event: run.eventCount)
    try take(Self.comment(title) + SourceText.lines(of: run.settings.header), eventCounts: [])
  }

  static func comment(_ text: String) -> [String] { text.isEmpty ? [] : ["# " + Scenario.oneLine(text)] }

  static func isRemark(_ line: String) -> Bool { CommentLine(line) != nil || SourceText.trimmed(line).isEmpty }

  var eventCounts: [Int] { steps.map { $0.lastEvent } }

  /// Reads the lines as the program will when it opens the saved file.
  func parse(_ new: [String]) throws(ScenarioError) -> Scenario {
    var scenario = try Scenario.parse(text(of: new), file: file, rules: .ofUnmarkedFiles)
    scenario.scriptLines.hasRuleOn = rulePart == .on
    return scenario
  }

  /// Takes other lines whose events are known.
  mutating func take(_ new: [String], eventCounts: [Int]) throws(CommandFailure) {
    let scenario: Scenario
    do { scenario = try parse(new) } catch { throw CommandFailure(.impossible, error.problem.description) }
    var script = scenario.scriptLines.script(of: scenario, eventCounts: eventCounts, file: file)
    script.end = end
    script.bulkEvents = bulkEvents
    script.failure = failure
    self = script
  }

  /// Replaces lines that make no events.
  mutating func replace(_ positions: Range<Int>, with new: [String]) throws(CommandFailure) {
    var changed = lines
    changed.replaceSubrange(positions, with: new)
    try take(changed, eventCounts: eventCounts)
  }

  /// The last event of the lines before a position that lies in no block.
  func event(before position: Int) -> Int { steps.last { $0.line <= position }?.lastEvent ?? 0 }

  /// The first step that goes beyond an event.
  func step(after event: Int) -> Int { steps.firstIndex { $0.lastEvent > event } ?? steps.count }

  func firstEvent(ofStep step: Int) -> Int { (step == 0 ? 0 : steps[step - 1].lastEvent) + 1 }

  /// Returns the position at which new lines follow an event. A block or a command that goes beyond the event is divided first.
  ///
  /// - Parameter slide: The line of a slide. The new lines come before any later slide of the same event.
  mutating func position(after event: Int, slide: Int? = nil, in run: Run) throws(CommandFailure) -> Int {
    let former = source
    let next = step(after: event)
    let isInsideCommand = next < steps.count && firstEvent(ofStep: next) <= event
    try unroll(around: next, isInside: isInsideCommand)
    if isInsideCommand { try divide(step: next, after: event, in: run) }
    let position = position(beforeStep: step(after: event))
    guard let slide, source == former else { return position }
    let slides = captions.filter { $0.content.part == .caption }.map { $0.line } + cues.filter { $0.isExhibit }.map { $0.line }
    let later = slides.filter { line in line > slide && self.event(before: line) == event && !blocks.contains { $0.lines.contains(line) } }
    return later.min().map { Self.skippingRemarks(before: min($0 - 1, position), in: lines) } ?? position
  }

  func position(beforeStep step: Int) -> Int {
    let all = lines
    let line = step < steps.count ? steps[step].line : failedLine ?? all.count + 1
    return Self.skippingRemarks(before: (blocks.first { $0.lines.contains(line) }?.lines.lowerBound ?? line) - 1, in: all)
  }

  /// A comment belongs to the command below it, except for the one that opens the file.
  private static func skippingRemarks(before position: Int, in lines: [String]) -> Int {
    lines[..<position].lastIndex { !isRemark($0) }.map { $0 + 1 } ?? position
  }

  /// Writes out the round of a block that has a step, until the step's start lies in no block.
  ///
  /// - Parameter isInside: Whether the step itself must lie in none.
  mutating func unroll(around step: Int, isInside: Bool) throws(CommandFailure) {
    while let block = blocks.first(where: { $0.steps.contains(step) && (isInside || step > $0.firstStep) }) {
      var changed = lines
      let body = Array(changed[block.lines.lowerBound..<block.lines.upperBound - 1])
      func rounds(_ count: Int) -> [String] { count > 1 ? ["repeat \(count)"] + body + ["end"] : count == 1 ? body : [] }
      let earlierCount = (step - block.firstStep) / block.stepsPerRound
      let isBetweenRounds = !isInside && (step - block.firstStep) % block.stepsPerRound == 0
      let middleCount = isBetweenRounds ? 0 : 1
      let remarks = [block.lines.lowerBound, block.lines.upperBound].flatMap { Self.remark(atEndOf: changed[$0 - 1]) }
      let new = remarks + rounds(earlierCount) + rounds(middleCount) + rounds(block.roundCount - earlierCount - middleCount)
      changed.replaceSubrange(block.lines.lowerBound - 1..<block.lines.upperBound, with: new)
      try take(changed, eventCounts: eventCounts)
    }
  }

  /// What stays of a line that is rewritten: all of it if it has a comment, and otherwise nothing.
  static func remark(atEndOf line: String) -> [String] {
    line.utf8.contains(UInt8(ascii: "#")) ? [MarkedLine(.leftOut, line).description] : []
  }

  /// Writes a step as commands of which one ends at an event. It changes as little as gives the same events.
  private mutating func divide(step: Int, after event: Int, in run: Run) throws(CommandFailure) {
    let all = lines
    let position = steps[step].line - 1
    let head = commands(in: run, from: firstEvent(ofStep: step) - 1, through: event, followsWait: followsWait(step: step))
    // Such a command as `settle` does the rest of its work from anywhere.
    var rests = [[all[position]]]
    if case .wait(let whole)? = steps[step].command.request, case .wait(let part)? = head.last?.command.request, part < whole {
      rests.append(Self.remark(atEndOf: all[position]) + ["\(Command.wait(whole - part))"])
    }
    let rest = commands(in: run, from: event, through: steps[step].lastEvent, followsWait: head.last?.command.isWait == true)
    rests.append(Self.remark(atEndOf: all[position]) + rest.map { "\($0.command)" })
    var candidates = rests.map { Array(all[..<position] + head.map { "\($0.command)" } + $0 + all[(position + 1)...]) }
    candidates.append(rewritingWaits(after: step, in: candidates[candidates.count - 1], run))
    for candidate in candidates {
      guard let scenario = try? parse(candidate) else { continue }
      var runner = ScenarioRunner(scenario: scenario, file: file)
      runner.runToEnd()
      guard hasSameEvents(as: runner, in: run), let counts = runner.script?.eventCounts, counts.contains(event) else { continue }
      // Every slide must still rest on its event.
      guard counts.suffix(steps.count - step).elementsEqual(eventCounts[step...]) else { continue }
      return try take(candidate, eventCounts: counts)
    }
    throw CommandFailure(.impossible, "Line \(position + 1) cannot be divided at event \(event). Go to its start or its end.")
  }

  /// A wait begins where the one before it ended, so those that follow a divided one may need other words too.
  private func rewritingWaits(after step: Int, in candidate: [String], _ run: Run) -> [String] {
    var changed = candidate
    let shift = candidate.count - lines.count
    for later in steps.indices.dropFirst(step + 1) {
      let count = steps[later].lastEvent + 1 - firstEvent(ofStep: later)
      if steps[later].command.isWait && count > 0 {
        let position = steps[later].line - 1 + shift
        let comment = String(candidate[position].unicodeScalars.drop { $0 != "#" })
        changed[position] = "\(Command.play(count, nil))" + (comment.isEmpty ? "" : "  " + comment)
      } else if count > 0 {
        break
      }
    }
    return changed
  }

  /// Whether a wait before a step would begin where an earlier one ended.
  func followsWait(step: Int) -> Bool {
    for earlier in (0..<step).reversed() {
      if steps[earlier].command.isWait { return true }
      if steps[earlier].lastEvent >= firstEvent(ofStep: earlier) { return false }
    }
    return false
  }

  /// Commands for some events of the script's branch.
  func commands(in run: Run, from start: Int, through last: Int, followsWait: Bool) -> [Step] {
    var own = run
    own.go(to: Bookmark(branch: end.branch, event: start))
    return Self.commands(onBranchOf: own, from: start, through: last, followsWait: followsWait)
  }

  static func commands(onBranchOf run: Run, from start: Int, through last: Int, followsWait: Bool) -> [Step] {
    var finder = CommandFinder(run, at: start)
    var found: [Step] = []
    while finder.replay.cursor < last {
      let mayWait = !(found.last?.command.isWait ?? followsWait)
      guard let command = finder.nextCommand(through: last, mayWait: mayWait) else { continue }
      found.append(Step(command: command, line: 0, lastEvent: finder.replay.cursor))
    }
    return found
  }

  /// The last `watch` line, unless it turns the watch off. It would cut later commands short.
  var activeWatch: Command? {
    let last = steps.last { $0.command.verb.name == Command.watch.name }?.command
    return last == Command.watch(nil) ? nil : last
  }
}
