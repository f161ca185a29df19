import Raft
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Opens a lesson at its first stop.
  public init(lesson playback: LessonPlayback, themeName: String, themeNames: [String], isMouseOn: Bool, keyMap: KeyMap) {
    self.init(
      run: playback.run, themeName: themeName, themeNames: themeNames, isMouseOn: isMouseOn, keyMap: keyMap,
      scenarioTitle: playback.lesson.title)
    lesson = LessonPane(playback)
    carryOut([.focus(.lesson)])
    showStop()
  }

  /// Shows a stop. After free play the first key leads back to where the reader was.
  mutating func turn(toStop position: Int) {
    guard let lesson else { return }
    if autoplay.isOn { autoplay.isPaused = true }
    let stop = isAwayFromLesson ? lesson.position : position
    self.lesson?.turn(to: stop)
    showStop()
  }

  /// Goes on in the lesson, or back.
  mutating func read(_ step: ReadingStep) {
    guard let lesson, let stop = lesson.stop else { return }
    if autoplay.isOn { autoplay.isPaused = true }
    switch step {
    case .back where run.cursor > stop.event:
      run.seek(to: run.cursor - 1)
      showNewest()
    case .back: turn(toStop: lesson.position - 1)
    case .playOrPause where passage != nil: return
    case .oneEvent where run.cursor < lesson.nextStop?.event ?? 0: showNextEvent(milliseconds: Motion.usualMilliseconds)
    default: playOn(to: lesson.nextStop)
    }
  }

  private mutating func playOn(to next: LessonStop?) {
    guard let lesson, let next else {
      if let name = lesson?.nextLesson?.name { openLesson(name) }
      return
    }
    if !hasMotion || passage != nil || run.cursor >= next.event {
      turn(toStop: lesson.position + 1)
      return
    }
    let passage = Passage(eventCount: next.event - run.cursor)
    self.passage = passage
    showNextEvent(milliseconds: passage.interval * 7 / 10)
  }

  /// Goes on with what plays up to the next text of the lesson.
  mutating func stepPassage() {
    guard let lesson, let next = lesson.nextStop, run.cursor < next.event, !isAwayFromLesson else {
      passage = nil
      if let lesson, !isAwayFromLesson { turn(toStop: lesson.position + 1) }
      return
    }
    passage?.wait()
    showNextEvent(milliseconds: (passage?.interval ?? 0) * 7 / 10)
  }

  private mutating func showNextEvent(milliseconds: Int) {
    let record = showing(milliseconds: milliseconds) { $0.stepForward() }
    notice = Notice(text: ":\(Command(for: record.input))", kind: .command)
    showNewest()
  }

  /// Opens a built-in lesson in place of what runs.
  mutating func openLesson(_ name: String) {
    guard let lesson = BuiltInLesson.named(name) else {
      problem("\(name) is no lesson; there are \(BuiltInLesson.all.map(\.name).joined(separator: ", "))")
      return
    }
    do {
      let playback = try LessonPlayback(try lesson.lesson(), file: name)
      let before = self
      if keepsToCluster() { return }
      self = ClusterScreen(lesson: playback, themeName: themeName, themeNames: themeNames, isMouseOn: isMouseOn, keyMap: keyMap)
      keepChoices(of: before)
      if before.autoplay.isOn { autoplay(true) }
    } catch { problem("\(error)") }
  }

  mutating func showStop() {
    guard let lesson, let stop = lesson.stop else { return }
    keepProgress(in: lesson)
    run.checkout(0, at: stop.event)
    play.isPlaying = false
    let commands = stop.commands.map { ":\($0)" }.joined(separator: "  ")
    notice = Notice(
      text: commands.isEmpty
        ? "\(keyName(of: .choose)) plays on to the next text. Any other key acts on the cluster; \(keyName(of: .choose)) then returns to the lesson."
        : commands, kind: .command)
    showNewest()
  }
}
