import RaftSimulation

extension ScenarioScript {
  /// Like `Run.sessionText`, but as far as the run's branch follows this script, it keeps the script's captions and commands.
  package func sessionText(of run: Run, title heading: String) -> String {
    guard !cues.isEmpty || !title.paragraphs.isEmpty else { return run.sessionText(title: heading) }
    let sharedCount = inputs.indices.first { inputs[$0] != run.input(of: $0 + 1) } ?? inputs.count
    var writer = ScriptWriter(run)
    writer.lines = Caption(heading: Scenario.oneLine(heading), paragraphs: title.paragraphs).lines + [run.settings.header]
    var remaining = cues[...]
    for position in 0...steps.count {
      // A caption describes the commands below it, so it is not true of a detour.
      let isFollowed = position == steps.count || steps[position].lastEvent <= sharedCount || writer.event < sharedCount
      let due = remaining.prefix { $0.step == position }
      remaining = remaining.dropFirst(due.count)
      let end = isFollowed ? due.endIndex : due.lastIndex { $0.isExhibit }.map { $0 + 1 } ?? due.startIndex
      writer.lines += due[..<end].flatMap { $0.lines }
      guard position < steps.count, steps[position].lastEvent <= sharedCount else { break }
      writer.write(steps[position])
    }
    return writer.finish()
  }
}

private struct ScriptWriter {
  var lines: [String] = []
  /// The last event that has been written.
  private(set) var event: Int = 0
  private var run: Run
  private let savedEvent: Int
  private var isPositionMarked: Bool = false
  /// The expectations that have been written since the last event.
  private var expectations: Set<String> = []
  private var commands: ArraySlice<(event: Int, command: Command)>

  init(_ run: Run) {
    self.run = run
    savedEvent = run.cursor
    commands = run.commands(after: 0)[...]
  }

  mutating func write(_ step: ScenarioScript.Step) {
    let isInterrupted = event < savedEvent && savedEvent < step.lastEvent
    if isInterrupted { return writeEvents(through: step.lastEvent) }
    write(step.command, endingAt: step.lastEvent)
  }

  mutating func finish() -> String {
    writeEvents(through: run.eventCount)
    markPosition()
    run.seek(to: run.eventCount)
    lines += run.reached.map { "\(Command.expect($0))" }.filter { !expectations.contains($0) }
    return lines.joined(separator: "\n") + "\n"
  }

  private mutating func writeEvents(through last: Int) {
    while let next = commands.first, next.event <= last {
      commands.removeFirst()
      if next.event > event { write(next.command, endingAt: next.event) }
    }
  }

  private mutating func write(_ command: Command, endingAt last: Int) {
    if last > savedEvent { markPosition() }
    if last > event { expectations = [] } else { expectations.insert("\(command)") }
    lines.append("\(command)")
    event = last
  }

  private mutating func markPosition() {
    if !isPositionMarked { lines.append("# " + ScriptLines.savedPositionComment) }
    isPositionMarked = true
  }
}

extension ScenarioScript.Caption {
  fileprivate var lines: [String] { ["# " + heading] + paragraphs.flatMap { ["#", "# " + $0] }.dropFirst() }
}

extension ScenarioScript.Cue {
  fileprivate var lines: [String] {
    switch kind {
    case .caption(let caption), .observation(let caption): [""] + caption.lines
    case .show(let exhibit): ["show " + exhibit.rawValue]
    }
  }
}
