import Raft
import Simulation
import TextFormats

/// Writes the lines of a saved run: its actions with the steps or waits between them, its place, and what it has led to.
package struct SessionWriter: Sendable {
  var lines: [String]
  private var finder: CommandFinder
  private let savedEvent: Int
  private var isPositionMarked: Bool
  /// Those that have not been written yet.
  private var captions: ArraySlice<(event: Int, caption: EventCaption)>
  /// Nil once its condition has been written.
  private var shrinking: Revision?
  /// The expectations that have been written since the last event.
  private var expectations: Set<String> = []
  /// A wait right after another begins where that one ended, which the events do not show.
  private var followsWait: Bool = false
  /// Whether the latest events were written with other commands than the script's.
  private var followsRewrite: Bool = false
  /// It is written last, where it can stop no command.
  private let watched: Expectation?
  /// Whether the script has set a watch, which may have cut its later commands short.
  private var followsWatch: Bool = false

  init(_ run: Run, comments: [String]) {
    lines = comments + [run.settings.header]
    finder = CommandFinder(run)
    // A talk opens on its first slide.
    let isTalk = !run.captionedEvents.isEmpty
    savedEvent = isTalk ? 0 : run.cursor
    isPositionMarked = isTalk || run.eventCount == 0
    captions = run.branchCaptions[...]
    shrinking = run.shrinking
    watched = run.watched
    writeCaptions()
  }

  /// The last event that has been written.
  package var event: Int { finder.replay.cursor }

  /// The events at which a command must end.
  private var stops: [Int] { [savedEvent, shrinking?.lastEvent ?? savedEvent, captions.first?.event ?? savedEvent] }

  mutating func write(_ step: ScenarioScript.Step) {
    if step.command.verb.name == Command.watch.name {
      followsWatch = true
      return
    }
    let isInterrupted = stops.contains { event < $0 && $0 < step.lastEvent }
    let isUncertain = followsRewrite && step.command.isWait
    let mayHaveStopped = followsWatch && (step.command.isWait || step.command.verb.name == Command.play.name)
    if isInterrupted || isUncertain || mayHaveStopped { return writeEvents(through: step.lastEvent) }
    let start = event
    finder.skip(to: step.lastEvent)
    if event > start { followsRewrite = false }
    write(step.command, after: start)
    writeCaptions()
  }

  private mutating func writeCaptions() {
    while let next = captions.first, next.event <= event {
      lines += next.caption.lines + [""]
      captions.removeFirst()
    }
  }

  /// Writes whole commands for at least so many events, and returns whether that was all.
  package mutating func advance(eventCount: Int) -> Bool {
    writeEvents(through: finder.replay.eventCount, pausingAfter: event + eventCount)
    return event == finder.replay.eventCount
  }

  package mutating func finish() -> String {
    writeEvents(through: finder.replay.eventCount)
    markPosition()
    for expectation in outcome { expect(expectation) }
    if let watched { lines.append("\(Command.watch(watched))") }
    return lines.joined(separator: "\n") + "\n"
  }

  private mutating func writeEvents(through last: Int, pausingAfter pause: Int = .max) {
    while event < min(last, pause) {
      let start = event
      let stop = stops.filter { $0 > start }.reduce(last, min)
      if let command = finder.nextCommand(through: stop, mayWait: !followsWait) { write(command, after: start) }
      writeCaptions()
    }
    followsRewrite = true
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
    if event == 0 { return [] }
    let cluster = finder.replay.cluster
    // A put's key and value together may be longer than an expectation can name.
    let named = cluster.commits.records.filter { $0.request != nil && $0.tag.utf8.count <= InputLimits.valueBytes }
    let commits = named.sorted { $0.index < $1.index }
    return [.leader(cluster.leader.map(NodeSelector.id))]
      + commits.map { .committed(CommitExpectation(index: $0.index, tag: $0.tag, track: $0.track)) }
      + cluster.violations.map { .violation($0.checker) }
  }
}

extension Scenario {
  /// Throws if the text of a saved run could not be opened again, because it is beyond the limits of a file.
  package static func checkSaved(_ text: String, file: String) throws(CommandFailure) {
    let lead = "Not saved, because the file could not be opened again"
    if text.utf8.count > InputLimits.fileBytes {
      throw CommandFailure(.impossible, "\(lead): it would be larger than \(InputLimits.fileBytes >> 20) MiB")
    }
    do throws(ScenarioError) { _ = try parse(text, file: file) } catch { throw CommandFailure(.impossible, "\(lead): \(error)") }
  }
}

extension Command {
  fileprivate var isWait: Bool { verb.name == Self.wait.name }
}
