import Raft
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI
import TextFormats

extension ClusterScreen {
  /// Creates a screen that shows the first page of a lesson.
  public init(lesson playback: LessonPlayback, themeName: String, themeNames: [String], isMouseOn: Bool, keyMap: KeyMap) {
    self.init(
      run: playback.run, themeName: themeName, themeNames: themeNames, isMouseOn: isMouseOn, keyMap: keyMap,
      scenarioTitle: playback.lesson.title)
    lesson.pane = LessonPane(playback)
    perform([.focus(.lesson)])
    showStop()
  }

  /// Turns to a lesson page. If the user has left the lesson to experiment, returns to the current page instead.
  mutating func turn(toStop position: Int) {
    guard let page = lesson.pane else { return }
    if playback.autoplay.isOn { playback.autoplay.isPaused = true }
    let stop = isAwayFromLesson ? page.position : position
    lesson.pane?.turn(to: stop)
    showStop()
  }

  /// Moves forward or back in the lesson.
  mutating func read(_ step: LessonNavigation) {
    guard let page = lesson.pane, let stop = page.stop else { return }
    if playback.autoplay.isOn { playback.autoplay.isPaused = true }
    switch step {
    case .back where run.cursor > stop.event:
      run.seek(to: run.cursor - 1)
      showNewest()
    case .back: turn(toStop: page.position - 1)
    case .playOrPause where lesson.playhead != nil: return
    case .oneEvent where run.cursor < page.nextStop?.event ?? 0: showNextEvent(milliseconds: Motion.defaultMilliseconds)
    default: playToNextPage(to: page.nextStop)
    }
  }

  private mutating func playToNextPage(to next: LessonStop?) {
    guard let page = lesson.pane, let next else {
      if let name = lesson.pane?.nextLesson?.name { openLesson(name) }
      return
    }
    if !isAnimationEnabled || lesson.playhead != nil || run.cursor >= next.event {
      turn(toStop: page.position + 1)
      return
    }
    let playhead = LessonPlayhead(eventCount: next.event - run.cursor)
    lesson.playhead = playhead
    showNextEvent(milliseconds: playhead.interval * 7 / 10)
  }

  /// Plays the lesson's next event. If all events leading up to the next page have been played, turns to that page instead.
  mutating func advancePlayhead() {
    guard let page = lesson.pane, let next = page.nextStop, run.cursor < next.event, !isAwayFromLesson else {
      lesson.playhead = nil
      if let page = lesson.pane, !isAwayFromLesson { turn(toStop: page.position + 1) }
      return
    }
    lesson.playhead?.wait()
    showNextEvent(milliseconds: (lesson.playhead?.interval ?? 0) * 7 / 10)
  }

  private mutating func showNextEvent(milliseconds: Int) {
    let record = showing(milliseconds: milliseconds) { $0.stepForward() }
    notice = Notice(text: ":\(Command(for: record.input))", kind: .command)
    showNewest()
  }

  /// Replaces the run with a built-in lesson.
  mutating func openLesson(_ name: String) {
    guard let lesson = BuiltInLesson.named(name) else {
      problem(
        "unknown lesson \"\(name)\"; "
          + Keyword.hint(for: name, in: BuiltInLesson.all.map { $0.name }, otherwise: "\(keyName(of: .gallery)) lists the lessons"))
      return
    }
    do {
      let parsed: Lesson
      do { parsed = try lesson.lesson() } catch { return problem("\(error)") }
      let playback = try LessonPlayback(parsed, file: name)
      let before = self
      if refuseIfLive() { return }
      self = ClusterScreen(
        lesson: playback, themeName: preferences.themeName, themeNames: preferences.themeNames, isMouseOn: preferences.isMouseOn,
        keyMap: keyMap)
      copySettings(of: before)
      if before.playback.autoplay.isOn { autoplay(true) }
    } catch { problem("\(error)") }
  }

  /// Plays the introductory tour.
  mutating func startTour() {
    playback.autoplay.isOn = true
    replaceRun(from: .lesson("tour"))
  }

  mutating func showStop() {
    guard let page = lesson.pane, let stop = page.stop else { return }
    saveProgress(in: page)
    run.checkout(0, at: stop.event)
    playback.play.isPlaying = false
    focus.lowerPane =
      switch stop.pane {
      case .messages: .messages
      case .votes: .votes
      case .events: .events
      }
    let commands = stop.commands.map { ":\($0)" }.joined(separator: "  ")
    notice = Notice(
      text: commands.isEmpty
        ? "Press \(keyName(of: .choose)) to continue, or experiment with other keys first."
        : commands, kind: .command)
    showNewest()
  }
}
