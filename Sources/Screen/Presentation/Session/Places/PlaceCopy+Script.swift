import Raft
import Runs
import Simulation

extension PlaceCopy {
  /// A copy's script cannot be read.
  struct Damage: Error {}

  /// The script of the copy's run, if it has one.
  ///
  /// - Parameter opened: The scenario that the place was opened from, for a copy of release 0.12 or earlier.
  func script(in run: inout Run, opened: ScenarioScript? = nil) throws(Damage) -> ScenarioScript? {
    guard let state = script else { return try formerScript(in: &run, opened: opened ?? openedScript) }
    let end = Bookmark(branch: state.branch, event: state.lastEvent ?? .max)
    let source = scriptLines.joined(separator: "\n")
    let name = file?.name ?? title ?? ""
    guard let script = ScenarioScript(restoring: source, file: name, end: end, isRepetition: state.isRepetition, in: &run) else {
      throw Damage()
    }
    return script
  }

  private var openedScript: ScenarioScript? {
    guard !scenarioSource.isEmpty, let scenario = try? Scenario.parse(scenarioSource, file: "copy", rules: .ofUnmarkedFiles) else {
      return nil
    }
    return Start(scenario: scenario, file: title ?? "copy").script
  }

  /// Makes a script of the branch that has the most captions. Those of other branches stay in it as comments.
  private func formerScript(in run: inout Run, opened: ScenarioScript?) throws(Damage) -> ScenarioScript? {
    var script: ScenarioScript?
    if let opened {
      var scratch = run
      let end = Bookmark(branch: 0, event: .max)
      script = ScenarioScript(restoring: opened.source, file: opened.file, end: end, isRepetition: opened.rulePart == .on, in: &scratch)
      // The scenario has changed since.
      if scratch.branches.count > run.branches.count { script = nil }
    }
    let places = captions.keys.sorted { ($0.event, $0.branch) < ($1.event, $1.branch) }
    guard !places.isEmpty else { return script }
    func captionCount(on branch: Int) -> Int { places.count { run.branch(branch, contains: $0) } }
    let fullest = run.branches.indices.max { captionCount(on: $0) < captionCount(on: $1) } ?? 0
    let shown = page?.branch ?? run.branch
    let branch = run.branches.indices.contains(shown) && captionCount(on: shown) == captionCount(on: fullest) ? shown : fullest
    let own = places.filter { run.branch(branch, contains: $0) && $0.event <= run.branches[branch].eventCount }
    let cursor = run.bookmark
    run.checkout(branch)
    do throws(CommandFailure) {
      var editor = try ScriptEditor(script, of: run, title: title ?? "")
      if script != nil { try editor.adoptBranch() }
      try editor.removeWords { line in !own.contains { $0.event == line.event && captions[$0]?.contains(line.content) == true } }
      for place in own {
        let present = editor.script.captions.filter { $0.event == place.event }.map { $0.content }
        for words in captions[place] ?? [] where !present.contains(words) {
          editor.go(to: Bookmark(branch: branch, event: place.event))
          try editor.addFormer(words)
        }
      }
      try editor.addLeftOut(places.filter { !own.contains($0) }.flatMap { captions[$0] ?? [] })
      run = editor.run
      run.go(to: cursor)
      return editor.script
    } catch { throw Damage() }
  }
}

extension ScriptEditor {
  /// Release 0.12 joined the lines about one event, which can be too long for one.
  fileprivate mutating func addFormer(_ words: CaptionLine) throws(CommandFailure) {
    let scalars = Array(words.text.unicodeScalars)
    let length = words.lengthProblem == nil ? scalars.count : CaptionLine.bytesMax / 4
    for start in stride(from: 0, to: scalars.count, by: length) {
      let piece = CaptionLine(words.part, String(String.UnicodeScalarView(scalars[start...].prefix(length))))
      if !piece.text.isEmpty { try add(piece) }
    }
  }
}
