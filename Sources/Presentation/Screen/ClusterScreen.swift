import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// The state of the screen: a run, and where a person is in it. Keys change it, ``frame(size:glyphs:)`` draws it; it performs nothing itself.
public struct ClusterScreen: Sendable {
  /// The run with its cursor.
  public internal(set) var run: Run
  /// What is to be done outside, in order.
  public internal(set) var effects: [ScreenEffect] = []
  /// Play mode.
  public internal(set) var play = PlayState()
  /// A cluster that runs, if the run is one.
  var live: LiveState?
  /// The name of the theme in use.
  public internal(set) var themeName: String
  /// The themes to choose from.
  let themeNames: [String]
  /// Which key does what.
  let keyMap: KeyMap

  var focus = Pane.matrix {
    didSet {
      if focus != .matrix { tab = focus }
      if focus != .flow { isFlowLarge = false }
    }
  }
  /// Whether the messages have the whole screen.
  var isFlowLarge = false
  /// The pane that had the keys before the messages took the screen.
  var focusBeforeLargeFlow: Pane?
  /// The pane that shows where there is room for one only.
  private(set) var tab = Pane.flow
  var selectedNode: NodeID
  var matrix = MatrixPane()
  /// The text of a lesson, while one is open.
  var lesson: LessonPane?
  /// The other panes.
  var otherPanes = Pane.others
  /// What lies on top of the panes, the topmost last; it is asked first.
  var stack: [any Component] = []
  /// Whether steps are seen while they happen; the executable says so, since only it knows the terminal.
  public var hasMotion = false
  /// The step that is being seen.
  var motion: Motion?
  /// Whether the last picture had a diagram of the messages.
  var hasDiagram = false
  /// What a person wants messages to be called; nil while nobody has said so.
  var chosenNames: MessageNames?
  /// Presenter mode.
  var presenter = Presenter()
  /// What plays by itself.
  var autoplay = Autoplay()
  /// The way to a lesson's next text, while it plays.
  var passage: Passage?
  /// How far a person has read in the lessons that come with the program; the executable keeps it.
  var lessonProgress = LessonProgress()
  /// Whether that is more than was known outside.
  var hasNewProgress = false
  var notice: Notice?
  var count: Int?
  var pendingLetter: PendingLetter?
  var marks: [Character: Mark] = [:]
  var undone: [Mark] = []
  var searchText = ""
  var commandHistory: [String] = []
  var isMouseOn: Bool
  var scenarioTitle: String?
  /// How many things a person did since the run was last saved.
  var unsavedCount = 0
  /// How much of the unsaved work has been told; see ``takeWork()``.
  var keptMark: KeptMark?
  /// Whether a save was asked for whose outcome is not known yet.
  var isSaving = false
  var hits: [Hit] = []
  /// What was seen of the run in the last picture.
  var sight: Sight?
  /// The panes of the last pictures.
  var keptPictures = KeptPictures()
  /// What the mouse holds while it is dragged.
  var dragged: Hit?

  /// A key that waits for a letter.
  enum PendingLetter: Hashable, Sendable {
    case mark
    case jump

    /// Until the letter has come, no key does anything else.
    var offers: [KeyOffer] {
      [KeyOffer(fixed: "a-z", label: self == .mark ? "names the mark" : "jumps to the mark"), KeyOffer(fixed: "Esc", label: "cancels")]
    }
  }

  /// The screen of a run, at its cursor.
  public init(
    run: Run, themeName: String = "dark", themeNames: [String] = ["dark"], isMouseOn: Bool = false, keyMap: KeyMap = .standard,
    scenarioTitle: String? = nil
  ) {
    self.run = run
    self.themeName = themeName
    self.themeNames = themeNames
    self.isMouseOn = isMouseOn
    self.keyMap = keyMap
    self.scenarioTitle = scenarioTitle
    selectedNode = 1
    // A follower: only its proposals take the fast track.
    selectedNode = run.nodeIDs.first { $0 != run.leaderID } ?? 1
    notice = Notice(text: welcome, kind: .information)
    settle()
  }

  /// The panes that are there, in the order of Tab.
  var panes: [Pane] {
    Pane.allCases.filter {
      ($0 != .lesson || lesson != nil) && !(presenter.isOn && $0.isHiddenFromAudience) || ($0 == .flow && isFlowLarge)
    }
  }

  var welcome: String {
    if run.isLive {
      return "\(keyName(of: .back)) goes back in time while the cluster runs, \(keyName(of: .end)) returns to it   "
        + "\(keyName(of: .help)) every key"
    }
    if scenarioTitle != nil {
      return
        "\(keyName(of: .forward)) steps through it, \(keyName(of: .nextMilestone)) to what matters, \(keyName(of: .autoplay)) lets it play   "
        + "\(keyName(of: .help)) every key"
    }
    return
      "\(keyName(of: .propose)) proposes at \(nodeName(selectedNode)), \(keyName(of: .forward)) delivers message after message   "
      + "\(keyName(of: .legend)) every mark   \(keyName(of: .help)) every key"
  }

  /// Takes out what is to be done outside.
  public mutating func takeEffects() -> [ScreenEffect] {
    defer {
      effects = []
      hasNewProgress = false
    }
    return effects + (hasNewProgress ? [.keepProgress(lessonProgress.text)] : [])
  }

  /// How long the program may sleep before the next event is due, in milliseconds; nil while nothing moves by itself.
  public var wakeAfterMilliseconds: Int? {
    if let moving { return stack[moving].wakeAfterMilliseconds }
    let next =
      autoplay.isRunning && stack.isEmpty
      ? autoplayPause : passage?.wakeAfterMilliseconds ?? (play.isPlaying ? play.wakeAfterMilliseconds : nil)
    return motion == nil ? next : min(next ?? .max, Motion.frameMilliseconds)
  }

  /// What lies on top and either moves by itself or hides all that does.
  private var moving: Int? { stack.lastIndex { $0.isWhole || $0.wakeAfterMilliseconds != nil } }

  /// Lets time pass in play mode.
  ///
  /// - Returns: whether something changed.
  public mutating func elapse(milliseconds: Int) -> Bool {
    if let moving { return stack[moving].elapse(milliseconds: milliseconds) }
    let hasMoved = moveOn(milliseconds: milliseconds)
    return letPlay(milliseconds: milliseconds) || hasMoved
  }

  /// A room that watches sees the seconds count down.
  private var autoplayPause: Int { presenter.isOn ? autoplay.countdownMilliseconds : autoplay.wakeAfterMilliseconds }

  private mutating func letPlay(milliseconds: Int) -> Bool {
    if autoplay.isRunning {
      // Whoever opens something on top wants to read it.
      let seconds = autoplay.secondsLeft
      guard stack.isEmpty, autoplay.elapse(milliseconds: milliseconds) else { return presenter.isOn && autoplay.secondsLeft != seconds }
      stepAutoplay()
      return true
    }
    if passage != nil {
      guard passage?.elapse(milliseconds: milliseconds) == true else { return false }
      stepPassage()
      return true
    }
    let due = play.elapse(milliseconds: milliseconds)
    for _ in 0..<due where play.isPlaying { playOne() }
    return due > 0
  }

  private mutating func playOne() {
    if run.isAtLiveHead {
      play.isPlaying = false
      return
    }
    let record = showing(milliseconds: play.intervalMilliseconds * 7 / 10) { $0.playForward() }
    if !record.violations.isEmpty { stopForViolation(record) }
    settle()
  }

  /// A broken safety property ends play mode at once: the moment must not scroll away.
  mutating func stopForViolation(_ record: EventRecord) {
    play.isPlaying = false
    guard let violation = record.violations.first else { return }
    notice = Notice(text: "violated: \(violation.checker): \(violation.explanation)", kind: .problem)
  }

  /// Starts over with a scenario that was read from a file.
  ///
  /// - Throws: ``ScenarioError`` with the file, the line and what was expected; the running one stays.
  public mutating func load(scenario text: String, from file: String) throws {
    if keepsToCluster() { return }
    let scenario = try Scenario.parse(text, file: file)
    var runner = ScenarioRunner(scenario: scenario, file: file)
    let outcome = runner.runToEnd()
    let title = scenario.title.isEmpty ? file : scenario.title
    let before = self
    self = ClusterScreen(
      run: runner.run, themeName: themeName, themeNames: themeNames, isMouseOn: isMouseOn, keyMap: keyMap, scenarioTitle: title)
    keepChoices(of: before)
    if case .failed(let failure) = outcome {
      notice = Notice(text: failure.description, kind: .problem)
    } else {
      run.seek(to: 0)
      if before.autoplay.isOn { autoplay(true) }
    }
  }

  /// Asks whether a file that is there already shall be replaced.
  public mutating func askToReplace(file path: String, with text: String) {
    open(
      QuestionOverlay(
        "Replace it?", ["\(path) exists already.", "What is in it now would be lost."], yes: "replaces it",
        [.ask(.replace(path: path, text: text))]))
  }

  /// Says why something could not be done outside.
  public mutating func report(problem: String) {
    isSaving = false
    notice = Notice(text: problem, kind: .problem)
  }

  /// Says what was done outside.
  public mutating func report(_ information: String) {
    if isSaving { unsavedCount = 0 }
    isSaving = false
    notice = Notice(text: information, kind: .information)
  }
}
