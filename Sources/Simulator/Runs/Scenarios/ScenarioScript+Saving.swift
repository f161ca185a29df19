import Simulation

extension ScenarioScript {
  /// Like `Run.sessionText`, but as far as the run's branch follows this script, it keeps the script's captions and commands.
  package func sessionText(of run: Run, title: String) -> String {
    var writer = sessionWriter(of: run, title: title)
    return writer.finish()
  }

  /// A writer that has written the part of the run that follows this script.
  package func sessionWriter(of run: Run, title heading: String) -> SessionWriter {
    let expectsHappening = steps.contains { if case .happened? = $0.command.expectation { true } else { false } }
    let isWorthKeeping = expectsHappening || !cues.isEmpty || !title.paragraphs.isEmpty
    // With other settings, the same commands make other events.
    guard isWorthKeeping, run.settings == run.mainSettings else { return run.sessionWriter(title: heading) }
    let sharedCount = inputs.indices.first { inputs[$0] != run.input(of: $0 + 1) } ?? inputs.count
    var writer = SessionWriter(run, comments: Caption(heading: Scenario.oneLine(heading), paragraphs: title.paragraphs).lines)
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
    return writer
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
    case .ruleOn(let caption): [""] + caption.lines + ["show " + ScriptLines.ruleOnWord]
    }
  }
}
