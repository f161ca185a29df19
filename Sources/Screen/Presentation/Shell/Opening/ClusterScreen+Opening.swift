import ClusterViewBuilder
import Lessons
import Narration
import Runs
import Simulation
import TextFormats
import Traces
import Transcripts

// Creating a screen, and opening runs in it.
extension ClusterScreen {
  init(_ source: any EventSource, _ preferences: Preferences, title: String?) {
    self.init(session: Session(source, preferences, title: title), panes: OpenPanes(source))
    dispatch(.followCursor)
  }

  package init(
    run: Run, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false, keyMap: KeyMap = .standard,
    scenarioTitle: String? = nil
  ) {
    let preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    self.init(SimulationSource(run), preferences, title: scenarioTitle)
    session.playback.news.open(run)
  }

  /// Shows the introduction until the first key press.
  package mutating func welcome() {
    panes.focus.showsWelcome = true
    openingFilm = isHosted ? nil : OpeningFilm(session)
    closeLastingModes()
  }

  mutating func open(run: Run, title: String? = nil, origin: RunSource? = nil) {
    open(place: ClusterScreen(SimulationSource(run), session.preferences, title: title), origin: origin)
  }

  /// Opens a scenario that was read from a file.
  package mutating func load(scenario text: String, from file: String) throws(ScenarioError) {
    if let refusal = session.refusalToReplace { return dispatch(refusal) }
    let scenario = try Scenario.parse(text, file: file, rules: .ofUnmarkedFiles)
    var runner = ScenarioRunner(scenario: scenario, file: file)
    runner.runToEnd()
    show(runner)
  }

  /// The same, but a long scenario runs between frames.
  package mutating func open(scenario text: String, from name: String, file: SourceFile? = nil) throws(ScenarioError) {
    if let refusal = session.refusalToReplace { return dispatch(refusal) }
    let runner = ScenarioRunner(scenario: try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles), file: name)
    perform(OpenJob(runner: runner, file: file).start())
  }

  mutating func show(_ runner: ScenarioRunner, file: SourceFile? = nil) {
    let scenario = runner.scenario
    let wasAutoplaying = session.playback.autoplay.isOn
    open(run: runner.run, title: scenario.title.isEmpty ? runner.file : scenario.title)
    session.file = file
    let script = runner.script
    if let failure = script?.failure { return perform([.adoptScript(script), .problem(failure.description)]) }
    seek(to: script?.savedEvent ?? 0)
    dispatch(.adoptScript(script))
    if session.standingNotice == nil, let warning = scenario.allWarnings().first {
      dispatch(.problem("\(runner.file):\(warning.line): \(warning.message)"))
    }
    if wasAutoplaying { autoplay(true) }
  }

  mutating func openScenario(_ name: String) {
    guard let item = session.preferences.course.item(.scenario, named: name) else {
      return effects.append(.open(path: TypedPath(name).path))
    }
    let id = keeper.id
    do { try load(scenario: item.text, from: item.file) } catch { return dispatch(.problem(error.description)) }
    if keeper.id != id { session.origin = .scenario(name) }
  }
}
