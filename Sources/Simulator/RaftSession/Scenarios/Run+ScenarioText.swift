import Raft
import RaftSimulation

extension Run {
  /// Returns the whole current branch as the text of a scenario file. If `opening` and `eventCount` are given, the commands in `opening`
  /// replace the branch's first `eventCount` events.
  public func journalText(title: String = "", opening: [Command] = [], eventCount: Int = 0) -> String {
    Scenario(title: title, settings: settings, steps: Self.steps(opening + commands(after: eventCount).map { $0.command })).text
  }

  /// Returns the current branch as a scenario file that reopens at the cursor. It ends with expectations for the final leader, commits and
  /// violations, so running the file later fails if the outcome has changed.
  public func sessionText(title: String = "") -> String {
    var end = self
    end.seek(to: eventCount)
    let all = commands(after: 0)
    let past = all.prefix { $0.event <= cursor }.map { $0.command }
    let rest = all.dropFirst(past.count).map { $0.command } + end.reached.map { Command.expect($0) }
    let mark = all.isEmpty ? "" : "# \(ScriptLines.savedPositionComment)\n"
    return Scenario(title: title, settings: settings, steps: Self.steps(past)).text + mark + rest.map { "\($0)\n" }.joined()
  }

  /// An input that the simulation rejected is an event, but has no command.
  func commands(after first: Int) -> [(event: Int, command: Command)] {
    var replay = self
    replay.seek(to: first)
    var commands: [(event: Int, command: Command)] = []
    while let input = replay.input(of: replay.cursor + 1) {
      let command = replay.stableCommand(for: input)
      let record = replay.stepForward()
      if case .impossible? = record.facts.first { continue }
      commands.append((record.number, command))
    }
    return commands
  }

  private static func steps(_ commands: [Command]) -> [Scenario.Step] {
    commands.enumerated().map { Scenario.Step(line: $0 + 1, text: "\($1)", command: $1) }
  }

  var reached: [Expectation] {
    if cursor == 0 { return [] }
    let commits = cluster.commits.records.filter { $0.request != nil }.sorted { $0.index < $1.index }
    return [.leader(cluster.leader.map(NodeSelector.id))]
      + commits.map { .committed(CommitExpectation(index: $0.index, tag: $0.tag, track: $0.track)) }
      + cluster.violations.map { .violation($0.checker) }
  }
}
