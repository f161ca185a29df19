import ClusterView
import Explanations
import Narration
import Raft
import Runs
import Simulation

extension Playback {
  /// What else is on the screen while time passes.
  struct Surroundings {
    let keys: KeyMap
    /// Autoplay and a page's movement wait while an overlay is open, so that the user can read it.
    let hasOverlay: Bool
    /// Whether autoplay turns pages instead of playing events.
    let turnsPages: Bool
    let showsCountdown: Bool
    /// False on a lesson's page, which has its own text.
    let showsHeadline: Bool
  }

  /// Nearly every scenario begins with the same election, so autoplay hurries through it.
  private static let openingSpeed: Double = 2
  private static let glideMilliseconds: Double = 400

  private var isGliding: Bool { scene.map { $0.restProgress < 1 } ?? false }

  /// The time until the next update, in milliseconds, or nil if nothing is playing.
  func wakeAfterMilliseconds(of run: Run?, _ around: Surroundings) -> Int? {
    if motion != nil || isGliding { return Pace.frameMilliseconds }
    if let run, isPacing(around) {
      let pace = scene(at: run.bookmark)?.pace ?? Pace(at: run.cluster.time)
      return pace.wakeAfterMilliseconds(on: stretch(from: pace.time, in: run), speed: speed(in: run), isAnimated: isMovingPicture)
    }
    if autoplay.isRunning && !around.hasOverlay {
      return around.showsCountdown ? autoplay.countdownMilliseconds : autoplay.wakeAfterMilliseconds
    }
    return play.isPlaying ? play.wakeAfterMilliseconds : nil
  }

  /// Lets time pass in a simulation.
  mutating func elapse(milliseconds: Int, in run: inout Run, _ around: Surroundings) -> Update {
    if let hasArrived = motion?.elapse(milliseconds: milliseconds) {
      if hasArrived { motion = nil }
      return Update(needsRedraw: true)
    }
    let hasGlided = glide(milliseconds: milliseconds)
    if isPacing(around) {
      let update = advanceScene(milliseconds: milliseconds, in: &run, around)
      return Update(needsRedraw: update.needsRedraw || hasGlided, actions: update.actions)
    }
    if hasGlided { return Update(needsRedraw: true) }
    if let waiting = countDown(milliseconds: milliseconds, around) { return waiting }
    return Update(needsRedraw: true, actions: [.read(.autoplay)])
  }

  /// Moves the tokens on toward their resting places, and returns whether they were on their way.
  private mutating func glide(milliseconds: Int) -> Bool {
    guard let progress = scene?.restProgress, progress < 1 else { return false }
    scene?.restProgress = min(progress + Double(milliseconds) / Self.glideMilliseconds, 1)
    return true
  }

  /// Lets time pass in a source that has no simulated time, and so plays at a fixed rate.
  mutating func elapse(milliseconds: Int, replaying source: any EventSource, _ around: Surroundings) -> Update {
    if autoplay.isRunning {
      if let waiting = countDown(milliseconds: milliseconds, around) { return waiting }
      if source.isAtEnd { return Update(needsRedraw: true, actions: [endAutoplay(around.keys, canContinue: false)]) }
      let next = source.next
      autoplay.isPaused = next.isAtViolation
      autoplay.wait(next.autoplayStep, speed: play.speed)
      return Update(needsRedraw: true, actions: [.go(to: next.bookmark), .showNewest])
    }
    let dueCount = play.elapse(milliseconds: milliseconds)
    guard dueCount > 0 else { return Update() }
    var current = source
    for _ in 0..<dueCount where play.isPlaying {
      current = current.next
      play.isPlaying = !current.isAtViolation && !current.isAtEnd
    }
    return Update(needsRedraw: true, actions: [.go(to: current.bookmark)])
  }

  /// Counts down autoplay's pause. Returns nil once the next step is due.
  private mutating func countDown(milliseconds: Int, _ around: Surroundings) -> Update? {
    let secondsBefore = autoplay.secondsLeft
    if !around.hasOverlay && autoplay.elapse(milliseconds: milliseconds) { return nil }
    return Update(needsRedraw: around.showsCountdown && autoplay.secondsLeft != secondsBefore)
  }

  private mutating func endAutoplay(_ keys: KeyMap, canContinue: Bool) -> ScreenAction {
    autoplay = Autoplay()
    let more = canContinue ? ", \(keys.name(of: .playPause)) continues the simulation" : ""
    return .inform("end of the run; \(keys.name(of: .autoplay)) replays it\(more)")
  }

  /// Whether simulated time is passing.
  private func isPacing(_ around: Surroundings) -> Bool {
    if movement != nil { return !around.hasOverlay }
    if autoplay.isRunning { return !around.hasOverlay && !around.turnsPages }
    return play.isPlaying
  }

  private func speed(in run: Run) -> Double {
    if let movement { return play.speed * movement.speed }
    let isOpening = autoplay.isRunning && run.previousMilestone(before: run.cursor + 1) == nil
    return isOpening ? play.speed * Self.openingSpeed : play.speed
  }

  /// The input that playback applies next. Only the Play key and an action's sequel make new events.
  private func nextInput(in run: Run) -> Input? {
    if movement?.action != nil { return run.nextStepInput() }
    if let recorded = run.input(of: run.cursor + 1) { return recorded }
    return play.isPlaying && !run.isAtLiveHead ? run.nextPlayInput() : nil
  }

  private func stretch(from time: UInt64, in run: Run) -> Pace.Stretch {
    let due: UInt64? =
      switch nextInput(in: run) {
      case .deliver(let number)?: run.cluster.network.message(number)?.dueAt
      case .tick(nil)?: run.cluster.nextTickAt
      default: nil
      }
    return Pace.Stretch(
      from: time, to: due ?? time, messages: run.messagesInFlight, tickMicroseconds: run.settings.tickMicroseconds,
      isRoutine: news.isResending && movement == nil)
  }

  /// Advances simulated time, and plays the events that fall due.
  private mutating func advanceScene(milliseconds: Int, in run: inout Run, _ around: Surroundings) -> Update {
    var current = scene(at: run.bookmark) ?? Scene(at: run)
    let timeBefore = current.pace.time
    let isPageMoving = movement != nil
    let action = movement?.action
    var budget = Double(milliseconds) * speed(in: run)
    var update = Update()
    for _ in 0..<Pace.eventCountMax {
      guard isPacing(around), current.pace.spend(&budget, on: stretch(from: current.pace.time, in: run)) else { break }
      let place = run.bookmark
      update.actions += playEvent(in: &run, around.keys)
      update.needsRedraw = true
      let hasNews = run.bookmark != place && news.follow(from: place, in: run)
      current.move(toCursorOf: run)
      if hasNews && around.showsHeadline { current.pace.allowReading(haste: speed(in: run) / play.speed) }
      let endsPage = isPageMoving && movement == nil
      if endsPage, let action { news.tell(resultOf: action, in: run) }
      let standsStill = endsPage || (isPacing(around) && current.pace.hold >= Self.glideMilliseconds)
      if standsStill && isMovingPicture { current.restProgress = 0 }
    }
    scene = current
    if isMovingPicture && current.pace.time != timeBefore { update.needsRedraw = true }
    return update
  }

  private mutating func playEvent(in run: inout Run, _ keys: KeyMap) -> [ScreenAction] {
    if let end = movement?.end {
      if run.cursor < end, let input = nextInput(in: run) { run.apply(input) }
      if run.cursor >= end { movement = nil }
      return [.showNewest]
    }
    if autoplay.isRunning {
      if run.isAtHead { return [endAutoplay(keys, canContinue: true)] }
      let record = run.stepForward()
      let stop = Self.stop(after: record, in: run)
      autoplay.isPaused = !stop.isEmpty
      return [.echo(":\(Command(for: record.input))"), .showNewest] + stop
    }
    if run.isAtLiveHead {
      play.isPlaying = false
      return []
    }
    let record = run.playForward()
    let stop = Self.stop(after: record, in: run)
    play.isPlaying = stop.isEmpty
    return stop
  }

  private static func stop(after record: EventRecord, in run: Run) -> [ScreenAction] {
    ScreenAction.stopping(atWatchIn: run, after: record.number - 1) + ScreenAction.stopping(at: record.violations.first)
  }
}

extension Playback.Scene {
  fileprivate mutating func move(toCursorOf run: Run) {
    guard run.bookmark != position, let record = run.record(of: run.cursor) else { return }
    position = run.bookmark
    pace = Pace(at: record.time, holding: Pace.hold(after: record))
  }
}

extension EventSource {
  fileprivate var next: any EventSource { moved(to: Bookmark(branch: bookmark.branch, event: bookmark.event + 1)) }
  fileprivate var isAtEnd: Bool { bookmark.event >= eventCount }
  fileprivate var isAtViolation: Bool { headline?.tone == .violation }
  var autoplayStep: Autoplay.StepKind { milestone(before: bookmark.event + 1) == bookmark.event ? .milestone : .event }
}
