import Narration
import Runs

// The commands that repeat a run's actions on a new branch.
extension Session {
  func skipping(event: Int) -> [ScreenAction] {
    revising("skip") { run throws(CommandFailure) in try WhatIf(skipping: event, in: run) }
  }

  func reapplying() -> [ScreenAction] {
    revising("repetition") { run throws(CommandFailure) in try WhatIf(reapplyingIn: run) }
  }

  /// Asks for the settings if none are given.
  func replaying(with words: String) -> [ScreenAction] {
    revising("replay", onSyntaxError: Self.question("replay", unlessGiven: words)) { run throws(CommandFailure) in
      try WhatIf(replaying: run, with: words, through: run.eventCount)
    }
  }

  func replayingToCursor(with words: String, then nextLine: String?) -> [ScreenAction] {
    revising("replay", then: nextLine) { run throws(CommandFailure) in try WhatIf(replaying: run, with: words, through: run.cursor) }
  }

  /// Asks for a condition if none is given or implied.
  func shrinking(to words: String) -> [ScreenAction] {
    revising("shrinking", onSyntaxError: Self.question("shrink", unlessGiven: words)) { run throws(CommandFailure) in
      try Shrinking(run, words: words, followedEvent: followed?.life.id)
    }
  }

  func finding(_ words: String) -> [ScreenAction] {
    revising("search", onSyntaxError: Self.question("find", unlessGiven: words)) { run throws(CommandFailure) in
      try ScheduleFinder(run, words: words)
    }
  }

  private static func question(_ verb: String, unlessGiven words: String) -> [ScreenAction]? {
    words.isEmpty ? [.open(PromptOverlay(.command, text: verb + " "))] : nil
  }

  private func revising<Work: Reviser>(
    _ name: String, onSyntaxError question: [ScreenAction]? = nil, then nextLine: String? = nil,
    _ begin: (Run) throws(CommandFailure) -> Work
  ) -> [ScreenAction] {
    guard let run else { return [.problem(CommandFailure.needsSimulation.message)] }
    do { return [.pause, .pauseAutoplay] + RevisionJob(name: name, work: try begin(run), nextLine: nextLine).start() } catch {
      if error.kind == .syntax, let question { return question }
      return [.problem(error.message)]
    }
  }

  mutating func adopt(_ revised: RevisedRun) -> [ScreenAction] {
    guard let revision = revised.run.revision else { return [] }
    let source = revised.run.branches[revision.source].name
    let text = "This is a new branch, and \(source) is kept. Press \(keys.name(of: .undo)) to undo."
    let arrival = inSimulation { simulation in
      simulation.run = revised.run
      simulation.actionCount += 1
      return [.rest, .showNewest]
    }
    guard let line = revised.nextLine else {
      // The headline would otherwise tell the whole branch as if it had followed the last action.
      if let run, let action = run.lastAction { playback.news.tell(resultOf: action, in: run) }
      return arrival + [.open(ActionsOverlay()), .inform(text)]
    }
    // Undo takes back the command and the replay one at a time.
    content.simulation?.history.finishAction()
    return arrival + perform(line, afterRevision: revision)
  }

  private mutating func perform(_ line: String, afterRevision revision: Revision) -> [ScreenAction] {
    inSimulation { simulation in
      simulation.perform(line) { run throws(CommandFailure) in
        var result = try run.perform(line: line)
        result.note = "on a new branch. \(revision.summary)"
        return result
      }
    }
  }
}
