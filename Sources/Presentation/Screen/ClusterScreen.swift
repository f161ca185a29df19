import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The screen, for every source of events. Keys and elapsed time change it, and ``frame(size:glyphs:)`` draws it. It performs no I/O: it
/// emits ``ScreenEffect``s.
public struct ClusterScreen: Sendable {
  var content: ScreenContent
  /// The side effects that the executable has not yet collected, oldest first.
  public internal(set) var effects: [ScreenEffect] = []
  var scenarioTitle: String?
  /// The state of the live cluster, or nil if the run isn't following one.
  var live: LiveState?
  var panes = Panes()
  /// The open overlays. The last one is on top and receives key presses.
  var stack: [AnyComponent] = []
  /// The feedback line shown for the last key press.
  var notice: Notice?
  var preferences: Preferences
  var focus = Focus()
  var playback = Playback()
  var presenter = Presenter()
  var lesson = LessonState()
  var autosave = Autosave()
  var input = InputState()
  var bookmarks = Bookmarks()
  var cache = FrameCache()
  /// A warning that the pending export is truncated. It is shown once the file has been written.
  var exportWarning: String?

  public init(
    run: Run, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false, keyMap: KeyMap = .standard,
    scenarioTitle: String? = nil
  ) {
    self.init(
      SimulationSource(run), Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn),
      title: scenarioTitle)
  }

  init(_ source: any EventSource, _ preferences: Preferences, title: String?) {
    content = ScreenContent(source)
    self.preferences = preferences
    scenarioTitle = title
    focus.pane = source.traits.panes[0]
    // Select a follower initially, because the fast track only speeds up proposals that are made at a follower.
    focus.node = source.nodeIDs.first { $0 != source.run?.leaderID } ?? 1
    if isReadOnly {
      show(source)
    } else if run.isLive {
      let text: String = "Press \(keyName(of: .back)) to go back in time while the cluster runs, and \(keyName(of: .end)) to return."
      notice = Notice(text: text, kind: .information)
    }
    settle()
  }

  var keyMap: KeyMap { preferences.keyMap }

  /// Whether message deliveries are animated.
  public var isAnimationEnabled: Bool {
    get { playback.isAnimated }
    set { playback.isAnimated = newValue }
  }

  /// Shows the introduction until the first key press.
  public mutating func welcome() { focus.showsWelcome = true }

  /// Removes and returns the pending effects.
  public mutating func takeEffects() -> [ScreenEffect] {
    defer {
      effects = []
      lesson.hasNewProgress = false
    }
    return effects + (lesson.hasNewProgress ? [.saveProgress(lesson.progress.text)] : [])
  }

  /// The time until the next automatic update, in milliseconds, or nil if the screen is idle.
  public var wakeAfterMilliseconds: Int? {
    if let moving { return stack[moving].wakeAfterMilliseconds }
    let next =
      playback.autoplay.isRunning && stack.isEmpty
      ? autoplayPause : lesson.playhead?.wakeAfterMilliseconds ?? (playback.play.isPlaying ? playback.play.wakeAfterMilliseconds : nil)
    return playback.motion == nil ? next : min(next ?? .max, Motion.frameMilliseconds)
  }

  /// The stack index of the topmost overlay that either updates on a timer or covers the whole screen.
  private var moving: Int? { stack.lastIndex { $0.isFullScreen || $0.wakeAfterMilliseconds != nil } }

  /// Advances playback and animations.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  public mutating func elapse(milliseconds: Int) -> Bool {
    if let moving { return stack[moving].elapse(milliseconds: milliseconds) }
    let hasMoved = advanceAnimation(milliseconds: milliseconds)
    return advancePlayback(milliseconds: milliseconds) || hasMoved
  }

  /// The time until the next autoplay update, in milliseconds. In presenter mode there is an update every second, to redraw the countdown.
  private var autoplayPause: Int { presenter.isOn ? playback.autoplay.countdownMilliseconds : playback.autoplay.wakeAfterMilliseconds }

  private mutating func advancePlayback(milliseconds: Int) -> Bool {
    if playback.autoplay.isRunning {
      // Hold autoplay while an overlay is open, so that the user can read it.
      let seconds = playback.autoplay.secondsLeft
      guard stack.isEmpty, playback.autoplay.elapse(milliseconds: milliseconds) else {
        return presenter.isOn && playback.autoplay.secondsLeft != seconds
      }
      stepAutoplay()
      return true
    }
    if lesson.playhead != nil {
      guard lesson.playhead?.elapse(milliseconds: milliseconds) == true else { return false }
      advancePlayhead()
      return true
    }
    let due = playback.play.elapse(milliseconds: milliseconds)
    for _ in 0..<due where playback.play.isPlaying { playOne() }
    return due > 0
  }

  /// Moves to the next event of a read-only source.
  ///
  /// - Returns: Whether playback should go on, which it doesn't at a violation.
  mutating func replayOne() -> Bool {
    seek(to: cursor + 1)
    return source.headline(ClusterView())?.tone != .violation
  }

  private mutating func playOne() {
    if isReadOnly {
      playback.play.isPlaying = replayOne() && cursor < eventCount
      return
    }
    if run.isAtLiveHead {
      playback.play.isPlaying = false
      return
    }
    let record = showing(milliseconds: playback.play.intervalMilliseconds * 7 / 10) { $0.playForward() }
    if !record.violations.isEmpty { stopForViolation(record) }
    settle()
  }

  /// Stops playback at a safety violation, so that the violation doesn't scroll out of view.
  mutating func stopForViolation(_ record: EventRecord) {
    playback.play.isPlaying = false
    guard let violation = record.violations.first else { return }
    notice = Notice(text: "Violated: \(violation.checker): \(violation.explanation)", kind: .problem)
  }

  /// Replaces the run with a scenario that was read from a file.
  ///
  /// - Throws: ``ScenarioError`` with the file, the line and what was expected. The current run is kept.
  public mutating func load(scenario text: String, from file: String) throws(ScenarioError) {
    if refuseIfLive() { return }
    let scenario = try Scenario.parse(text, file: file)
    var runner = ScenarioRunner(scenario: scenario, file: file)
    let outcome = runner.runToEnd()
    let title = scenario.title.isEmpty ? file : scenario.title
    let before = self
    self = ClusterScreen(SimulationSource(runner.run), preferences, title: title)
    copySettings(of: before)
    if case .failed(let failure) = outcome {
      notice = Notice(text: failure.description, kind: .problem)
    } else {
      run.seek(to: 0)
      if before.playback.autoplay.isOn { autoplay(true) }
    }
  }

  /// Asks whether to overwrite an existing file.
  public mutating func askToReplace(file path: String, with text: String) {
    open(ConfirmationOverlay(replacing: path, with: text))
  }

  /// Reports that an effect failed.
  public mutating func report(problem: String) {
    autosave.isSaving = false
    notice = Notice(text: problem, kind: .problem)
  }

  /// Reports that an effect succeeded.
  public mutating func report(_ information: String) {
    let warning: String? = autosave.isSaving ? nil : exportWarning
    exportWarning = nil
    if autosave.isSaving { autosave.unsavedCount = 0 }
    autosave.isSaving = false
    notice = warning.map { Notice(text: "saved, but \($0)", kind: .problem) } ?? Notice(text: information, kind: .information)
  }
}
