import ClusterView
import Explanations
import Lessons
import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// An open lesson. It fills the screen while its card has the focus, and waits behind the panes otherwise.
struct LessonMode: Sendable {
  @Boxed var reader: LessonReader

  /// - Parameter item: The lesson's entry in the course, if it has one.
  init(_ playback: LessonPlayback, _ item: Course.Item?, in session: inout Session) {
    let course = session.preferences.course
    reader = LessonReader(playback, chapter: item.flatMap(course.chapterTitle), next: item.flatMap(course.lesson(after:)))
    session.prefersPaperNames = true
    session.origin = item.map { .lesson($0.name) }
  }

  /// Whether the reader is working on an exercise, which staging and the forecast would solve for them.
  var isInExercise: Bool { reader.attempt?.isSolved == false }

  /// The actions of an exercise, which work among the panes too.
  var exerciseActions: [Action] { reader.attempt == nil ? [] : ExerciseAttempt.bindings.map { $0.action } }

  /// Returns nil if the key is left to the global table.
  mutating func handle(_ key: KeyEvent, count: Int?, _ context: RenderContext) -> [ScreenAction]? {
    guard let run = context.source.run else { return nil }
    if reader.offersActions, count == nil, let actions = pressButton(key, in: run, context) { return actions }
    let action = reader.action(for: key, at: run.bookmark, context.keys)
    return reader.handle(KeyPress(key: key, action: action, count: count), in: run, context)
  }

  /// The page's buttons name no node, so they find their own.
  private func pressButton(_ key: KeyEvent, in run: Run, _ context: RenderContext) -> [ScreenAction]? {
    let isSelectedRunning = run.cluster.running(context.ui.selectedNode) != nil
    return switch context.keys.action(for: key, in: .lesson) {
    case .propose: context.isButton ? StageClient(of: run).write : StageClient(of: run).writePrompt
    case .restart where isSelectedRunning: run.firstCrashedNode.map { [.apply(.restart($0))] }
    default: nil
    }
  }

  /// Whether an action plays on to its result. In an exercise, the reader decides every step.
  func playsOn(in session: Session) -> Bool {
    reader.offersActions || (session.preferences.isHosted && reader.attempt == nil)
  }

  /// Answers "why" for a page at rest. Returns nil anywhere else.
  private func explainPage(in session: Session) -> [ScreenAction]? {
    guard let run = session.run, reader.attempt == nil, reader.phase(at: run.bookmark) == .resting else { return nil }
    switch PageSubject(of: reader.stop, news: run.news(since: reader.stop.firstEvent), in: run) {
    case .event(let event): return WhyOverlay.open(at: event, in: run, session.context(nil, keys: session.keys))
    case .stalledEntry: return [.main(.whyNot)]
    case .terms(let terms):
      let names = PictureNames(for: run.settings)
      let definitions = terms.map { "\($0.word): \(names.applied(to: $0.text))" }
      let rules = terms[0].rules(fastPath: run.settings.fastPath).prefix(1).map { $0.citation }
      let paragraphs = [definitions[0]] + rules + definitions.dropFirst()
      return [.open(TextOverlay(title: "Why: \(reader.stop.title)", text: paragraphs.joined(separator: "\n\n")))]
    }
  }

  /// Returns nil if the action is left to the global table.
  mutating func perform(_ action: Action, in session: inout Session) -> [ScreenAction]? {
    if action == .why { return explainPage(in: session) }
    guard exerciseActions.contains(action) else { return nil }
    reader.scroll = CardScroll()
    let keys = session.keys
    return [.focus(.lesson)] + session.withRun { reader.attempt?.perform(action, in: &$0, keys) }
  }

  /// Esc returns to the page.
  func escape(in session: Session) -> [ScreenAction] {
    // Only the notice tells a paused lesson from one that has stopped playing.
    session.playback.autoplay.isOn ? [.focus(.lesson)] : [.clearNotice, .focus(.lesson)]
  }

  /// Has the exercise judge what the reader has done in the step.
  mutating func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] {
    guard step.isSameRun, let before = step.runBefore, reader.stop.exercise == step.exercise else { return [] }
    let keys = session.keys
    return session.withRun { reader.attempt?.review(&$0, since: before, keys) }
  }

  /// Adds what the page hides and points at.
  func describe(in context: inout RenderContext, of session: Session, isInFront: Bool) {
    let selection = session.selection
    let place = context.source.bookmark
    context.ui.isQuestionOpen = reader.hasOpenQuestion(at: place)
    context.ui.hasQuestionAhead = reader.hasQuestionAhead(of: place)
    context.ui.isInExercise = isInExercise
    context.ui.highlights = reader.highlights(at: place)
    guard isInFront, let run = context.source.run else { return }
    context.ui.stage = reader.look(at: place, hasSelected: selection.isChosen)
    context.ui.hasSelectedNode = selection.isChosen
    if let start = reader.movementStart(at: place) { context.ui.changesStart = start }
    context.ui.readouts = reader.readouts(at: place)
    context.ui.selectedMessage = reader.attempt?.selectedMessage(in: run)
    context.ui.marksMessage = context.ui.selectedMessage != nil
  }
}
