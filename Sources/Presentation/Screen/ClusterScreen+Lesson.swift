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
      lesson: playback, Course.builtInLessons.first { $0.title == playback.lesson.title },
      Preferences(themeName: themeName, themeNames: themeNames, keyMap: keyMap, isMouseOn: isMouseOn))
  }

  /// - Parameter item: The lesson's entry in the course, if it has one.
  private init(lesson playback: LessonPlayback, _ item: Course.Item?, _ preferences: Preferences) {
    self.init(SimulationSource(playback.run), preferences, title: playback.lesson.title)
    lesson.run = playback.run
    origin = item.map { .lesson($0.name) }
    lesson.pane = LessonPane(playback, next: item.flatMap { preferences.course.lesson(after: $0) })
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
    case .oneEvent where run.cursor < page.nextStop?.event ?? 0: note(showing { $0.stepForward() })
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
    lesson.playhead = LessonPlayhead(eventCount: next.event - run.cursor)
  }

  /// Plays the lesson's next event, and turns the page once all events leading up to it have been played.
  mutating func advancePlayhead() {
    guard let page = lesson.pane, let next = page.nextStop, !isAwayFromLesson else {
      lesson.playhead = nil
      return
    }
    if run.cursor < next.event { note(run.stepForward()) }
    guard run.cursor >= next.event else { return }
    lesson.playhead = nil
    turn(toStop: page.position + 1)
  }

  private mutating func note(_ record: EventRecord) {
    notice = Notice(text: ":\(Command(for: record.input))", kind: .command)
    showNewest()
  }

  /// Shows a page of the open lesson, by its position in ``LessonPlayback/stops``.
  public mutating func show(stop position: Int) {
    lesson.pane?.turn(to: position)
    showStop()
  }

  /// Moves to an event. In a lesson, also turns to the page that the event belongs to.
  public mutating func show(event: Int) {
    guard let page = lesson.pane else { return seek(to: event) }
    show(stop: page.stops.lastIndex { $0.event <= event } ?? 0)
    if event != cursor { run.checkout(0, at: event) }
    showNewest()
  }

  /// Replaces the run with a lesson of the course. Its name may be followed by a page.
  package mutating func openLesson(_ text: String) {
    let (name, page): (String, String?) = course.lessonAndPage(in: text)
    guard let item = course.item(.lesson, named: name) else {
      let names: [String] = course.items(.lesson).map { $0.name }
      problem("unknown lesson \"\(name)\"; " + Keyword.hint(for: name, in: names, otherwise: "\(keyName(of: .gallery)) lists the lessons"))
      return
    }
    let (parsed, played): (Lesson, LessonPlayback)
    do { parsed = try Lesson.parse(item.text, file: item.file) } catch { return problem(error.description) }
    do { played = try LessonPlayback(parsed, file: item.file) } catch { return problem(error.description) }
    var position: Int = 0
    if let page {
      do { position = try played.stop(named: page) } catch { return problem(error.description) }
    }
    let before = self
    if refuseIfLive() { return }
    self = ClusterScreen(lesson: played, item, preferences)
    copySettings(of: before)
    if position > 0 { show(stop: position) }
    if before.playback.autoplay.isOn && exercise == nil { autoplay(true) }
  }

  /// Plays the introductory tour.
  mutating func startTour() {
    playback.autoplay.isOn = true
    replaceRun(from: .lesson("tour"))
  }

  mutating func showStop() {
    guard let page = lesson.pane, let stop = page.stop else { return }
    if stop.exercise == nil { saveProgress(in: page) }
    run.checkout(0, at: stop.event)
    playback.play.isPlaying = false
    focus.lowerPane =
      switch stop.pane {
      case .messages: .messages
      case .votes: .votes
      case .events: .events
      }
    if let exercise {
      beginAttempt(at: exercise)
      let text: String = "Your turn. Keys act on the selected node, and \(keyName(of: .back)) steps back."
      notice = Notice(text: text, kind: .information)
      return
    }
    let commands = stop.commands.map { ":\($0)" }.joined(separator: "  ")
    notice = Notice(
      text: commands.isEmpty
        ? "Press \(keyName(of: .choose)) to continue, or experiment with other keys first."
        : commands, kind: .command)
    showNewest()
  }
}
