import Lessons
import Runs
import Simulation

// How a lesson takes its place on the screen.
extension LessonMode: ScreenMode {
  private static let wayBack: [KeyHintSpec] = [KeyHintSpec(fixed: "Esc", label: "lesson")]

  func traits(in session: Session, _ context: ModeContext) -> ModeTraits? {
    guard context.focus.pane == .lesson else { return nil }
    var traits = ModeTraits(hasCard: true, showsPage: true, ownKeys: LessonReader.readingHints, playsOn: playsOn(in: session))
    // An exercise keeps the reader from stepping back beyond its start.
    traits.takesNumberedKeys = reader.attempt != nil
    return traits
  }

  func adjust(_ rules: inout ModeRules, in session: Session) {
    rules.extraActions = exerciseActions
    rules.wayBack = Self.wayBack
    rules.page = reader.page(at: session.bookmark)
    rules.highlights = reader.stop.highlights
    rules.exercise = reader.stop.exercise
    rules.isInExercise = isInExercise
    rules.hidesFuture = true
    rules.canStackPanes = false
    rules.hasPlayStage = false
  }

  func keys(in session: Session) -> ModeKeys {
    let waysOut = [KeyHintSpec(fixed: ":new", label: "free play"), KeyHintSpec(.leave, label: "quit")]
    let help = HelpSection(title: "In this lesson", keyHints: reader.keyHints(at: session.bookmark))
    return ModeKeys(help: help, footer: reader.footerHints + waysOut)
  }

  mutating func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? {
    switch input {
    case .press(let press): return handle(press.key, count: press.count, context)
    case .click(let hit):
      guard case .pane = hit.owner, let run = context.source.run else { return [] }
      return reader.click(hit.target, in: run, context)
    case .wheel(let action, _, _):
      _ = reader.scroll.handle(action, movesByRows: true)
      return []
    }
  }

  mutating func layOut(_ input: FrameInput) -> AnyModeFrame? {
    let exhibit = reader.exhibitPicture(input.context)
    guard let frame = LessonFrame(self, input, exhibit: exhibit) else { return nil }
    reader = frame.reader
    return AnyModeFrame(frame)
  }

  mutating func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? {
    switch event {
    case .key: nil
    case .main(let action): perform(action, in: &session)
    case .escape: escape(in: session)
    case .action(let action): intercept(action, in: &session)
    }
  }

  private mutating func intercept(_ action: ScreenAction, in session: inout Session) -> [ScreenAction]? {
    switch action {
    case .startAutoplay: return reader.attempt == nil ? session.autoplayFromHere : [.problem("An exercise has no recorded events to play.")]
    case .saveProgress: if reader.record(in: &session.progress, origin: session.origin) { session.hasNewProgress = true }
    case .recallProgress: reader.recall(session.progress.solved)
    default: return reader.intercept(action, in: &session)
    }
    return []
  }
}

extension LessonMode: HostedMode {
  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? {
    maker.controls(for: reader.buttonHints(at: session.bookmark, isPlaying: session.playback.isRunning))
  }

  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? {
    let isExperiment = reader.offersActions || reader.phase(at: session.bookmark) == .away
    return isExperiment ? min(reader.stop.event, session.cursor)...session.source.eventCount : nil
  }

  func speech(in session: Session, _ context: ModeContext) -> ModeSpeech? {
    let message = session.run.flatMap { reader.attempt?.selectedMessage(in: $0) }
    return ModeSpeech(hasActed: hasActed(at: session.bookmark), selectedMessage: message)
  }

  func card(in session: Session, _ context: RenderContext) -> LessonCard? {
    session.run.map { LessonCardBuilder(reader: reader, run: $0, context: context, isPlaying: session.playback.isRunning).card }
  }

  /// The link to the page. Nil in a terminal, and if the reader has reached a state that the link would not show.
  func link(in session: Session) -> String? {
    guard let address = session.preferences.pageAddress, case .lesson(let name)? = session.origin else { return nil }
    let hasSolved = reader.attempt?.isSolved == true || reader.attempt?.earlierToken != nil
    if hasSolved || hasActed(at: session.bookmark) { return nil }
    return "\(address)#lesson/\(name)" + (reader.position > 0 ? "/\(reader.position + 1)" : "")
  }

  /// Whether the reader has begun an experiment, or an attempt at the exercise.
  private func hasActed(at place: Bookmark) -> Bool {
    reader.attempt == nil ? reader.phase(at: place) == .away : place.event != reader.stop.event
  }
}
