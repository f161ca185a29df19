import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Starts or stops autoplay. Playback begins at the current event, or at the start of the run if the current event is the last one.
  public mutating func autoplay(_ isOn: Bool) {
    playback.play.isPlaying = false
    playback.autoplay = Autoplay()
    guard isOn else {
      notice = Notice(text: "autoplay is off", kind: .information)
      return
    }
    if exercise != nil { return problem("An exercise has no recorded events to play.") }
    if lesson.pane == nil && cursor == eventCount { seek(to: 0) }
    guard lesson.pane != nil || cursor < eventCount else {
      problem("there are no events to play; :open NAME opens a scenario")
      return
    }
    playback.autoplay.isOn = true
    notice = Notice(text: autoplayText, kind: .information)
    showNewest()
    waitForAutoplay()
  }

  private var autoplayText: String {
    "autoplay is on; \(keyName(of: .playPause)) pauses, \(keyName(of: .slower)) and \(keyName(of: .faster)) change the speed, "
      + "\(keyName(of: .autoplay)) stops"
  }

  /// Pauses or resumes autoplay.
  mutating func toggleAutoplayPause() {
    playback.autoplay.isPaused.toggle()
    notice = Notice(
      text: playback.autoplay.isPaused ? "paused; \(keyName(of: .playPause)) continues" : autoplayText, kind: .information)
    if !playback.autoplay.isPaused { waitForAutoplay() }
  }

  /// Pauses autoplay if the user's action changes the run or moves the cursor.
  mutating func pauseAutoplay(for action: Action) {
    guard playback.autoplay.isRunning else { return }
    switch action {
    case .playPause, .slower, .faster, .autoplay, .present, .theme, .help, .legend, .gallery, .rowDown, .rowUp, .nextPane, .previousPane,
      .olderIndexes, .newerIndexes, .inspect, .why, .whyNot, .recovery, .leave, .quit:
      return
    default: playback.autoplay.isPaused = true
    }
  }

  /// Whether the user has left the current lesson page by switching branches or moving the cursor.
  var isAwayFromLesson: Bool { lesson.pane?.isAway(bookmark) ?? false }

  /// Counts down the pause after a step.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  mutating func advanceAutoplay(milliseconds: Int) -> Bool {
    let seconds: Int? = playback.autoplay.secondsLeft
    guard playback.autoplay.elapse(milliseconds: milliseconds) else { return presenter.isOn && playback.autoplay.secondsLeft != seconds }
    // Leave the next event of a simulation to be played at its pace.
    let isAtEnd: Bool = cursor >= lesson.pane.map { $0.nextStop?.event ?? 0 } ?? eventCount
    if isReadOnly || isAtEnd { stepAutoplay() } else { playback.scene = nil }
    return true
  }

  /// Advances autoplay by one step and schedules the next step.
  mutating func stepAutoplay() {
    if lesson.pane != nil { stepLesson() } else { stepRun() }
    showNewest()
    if playback.autoplay.isRunning { waitForAutoplay() }
  }

  private mutating func stepRun() {
    guard cursor < eventCount else {
      let more = isReadOnly ? "" : ", \(keyName(of: .playPause)) continues the simulation"
      return endAutoplay("end of the run; \(keyName(of: .autoplay)) replays it\(more)")
    }
    if isReadOnly {
      playback.autoplay.isPaused = !replayOne()
      return
    }
    let record = run.stepForward()
    notice = Notice(text: ":\(Command(for: record.input))", kind: .command)
    if !record.violations.isEmpty {
      stopForViolation(record)
      playback.autoplay.isPaused = true
    }
  }

  /// Plays the lesson's next event, and turns the page when the cursor reaches the next page's event.
  private mutating func stepLesson() {
    guard let page = lesson.pane, let stop = page.stop else { return }
    if isAwayFromLesson {
      showStop()
    } else if let next = page.nextStop {
      if run.cursor < next.event {
        let record = run.stepForward()
        notice = Notice(text: ":\(Command(for: record.input))", kind: .command)
      }
      guard run.cursor >= next.event else { return }
      lesson.pane?.turn(to: page.position + 1)
      showStop()
    } else {
      run.checkout(0, at: stop.event)
      endAutoplay("end of the lesson")
    }
  }

  private mutating func endAutoplay(_ text: String) {
    playback.autoplay = Autoplay()
    notice = Notice(text: text, kind: .information)
  }

  /// Schedules the next autoplay step, leaving enough time to read what is on the screen.
  private mutating func waitForAutoplay() { playback.autoplay.wait(stay, speed: playback.play.speed) }

  private var stay: Autoplay.StepKind {
    if let stop = lesson.pane?.stop, !isAwayFromLesson, run.cursor == stop.event {
      let texts = stop.paragraphs.map { $0.text } + (stop.question.map { [$0.text] + $0.options.map { $0.text } } ?? [])
      let words = texts.reduce(0) { $0 + $1.split(separator: " ").count }
      return .text(words: words, isQuestion: stop.question != nil)
    }
    return !isReadOnly ? .paced : source.milestone(before: cursor + 1) == cursor ? .milestone : .event
  }
}
