import Raft
import RaftSimulation

extension Run {
  /// Returns the whole current branch as the text of a scenario file. If `opening` and `eventCount` are given, the commands in `opening`
  /// replace the branch's first `eventCount` events.
  public func journalText(title: String = "", opening: [Command] = [], eventCount: Int = 0) -> String {
    var replay = self
    replay.seek(to: eventCount)
    var steps = opening.enumerated().map { Scenario.Step(line: $0 + 1, text: "\($1)", command: $1) }
    while let input = replay.input(of: replay.cursor + 1) {
      let command = replay.stableCommand(for: input)
      let record = replay.stepForward()
      if case .impossible? = record.facts.first { continue }
      steps.append(Scenario.Step(line: steps.count + 1, text: "\(command)", command: command))
    }
    return Scenario(title: title, settings: settings, steps: steps).text
  }

  /// Returns the current branch as a scenario file that ends with expectations for the final leader, commits and violations. Running the
  /// file later then fails if the outcome has changed.
  public func sessionText(title: String = "") -> String {
    var end = self
    end.seek(to: eventCount)
    return journalText(title: title) + end.reached.map { "\(Command.expect($0))\n" }.joined()
  }

  private var reached: [Expectation] {
    if cursor == 0 { return [] }
    let commits = cluster.commits.records.filter { $0.request != nil }.sorted { $0.index < $1.index }
    return [.leader(cluster.leader.map(NodeSelector.id))]
      + commits.map { .committed(CommitExpectation(index: $0.index, tag: $0.tag, track: $0.track)) }
      + cluster.violations.map { .violation($0.checker) }
  }
}

extension RandomSchedule {
  /// Returns the schedule's inputs as the text of a scenario file.
  public func scenarioText(title: String) -> String {
    var run = Run(settings: cluster.settings)
    for input in inputs { run.apply(input) }
    return run.journalText(title: title)
  }
}
