import ClusterView
import Lessons
import Raft
import Runs
import Simulation

/// An open lesson or talk: the reader's page, answers and attempts. Its own events are one branch of the run that its methods take.
struct LessonReader: Sendable {
  /// Where the cursor is, relative to the page.
  enum Phase: Hashable, Sendable {
    /// Within the page's movement, which may be paused.
    case moving
    case resting
    /// The reader is experimenting, or has travelled to an event of another page.
    case away
  }

  let title: String
  /// Whether the pages are the slides of a scenario.
  let isTalk: Bool
  /// The chapter of the course that the lesson belongs to.
  let chapter: String?
  let stops: [LessonStop]
  let steadiness: LessonSteadiness
  /// The lesson's events, without the reader's branches.
  let recordedRun: Run
  /// The branch that has those events. Only a talk that the user has written or revised can be on another than the first.
  var branch: Branch.ID
  /// In a lecture, how many slides the other items have.
  var lecture: (before: Int, after: Int)?
  /// Nil after the last lesson of the course, and for a lesson that is not in it.
  let nextLesson: Course.Item?
  /// The index of the current page in `stops`.
  private(set) var position: Int = 0
  /// The option that the reader chose for each question, by page index.
  var answers: [Int: Int] = [:]
  var scroll = CardScroll()
  var exhibitScroll = CardScroll()
  /// Whether a speaker came to the slide by steps, which have news of their own.
  var wasSteppedTo: Bool = false
  /// Kept between frames, because it may run a whole race.
  var lastExhibit: ExhibitPicture?
  private var attempts: [Int: ExerciseAttempt] = [:]

  init(_ playback: LessonPlayback, chapter: String?, next: Course.Item?) {
    title = playback.lesson.title
    isTalk = false
    stops = playback.stops
    steadiness = LessonSteadiness(stops, in: playback.run)
    recordedRun = playback.run
    branch = 0
    self.chapter = chapter
    nextLesson = next
    for (position, stop) in stops.enumerated() { attempts[position] = stop.exercise.map { ExerciseAttempt($0) } }
  }

  init(talk slides: [LessonStop], titled title: String, run: Run, branch: Branch.ID) {
    self.title = title
    isTalk = true
    stops = slides
    steadiness = LessonSteadiness(slides, in: run)
    recordedRun = run
    self.branch = branch
    chapter = nil
    nextLesson = nil
  }

  var stop: LessonStop { stops[position] }
  var isLastPage: Bool { position == stops.count - 1 }

  /// The position that the first page would have, were the whole lecture in ``stops``.
  var firstPosition: Int { -(lecture?.before ?? 0) }
  var lastPosition: Int { stops.count - 1 + (lecture?.after ?? 0) }
  /// The page's number and the count of pages, as the screen shows them.
  var number: Int { position - firstPosition + 1 }
  var pageCount: Int { lastPosition - firstPosition + 1 }
  /// Whether the page has buttons that act on the cluster.
  var offersActions: Bool { stop.details.contains(.actions) && stop.exercise == nil && stop.question == nil }

  /// The reader's work on the current page's exercise, if it has one.
  var attempt: ExerciseAttempt? {
    get { attempts[position] }
    set { attempts[position] = newValue }
  }

  /// The previous page's question, if the current page reveals its answer.
  var revealedQuestion: LessonQuestion? { stop.isReveal && position > 0 ? stops[position - 1].question : nil }

  func phase(at place: Bookmark) -> Phase {
    if stop.exercise != nil { return .resting }
    guard place.branch == branch, (firstOwnEvent...stop.event).contains(place.event) else { return .away }
    return place.event == stop.event ? .resting : .moving
  }

  /// The quiet events that a click passes over belong to the slide after them.
  private var firstOwnEvent: Int {
    guard isTalk else { return stop.firstEvent }
    return position == 0 ? 0 : stops[position - 1].event
  }

  /// Follows a speaker who has stepped along the script.
  mutating func turn(toSlideWith event: Int) { turn(to: stops.firstIndex { $0.event >= event } ?? stops.count - 1) }

  private mutating func turn(to page: Int) {
    let before = stop
    position = min(max(page, 0), stops.count - 1)
    // A long caption that stays for several slides is read once.
    if !isTalk || !stop.hasSameText(as: before) { scroll = CardScroll() }
    exhibitScroll = CardScroll()
    wasSteppedTo = false
  }

  /// Whether the page's text waits for its movement, because it would give away the answer.
  func withholdsText(at place: Bookmark) -> Bool { revealedQuestion != nil && phase(at: place) == .moving }

  /// The question that the reader can answer now.
  func question(at place: Bookmark) -> LessonQuestion? { phase(at: place) == .away || withholdsText(at: place) ? nil : stop.question }

  func hasOpenQuestion(at place: Bookmark) -> Bool { question(at: place) != nil && answers[position] == nil }

  /// Whether the run is at the page's unanswered question, or has been stepped back from it.
  func hasQuestionAhead(of place: Bookmark) -> Bool {
    stop.question != nil && answers[position] == nil && place.branch == branch && place.event <= stop.event
  }

  /// The index of the page whose movement includes an event of the lesson. If several pages rest on it, the last one.
  func position(ofEvent event: Int) -> Int {
    stops.lastIndex { $0.event == event } ?? stops.firstIndex { $0.event > event } ?? stops.count - 1
  }

  /// - Parameter isAnimated: Whether turning a page plays its movement.
  mutating func navigate(_ step: LessonNavigation, in run: inout Run, isAnimated: Bool) -> [ScreenAction] {
    let phase = phase(at: run.bookmark)
    switch step {
    case .page(let position): return inOtherItem(position).map { [$0] } ?? rest(at: position, in: &run)
    case .onward where phase != .resting, .resume where phase == .away: return rest(at: position, in: &run)
    case .nextPage where withholdsText(at: run.bookmark): return rest(at: position, in: &run)
    case .onward, .nextPage:
      if isLastPage { return [leaving] }
      return isAnimated ? play(position + 1, in: &run) : rest(at: position + 1, in: &run)
    case .replay: return play(position, in: &run)
    case .resume: return phase == .moving ? [.playMovement(to: stop.event)] : []
    case .oneEvent: return stepOneEvent(in: &run)
    case .autoplay:
      if isTalk && scroll.handle(.nextPage, movesByRows: false) { return [] }
      if let onward = inOtherItem(position + 1) { return [onward] }
      return isLastPage ? [.endAutoplay, .inform("end of the \(isTalk ? "talk" : "lesson")")] : play(position + 1, in: &run)
    }
  }

  /// A lesson's ending leads on: to the next lesson, or else to the contents. The last slide of a talk or a lecture stays up for the questions.
  private var leaving: ScreenAction {
    if isTalk || lecture != nil { return inOtherItem(position + 1) ?? .clearNotice }
    return nextLesson.map { .movingOn(to: .openPlace(.lesson($0.name))) } ?? .main(.gallery)
  }

  /// Nil unless another item of the lecture has the page.
  private func inOtherItem(_ page: Int) -> ScreenAction? {
    guard !stops.indices.contains(page), (firstPosition...lastPosition).contains(page) else { return nil }
    return .showInLecture(slide: page - firstPosition)
  }

  /// Turns to a page, and shows the state that its text describes.
  private mutating func rest(at page: Int, in run: inout Run) -> [ScreenAction] {
    turn(to: page)
    run.checkout(branch, at: stop.event)
    let arrival = attempt?.open(in: &run) ?? [.saveProgress]
    return [.rest, .clearNotice, .showNewest] + arrival
  }

  /// Turns to a page, and plays its movement from the start.
  private mutating func play(_ page: Int, in run: inout Run) -> [ScreenAction] {
    let actions = rest(at: page, in: &run)
    guard stop.hasMovement else { return actions }
    run.seek(to: stop.firstEvent)
    return actions + [.playMovement(to: stop.event)]
  }

  private mutating func stepOneEvent(in run: inout Run) -> [ScreenAction] {
    var actions: [ScreenAction] = []
    if phase(at: run.bookmark) == .resting {
      if isLastPage { return [leaving] }
      actions = rest(at: position + 1, in: &run)
      guard stop.hasMovement else { return actions }
      run.seek(to: stop.firstEvent)
    }
    let record = run.stepForward()
    return actions + [.pause, .echo(":\(Command(for: record.input))"), .showNewest]
  }

  /// How long autoplay stays on the page after its movement.
  var readingTime: Autoplay.StepKind {
    var texts = stop.paragraphs.map { $0.text }
    if isTalk {
      let isCaptionNew = position == 0 || !stop.hasSameText(as: stops[position - 1])
      texts = (isCaptionNew ? [stop.title] + texts : []) + [stop.news?.lead.sentence ?? ""]
    }
    if let question = stop.question { texts += [question.text] + question.options.map { $0.text } }
    let wordCount = texts.reduce(0) { $0 + $1.utf8.split(separator: UInt8(ascii: " ")).count }
    return .text(words: wordCount, isQuestion: stop.question != nil)
  }
}

// Keeping the reader's progress and solved tasks.
extension LessonReader {
  var hasSolvedTask: Bool { attempts.values.contains { $0.token != nil || $0.earlierToken != nil } }

  mutating func recall(_ solved: SolvedTasks) {
    for (position, attempt) in attempts where attempt.earlierToken == nil {
      attempts[position]?.earlierToken = solved.token(solving: attempt.exercise, lesson: title, task: stops[position].title)
    }
  }

  /// Records that the current page is finished, and returns whether that is new. Pages count only in the lessons of the course, but a
  /// token is kept for any lesson.
  func record(in progress: inout LessonProgress, origin: RunSource?) -> Bool {
    var isNew = false
    if case .lesson(let name)? = origin { isNew = progress.reach(position + 1, of: stops.count, in: name) }
    guard let token = attempt?.token, attempt?.earlierToken == nil else { return isNew }
    progress.solved.add(token: token, lesson: title, task: stop.title)
    return true
  }
}

extension LessonStop {
  /// An exercise starts at once, without playing the events that set it up.
  var hasMovement: Bool { firstEvent < event && exercise == nil }

  fileprivate func hasSameText(as other: LessonStop) -> Bool { title == other.title && paragraphs == other.paragraphs }
}
