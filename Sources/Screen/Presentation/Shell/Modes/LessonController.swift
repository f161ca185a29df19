import Lessons
import Runs
import TerminalUI

final class LessonController: ModeController {
  func traits(of screen: ClusterScreen) -> ModeTraits {
    ModeTraits(hasCard: true, showsPage: true, showsExhibit: true, playsOn: screen.lesson?.playsOn(in: screen.session) == true)
  }

  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer? {
    guard let lesson = screen.lesson, let frame = LessonFrame(lesson, input) else { return nil }
    screen.lesson?.reader = frame.reader
    return screen.show(frame, input)
  }

  func handle(_ key: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? {
    // An exercise keeps the reader from stepping back beyond its start.
    if screen.completesNumber(key) && screen.reader?.attempt == nil { return nil }
    let context = screen.context()
    return screen.lesson?.handle(key, count: screen.input.number.repeats, context)
  }

  func answer(with digit: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? { handle(digit, on: &screen) }

  func click(_ hit: HitArea, on screen: inout ClusterScreen) -> [ScreenAction] {
    let context = screen.context()
    guard case .pane = hit.owner, let run = context.source.run else { return [] }
    return screen.lesson?.reader.click(hit.target, in: run, context) ?? []
  }

  func turnWheel(_ action: Action, over pane: Pane?, on screen: inout ClusterScreen) {
    _ = screen.lesson?.reader.scroll.handle(action, movesByRows: true)
  }

  func helpSection(of screen: ClusterScreen) -> HelpSection {
    HelpSection(title: "In this lesson", keyHints: screen.reader?.keyHints(at: screen.session.bookmark) ?? [])
  }

  func footer(of screen: ClusterScreen, _ context: RenderContext) -> [KeyHintSpec] {
    (screen.reader?.footerHints ?? []) + [KeyHintSpec(fixed: ":new", label: "free play"), KeyHintSpec(.leave, label: "quit")]
  }

  func controls(of screen: ClusterScreen, _ maker: ControlMaker) -> [Control] {
    let session = screen.session
    return maker.controls(for: screen.reader?.buttonHints(at: session.bookmark, isPlaying: session.playback.isRunning) ?? [])
  }

  func card(of screen: ClusterScreen) -> LessonCard? { screen.lesson?.card(in: screen.session, screen.context()) }

  func timelineEvents(of screen: ClusterScreen) -> ClosedRange<Int>? {
    guard let reader = screen.reader else { return nil }
    let isExperiment = reader.offersActions || reader.phase(at: screen.session.bookmark) == .away
    return isExperiment ? min(reader.stop.event, screen.cursor)...screen.eventCount : nil
  }
}
