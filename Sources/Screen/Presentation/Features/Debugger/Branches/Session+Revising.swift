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

  /// Asks for a condition if none is given or implied.
  func shrinking(to words: String) -> [ScreenAction] {
    let question: [ScreenAction]? = words.isEmpty ? [.open(PromptOverlay(.command, text: "shrink "))] : nil
    return revising("shrinking", onSyntaxError: question) { run throws(CommandFailure) in
      try Shrinking(run, words: words, followedEvent: followed?.life.id)
    }
  }

  private func revising<Work: Reviser>(
    _ name: String, onSyntaxError question: [ScreenAction]? = nil, _ begin: (Run) throws(CommandFailure) -> Work
  ) -> [ScreenAction] {
    guard let run else { return [.problem(CommandFailure.needsSimulation.message)] }
    do { return [.pause, .pauseAutoplay] + RevisionJob(name: name, work: try begin(run)).start() } catch {
      if error.kind == .syntax, let question { return question }
      return [.problem(error.message)]
    }
  }

  mutating func adopt(_ revised: Run) -> [ScreenAction] {
    guard let revision = revised.revision else { return [] }
    let source = revised.branches[revision.source].name
    let text = "This is a new branch, and \(source) is kept. Press \(keys.name(of: .undo)) to undo."
    return inSimulation { simulation in
      simulation.run = revised
      simulation.autosave.unsavedCount += 1
      return [.rest, .showNewest, .open(ActionsOverlay()), .inform(text)]
    }
  }
}
