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
    session.isLesson = true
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
    case .propose: StageClient(of: run).write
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
    case .event(let event): return WhyOverlay.open(at: event, run, session.keys)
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

  /// The key that leads back from the panes.
  var wayBack: [KeyHintSpec] { [KeyHintSpec(fixed: "Esc", label: "lesson")] }

  /// Esc returns to the page. The other key asks before it quits.
  func leave(by key: KeyEvent, isStillClosing: Bool, in session: Session) -> [ScreenAction] {
    guard key == .escape else {
      return [.open(ConfirmLeaveOverlay(opening: nil, unsavedCount: 0, lesson: session.title, ignoresQuitKey: isStillClosing))]
    }
    // Only the notice tells a paused lesson from one that has stopped playing.
    return session.playback.autoplay.isOn ? [.focus(.lesson)] : [.clearNotice, .focus(.lesson)]
  }

  /// Has the exercise judge what the reader has done since `before`.
  mutating func review(since before: Run, in session: inout Session) -> [ScreenAction] {
    let keys = session.keys
    return session.withRun { reader.attempt?.review(&$0, since: before, keys) }
  }

  /// Adds what the page hides and points at.
  func describe(in context: inout RenderContext, isShown: Bool, _ selection: Selection) {
    let place = context.source.bookmark
    context.ui.isQuestionOpen = reader.hasOpenQuestion(at: place)
    context.ui.isInExercise = isInExercise
    context.ui.highlights = reader.highlights(at: place)
    guard isShown, let run = context.source.run else { return }
    context.ui.stage = reader.look(at: place, hasSelected: selection.isChosen)
    context.ui.hasSelectedNode = selection.isChosen
    if let start = reader.movementStart(at: place) { context.ui.changesStart = start }
    context.ui.readouts = reader.readouts(at: place)
    context.ui.selectedMessage = reader.attempt?.selectedMessage(in: run)
    context.ui.marksMessage = context.ui.selectedMessage != nil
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
  func hasActed(at place: Bookmark) -> Bool {
    reader.attempt == nil ? reader.phase(at: place) == .away : place.event != reader.stop.event
  }
}

/// A lesson of the course, and the page to open it at.
struct LessonChoice {
  let item: Course.Item
  let playback: LessonPlayback
  let position: Int

  /// - Parameter text: A lesson's name, which may be followed by a page.
  init(_ text: String, in course: Course, _ keys: KeyMap) throws(CommandFailure) {
    let (name, page) = course.lessonAndPage(in: text)
    guard let item = course.item(.lesson, named: name) else {
      let names = course.items(.lesson).map { $0.name }
      let hint = Keyword.hint(for: name, in: names, otherwise: "\(keys.name(of: .gallery)) lists the lessons")
      throw CommandFailure(.impossible, "unknown lesson \"\(name)\"; " + hint)
    }
    self.item = item
    let lesson: Lesson
    do { lesson = try Lesson.parse(item.text, file: item.file) } catch { throw CommandFailure(.impossible, error.description) }
    do { playback = try LessonPlayback(lesson, file: item.file) } catch { throw CommandFailure(.impossible, error.description) }
    do { position = try playback.stop(named: page ?? "1") } catch { throw CommandFailure(.impossible, error.description) }
  }
}
