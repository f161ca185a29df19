import ClusterView
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation

// Space, autoplay and a lesson's playhead all play a simulation at the same pace.
extension ClusterScreen {
  /// The time until the next automatic update, in milliseconds, or nil if the screen is idle.
  public var wakeAfterMilliseconds: Int? {
    if let moving { return stack[moving].wakeAfterMilliseconds }
    if playback.motion != nil { return Pace.frameMilliseconds }
    if isPacing {
      let pace: Pace = scene?.pace ?? Pace(at: run.cluster.time)
      return pace.wakeAfterMilliseconds(on: stretch(from: pace.time), speed: speed, isAnimated: isMovingPicture)
    }
    if playback.autoplay.isRunning && stack.isEmpty {
      // In presenter mode there is an update every second, to redraw the countdown.
      return presenter.isOn ? playback.autoplay.countdownMilliseconds : playback.autoplay.wakeAfterMilliseconds
    }
    return playback.play.isPlaying ? playback.play.wakeAfterMilliseconds : nil
  }

  /// Advances playback and animations.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  public mutating func elapse(milliseconds: Int) -> Bool {
    if let moving { return stack[moving].elapse(milliseconds: milliseconds) }
    if playback.motion != nil { return advanceAnimation(milliseconds: milliseconds) }
    if isPacing { return supervising { $0.advanceScene(milliseconds: milliseconds) } }
    // Hold autoplay while an overlay is open, so that the user can read it.
    if playback.autoplay.isRunning { return stack.isEmpty && advanceAutoplay(milliseconds: milliseconds) }
    let due: Int = playback.play.elapse(milliseconds: milliseconds)
    for _ in 0..<due where playback.play.isPlaying { playback.play.isPlaying = replayOne() && cursor < eventCount }
    return due > 0
  }

  /// The state of playing at the current event, if playback has reached it.
  var scene: Playback.Scene? { playback.scene.flatMap { $0.position == bookmark ? $0 : nil } }

  /// The simulated time to draw. Nil for a still picture of the current event.
  var shownTime: UInt64? { playback.motion?.time ?? (playback.isAnimated ? scene?.pace.time : nil) }

  /// The stack index of the topmost overlay that either updates on a timer or covers the whole screen.
  private var moving: Int? { stack.lastIndex { $0.isFullScreen || $0.wakeAfterMilliseconds != nil } }

  private var isMovingPicture: Bool { playback.isAnimated && playback.hasAnimatedPane }

  /// Whether simulated time is passing.
  private var isPacing: Bool {
    if isReadOnly { return false }
    if playback.autoplay.isRunning { return stack.isEmpty && !playback.autoplay.isWaiting }
    return playback.play.isPlaying || lesson.playhead != nil
  }

  private var speed: Double {
    // Nearly every scenario begins with the same election, so autoplay hurries through it.
    let isOpening: Bool = playback.autoplay.isRunning && lesson.pane == nil && run.previousMilestone(before: run.cursor + 1) == nil
    return playback.play.speed * (lesson.playhead?.speed ?? (isOpening ? 2 : 1))
  }

  /// The input that playback applies next. Nil if it has reached the end of the run or of a lesson's page.
  private var nextInput: Input? {
    if playback.autoplay.isRunning || lesson.playhead != nil {
      let end: Int = lesson.pane.map { $0.nextStop?.event ?? 0 } ?? run.eventCount
      return run.cursor < end && !isAwayFromLesson ? run.input(of: run.cursor + 1) : nil
    }
    return run.isAtLiveHead ? nil : run.input(of: run.cursor + 1) ?? run.nextPlayInput()
  }

  private func stretch(from time: UInt64) -> Pace.Stretch {
    let due: UInt64? =
      switch nextInput {
      case .deliver(let number)?: run.cluster.network.message(number)?.dueAt
      case .tick(nil)?: run.cluster.nextTickAt
      default: nil
      }
    return Pace.Stretch(
      from: time, to: due ?? time, messages: run.cluster.network.messages, tickMicroseconds: run.settings.tickMicroseconds)
  }

  private mutating func advanceScene(milliseconds: Int) -> Bool {
    var current = scene ?? Playback.Scene(position: bookmark, pace: Pace(at: run.cluster.time), headline: PlayingHeadline(eventHeadline))
    let (time, headline): (UInt64, Headline?) = (current.pace.time, current.headline.shown)
    var (budget, count): (Double, Int) = (Double(milliseconds) * speed, 0)
    current.headline.elapse(milliseconds: milliseconds)
    while isPacing, count < Pace.eventCountMax, current.pace.spend(&budget, on: stretch(from: current.pace.time)) {
      count += 1
      if playback.autoplay.isRunning { stepAutoplay() } else if lesson.playhead != nil { advancePlayhead() } else { playOne() }
      guard bookmark != current.position, let record = run.record(of: run.cursor) else { continue }
      let hold: Double = Pace.hold(after: record)
      (current.position, current.pace) = (bookmark, Pace(at: record.time, holding: hold))
      // A delivery without a visible effect, such as a late acknowledgement, must not replace the news of a commit.
      guard !record.isRoutine, record.delivered == nil || !isPacing || run.mainLine(of: run.cursor)?.kind != .neutral else { continue }
      current.headline.add(eventHeadline, isUrgent: hold > 0 || !isPacing)
    }
    playback.scene = current
    return count > 0 || current.headline.shown != headline || (isMovingPicture && current.pace.time != time)
  }

  private var eventHeadline: Headline? { run.headline(run.clusterView(indexes: 1...1, history: MessageHistory(), tallyCount: 0)) }

  private mutating func playOne() {
    if run.isAtLiveHead {
      playback.play.isPlaying = false
      return
    }
    let record: EventRecord = run.playForward()
    if !record.violations.isEmpty { stopForViolation(record) }
    revalidateSelection()
  }

  /// Moves to the next event of a read-only source.
  ///
  /// - Returns: Whether playback should go on, which it doesn't at a violation.
  mutating func replayOne() -> Bool {
    seek(to: cursor + 1)
    return source.headline(ClusterView())?.tone != .violation
  }
}
