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
    self.init(session: Session(source, preferences, title: title), panes: PanesMode(source))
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

  /// Opens a trace of at least one run: at the likely cause of its failure, or else where its test failed, or else at its end.
  package init(
    trace runs: [TraceRun], title: String, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) {
    let trace = TraceSource(runs, file: title, isLive: false)
    self.init(trace, Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn), title: title)
    if let text = trace.openingNotice(keyMap) { dispatch(.inform(text)) }
  }

  /// Runs an etcd/raft transcript, and shows its first directive.
  package init(
    transcript file: TranscriptFile, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false,
    keyMap: KeyMap = .standard
  ) throws(TranscriptError) {
    let preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    self.init(try TranscriptSource(file), preferences, title: file.name)
  }

  package init(lesson playback: LessonPlayback, themeName: String, themeNames: [String], isMouseOn: Bool, keyMap: KeyMap) {
    let preferences = Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn)
    self.init(lesson: playback, Course.builtInLessons.first { $0.title == playback.lesson.title }, preferences)
  }

  private init(lesson playback: LessonPlayback, _ item: Course.Item?, _ preferences: Preferences) {
    self.init(SimulationSource(playback.run), preferences, title: playback.lesson.title)
    lesson = LessonMode(playback, item, in: &session)
    // The results could give away the answer to a question.
    panes.focus.hasResults = false
    show(stop: 0)
  }

  /// Shows what another screen shows, and keeps the user's settings.
  package mutating func replace(with other: ClusterScreen, origin: RunSource?) {
    let before = self
    self = other
    session.origin = origin
    session.inheritSettings(from: before.session)
    session.content.simulation?.keys = before.keyMap
    replacementCount = before.replacementCount + 1
    remember(before.progress)
    hasNewProgress = hasNewProgress || before.hasNewProgress
    input.histories = before.input.histories
    // A talk waits while the speaker has only started a cluster to answer a question.
    if session.title == nil { talk = before.talk?.suspended(from: before.session) } else { dropTalk() }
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
    adopt(runner.script)
    if wasAutoplaying { autoplay(true) }
  }

  mutating func openScenario(_ name: String) {
    guard let item = course.item(.scenario, named: name) else { return effects.append(.open(path: ScreenVerb.path(name))) }
    do { try load(scenario: item.text, from: item.file) } catch { return dispatch(.problem(error.description)) }
    if session.live == nil { session.origin = .scenario(name) }
  }

  /// Replaces the run with a lesson of the course. Its name may be followed by a page.
  package mutating func openLesson(_ text: String) {
    let choice: LessonChoice
    do { choice = try LessonChoice(text, in: course, keyMap) } catch { return dispatch(.problem(error.description)) }
    if let refusal = session.refusalToReplace { return dispatch(refusal) }
    let wasAutoplaying = session.playback.autoplay.isRunning
    replace(with: ClusterScreen(lesson: choice.playback, choice.item, session.preferences), origin: .lesson(choice.item.name))
    if choice.position > 0 { show(stop: choice.position) } else if isAnimationEnabled { read(.replay) }
    if wasAutoplaying && reader?.attempt == nil { autoplay(true) }
  }

  /// Merges in lesson progress from this session or an earlier one.
  package mutating func remember(_ progress: LessonProgress) {
    self.progress.add(progress)
    lesson?.reader.recall(self.progress.solved)
  }
}
