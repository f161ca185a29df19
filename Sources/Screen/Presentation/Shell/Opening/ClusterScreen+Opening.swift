import ClusterViewBuilder
import Lessons
import Narration
import Runs
import Simulation
import TextFormats
import Traces
import Transcripts

// Creating a screen, and replacing its run.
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

  /// Shows what another screen shows, and keeps the user's settings.
  package mutating func replace(with other: ClusterScreen, origin: RunSource?) {
    let before = self
    self = other
    session.origin = origin
    session.inheritSettings(from: before.session)
    session.content.simulation?.keys = before.keyMap
    replacementCount = before.replacementCount + 1
    dispatch(.recallProgress)
    input.histories = before.input.histories
    guard session.title == nil else { return closeLastingModes() }
    // A mode may wait while the user has only started a cluster to answer a question.
    modes.all += before.modes.all.compactMap { $0.suspended(from: before.session) }
  }

  /// Shows the introduction until the first key press.
  package mutating func welcome() {
    panes.focus.showsWelcome = true
    closeLastingModes()
  }

  mutating func replace(with run: Run, title: String? = nil, origin: RunSource? = nil) {
    replace(with: ClusterScreen(SimulationSource(run), session.preferences, title: title), origin: origin)
  }

  /// Replaces the run with a scenario that was read from a file. If it throws, the run is kept.
  package mutating func load(scenario text: String, from file: String) throws(ScenarioError) {
    if let refusal = session.refusalToReplace { return dispatch(refusal) }
    let scenario = try Scenario.parse(text, file: file)
    var runner = ScenarioRunner(scenario: scenario, file: file)
    runner.runToEnd()
    show(runner)
  }

  /// The same, but a long scenario runs between frames.
  package mutating func open(scenario text: String, from file: String) throws(ScenarioError) {
    if let refusal = session.refusalToReplace { return dispatch(refusal) }
    let runner = ScenarioRunner(scenario: try Scenario.parse(text, file: file), file: file)
    perform(OpenJob(runner: runner).start())
  }

  mutating func show(_ runner: ScenarioRunner) {
    let scenario = runner.scenario
    let wasAutoplaying = session.playback.autoplay.isOn
    replace(with: runner.run, title: scenario.title.isEmpty ? runner.file : scenario.title)
    if case .failed(let failure)? = runner.outcome { return dispatch(.problem(failure.description)) }
    seek(to: runner.script?.savedEvent ?? 0)
    dispatch(.adoptScript(runner.script))
    if wasAutoplaying { autoplay(true) }
  }

  mutating func openScenario(_ name: String) {
    guard let item = session.preferences.course.item(.scenario, named: name) else {
      return effects.append(.open(path: TypedPath(name).path))
    }
    do { try load(scenario: item.text, from: item.file) } catch { return dispatch(.problem(error.description)) }
    if session.live == nil { session.origin = .scenario(name) }
  }
}
