import Explanations
import Narration
import Raft
import Runs
import Simulation

/// Moves the cursor as time passes: for the Play key, for autoplay, and for the movement of a lesson's page.
struct Playback: Sendable {
  /// What playing adds to the current event. It stays while playback is paused, and lapses when anything else moves the cursor.
  struct Scene: Sendable {
    var position: Bookmark
    var pace: Pace
    /// The event at which playing began.
    let start: Int
    /// How far the tokens have glided toward their resting places since simulated time stopped, from 0 to 1.
    var restProgress: Double = 1

    init(at run: Run, start: Int? = nil, holding hold: Double = 0) {
      position = run.bookmark
      pace = Pace(at: run.cluster.time, holding: hold)
      self.start = start ?? run.cursor
    }
  }

  /// Events that play once: those of a lesson's page, or those that follow an action on a stage.
  struct Movement: Sendable {
    /// The number of events that play at the usual speed: about one commit. A longer movement plays faster.
    private static let usualEventCount: Double = 20

    let end: Int
    let speed: Double
    /// The event of that action. The events after it are simulated as they play.
    var action: Int?

    init(from start: Int, to end: Int) {
      self.end = end
      speed = max(Double(end - start) / Self.usualEventCount, 1)
    }
  }

  /// The result of letting time pass.
  struct Update {
    var needsRedraw: Bool = false
    var actions: [ScreenAction] = []
  }

  /// How long a new page shows its starting state, so that the reader sees what changes.
  private static let openingHoldMilliseconds: Double = 400

  var play = PlayState()
  var autoplay = Autoplay()
  var movement: Movement?
  var scene: Scene?
  var news = ShownNews()
  /// Whether messages move between events. The executable sets this, because only it knows whether the terminal is suitable.
  var isAnimated: Bool = false
  /// The single step that is being animated.
  var motion: Motion?
  /// Whether the last frame included a pane that can animate a message.
  var hasAnimatedPane: Bool = false

  var isMovingPicture: Bool { isAnimated && hasAnimatedPane }
  var isRunning: Bool { play.isPlaying || autoplay.isRunning || movement != nil }

  func scene(at place: Bookmark) -> Scene? { scene?.position == place ? scene : nil }

  /// The simulated time to draw. Nil for a still picture of the current event.
  func shownTime(at place: Bookmark) -> UInt64? { motion?.time ?? (isAnimated ? scene(at: place)?.pace.time : nil) }

  /// The status line's text, or nil if paused.
  ///
  /// - Parameter idle: The text for when playback has not been started.
  func status(idle: String?) -> String? {
    if play.isPlaying { return "playing \(play.text)" }
    if autoplay.isOn { return autoplay.isPaused ? nil : "autoplay" }
    return movement == nil ? idle : "playing"
  }

  /// Plays the recorded events from the run's cursor up to `end`.
  mutating func startMovement(to end: Int, in run: Run) {
    movement = Movement(from: run.cursor, to: end)
    guard scene(at: run.bookmark) == nil else { return }
    scene = Scene(at: run, holding: Self.openingHoldMilliseconds)
  }

  /// Plays on from the action at the run's cursor to its result.
  mutating func playSequel(in run: Run) {
    movement = nil
    guard !play.isPlaying, run.violation(after: run.cursor - 1) == nil else { return }
    let eventCount = Rehearsal.sequel(of: run.cluster).inputs.count
    guard eventCount > 0 else { return }
    startMovement(to: run.cursor + eventCount, in: run)
    movement?.action = run.cursor
  }

  /// Keeps the picture of a playing run across the user's action, and gives the audience time to read about it.
  mutating func continueScene(from place: Bookmark, in run: Run) {
    guard play.isPlaying, let scene = scene(at: place), run.branch == place.branch, run.cursor > place.event else { return }
    guard run.record(of: run.cursor)?.isUsersAction == true else { return }
    var next = Scene(at: run, start: scene.start)
    next.pace.allowReading()
    self.scene = next
  }

  /// Starts autoplay's pause before its next step.
  mutating func wait(_ step: Autoplay.StepKind) { autoplay.wait(step, speed: play.speed) }

  /// Stops the clock, and leaves the picture as it is.
  mutating func pause() {
    play.isPlaying = false
    movement = nil
  }

  /// Stops the clock, and shows a still picture of the current event.
  mutating func rest() {
    pause()
    motion = nil
    scene = nil
  }

  mutating func togglePlaying(_ keys: KeyMap) -> ScreenAction {
    guard autoplay.isOn else {
      if movement == nil { play.isPlaying.toggle() }
      movement = nil
      return speedNotice
    }
    autoplay.isPaused.toggle()
    if autoplay.isPaused { movement = nil }
    return autoplay.isPaused ? .inform("paused; \(keys.name(of: .playPause)) continues") : Self.autoplayNotice(keys)
  }

  mutating func changeSpeed(by steps: Int) -> ScreenAction {
    play.changeSpeed(by: steps)
    return speedNotice
  }

  private var speedNotice: ScreenAction { .inform(isRunning ? "Playing at \(play.text)." : "Paused. Speed: \(play.text).") }

  static func autoplayNotice(_ keys: KeyMap) -> ScreenAction {
    let speed = "\(keys.name(of: .slower)) and \(keys.name(of: .faster)) change the speed"
    return .inform("autoplay is on; \(keys.name(of: .playPause)) pauses, \(speed), \(keys.name(of: .autoplay)) stops")
  }
}

extension Action {
  /// Whether the action may change the run or move the cursor.
  var pausesAutoplay: Bool {
    switch self {
    case .playPause, .slower, .faster, .autoplay, .present, .theme, .help, .legend, .gallery, .rowDown, .rowUp, .nextPane, .previousPane,
      .olderIndexes, .newerIndexes, .inspect, .why, .whyNot, .recovery, .leave, .quit:
      false
    default: true
    }
  }
}
