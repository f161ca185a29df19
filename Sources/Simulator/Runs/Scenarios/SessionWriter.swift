import Raft
import Simulation
import TextFormats

/// Writes the lines of a saved run: its actions with the steps or waits between them, its place, and what it has led to.
package struct SessionWriter: Sendable {
  private var lines: [String]
  private var finder: CommandFinder
  private let firstEvent: Int
  private let lastEvent: Int
  private let savedEvent: Int
  private var isPositionMarked: Bool
  /// Nil once its condition has been written.
  private var shrinking: Revision?
  /// The expectations that have been written since the last event.
  private var expectations: Set<String> = []
  /// A wait right after another begins where that one ended, which the events do not show.
  private var followsWait: Bool = false
  /// The script that the commands extend, if any.
  private var script: ScenarioScript?
  /// The lines that follow the commands. A watch is among them, because there it can stop none.
  private var closingLines: [String] = []
  /// A talk is revised, so expectations of its outcome would soon fail.
  private var expectsOutcome: Bool = true

  init(_ run: Run, comments: [String]) {
    lines = comments + [run.settings.header]
    finder = CommandFinder(run, at: 0)
    firstEvent = 0
    lastEvent = run.eventCount
    savedEvent = run.cursor
    isPositionMarked = run.eventCount == 0
    shrinking = run.shrinking
    if let watched = run.watched { closingLines = ["\(Command.watch(watched))"] }
  }

  /// Writes the events that follow a script's lines.
  ///
  /// - Parameter position: How many of its lines come before their commands.
  init(_ run: Run, extending script: ScenarioScript, at position: Int, closingWith last: [String], isTalk: Bool) {
    let all = script.lines
    lines = Array(all[..<position])
    finder = CommandFinder(run, at: script.eventCount)
    firstEvent = script.eventCount
    lastEvent = script.end.event
    savedEvent = 0
    isPositionMarked = true
    shrinking = run.shrinking
    followsWait = script.followsWait(step: script.steps.count)
    self.script = script
    expectsOutcome = !isTalk
    var watch = script.activeWatch ?? .watch(nil)
    if lastEvent > firstEvent && script.activeWatch != nil {
      watch = .watch(nil)
      lines.append("\(watch)")
    }
    let changesWatch = script.failure == nil && watch != .watch(run.watched)
    closingLines = (changesWatch ? ["\(Command.watch(run.watched))"] : []) + all[position...] + last
  }

  /// The last event that has been written.
  package var event: Int { finder.replay.cursor }

  /// The events at which a command must end.
  private var stops: [Int] { [savedEvent, shrinking?.lastEvent ?? savedEvent] }

  /// Writes whole commands for at least so many events, and returns whether that was all.
  package mutating func advance(eventCount: Int) -> Bool {
    writeEvents(pausingAfter: event + eventCount)
    return event == lastEvent
  }

  package mutating func finish() -> String {
    writeEvents(pausingAfter: lastEvent)
    markPosition()
    for expectation in outcome { expect(expectation) }
    return script?.text(of: lines + closingLines) ?? (lines + closingLines).joined(separator: "\n") + "\n"
  }

  private mutating func writeEvents(pausingAfter pause: Int) {
    while event < min(lastEvent, pause) {
      let start = event
      let stop = stops.filter { $0 > start }.reduce(lastEvent, min)
      if let command = finder.nextCommand(through: stop, mayWait: !followsWait) { write(command, after: start) }
    }
  }

  private mutating func write(_ command: Command, after start: Int) {
    if event > savedEvent { markPosition() }
    if event > start { expectations = [] } else { expectations.insert("\(command)") }
    if event > start || command.isWait { followsWait = command.isWait }
    lines.append("\(command)")
    if event == shrinking?.lastEvent, let condition = shrinking.take()?.condition { expect(condition) }
  }

  private mutating func expect(_ expectation: Expectation) {
    let line = "\(Command.expect(expectation))"
    if expectations.insert(line).inserted { lines.append(line) }
  }

  private mutating func markPosition() {
    if !isPositionMarked { lines.append("# " + ScriptLines.savedPositionComment) }
    isPositionMarked = true
  }

  private var outcome: [Expectation] {
    if event == firstEvent { return [] }
    let cluster = finder.replay.cluster
    let violations: [Expectation] = cluster.violations.map { .violation($0.checker) }
    guard expectsOutcome else { return violations }
    let earlier = Set(script?.steps.compactMap { $0.command.expectation } ?? [])
    // A put's key and value together may be longer than an expectation can name.
    let named = cluster.commits.records.filter { $0.request != nil && $0.tag.utf8.count <= InputLimits.valueBytes }
    let commits = named.sorted { $0.index < $1.index }
    let lasting = commits.map { .committed(CommitExpectation(index: $0.index, tag: $0.tag, track: $0.track)) } + violations
    return [.leader(cluster.leader.map(NodeSelector.id))] + lasting.filter { !earlier.contains($0) }
  }
}

extension Scenario {
  /// Throws if the text of a saved run could not be opened again, because it is beyond the limits of a file.
  package static func checkSaved(_ text: String, file: String) throws(CommandFailure) {
    let lead = "Not saved, because the file could not be opened again"
    if text.utf8.count > InputLimits.fileBytes {
      throw CommandFailure(.impossible, "\(lead): it would be larger than \(InputLimits.fileBytes >> 20) MiB")
    }
    do throws(ScenarioError) { _ = try parse(text, file: file, rules: .ofUnmarkedFiles) } catch {
      throw CommandFailure(.impossible, "\(lead): \(error)")
    }
  }
}

extension Command {
  var isWait: Bool { verb.name == Self.wait.name }
}
