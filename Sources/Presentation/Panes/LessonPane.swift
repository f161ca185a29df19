import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Shows a lesson's text beside the cluster. Statements that are verified against the simulation are highlighted.
struct LessonPane: Component, Hashable {
  static let place = "a lesson"
  static let allKeyHints = [
    KeyHintSpec(.choose, label: "continue", help: "Play the events up to the lesson's next page. Press again to skip ahead."),
    KeyHintSpec(.forward, label: "one event"), KeyHintSpec(.back, label: "back"), KeyHintSpec.rows("scroll", place: .bar),
    KeyHintSpec(.nextMilestone, label: "next page", place: .help),
    KeyHintSpec(.previousMilestone, label: "previous page", place: .help),
    KeyHintSpec(.playPause, label: "play or pause", place: .help), KeyHintSpec(.start, label: "first page", place: .help),
    KeyHintSpec(.end, label: "last page", place: .help),
  ]

  let title: String
  let stops: [LessonStop]
  /// The next lesson of the course. Nil after the last one, and for a lesson that is not in the course.
  let nextLesson: Course.Item?
  /// The index of the current lesson page in `stops`.
  private(set) var position = 0
  /// The option that the user chose for each question, keyed by page index.
  private(set) var answers: [Int: Int] = [:]
  /// The progress in each exercise, keyed by page index.
  private var exercises: [Int: ExerciseProgress] = [:]
  var scrolling = Scrolling()
  /// The first line that did not fit in the last frame, or nil if the end of the text was visible.
  var nextPage: Int?
  /// Whether the cursor was outside the current page's range of events when the last frame was drawn.
  var isAway = false

  init(_ playback: LessonPlayback, next: Course.Item?) {
    nextLesson = next
    title = playback.lesson.title
    stops = playback.stops
  }

  var stop: LessonStop? { stops.indices.contains(position) ? stops[position] : nil }

  /// Whether the lesson text was too long for the pane in the last frame. If the text fits, the scroll keys select a node instead.
  private var scrolls: Bool { nextPage != nil || scrolling.line > 0 }

  var nextStop: LessonStop? { stops.indices.contains(position + 1) ? stops[position + 1] : nil }

  /// The previous page's question and the option that the user chose. Nil unless the current page reveals the answer to that question.
  var revealed: (question: LessonQuestion, chosen: Int?)? {
    guard let stop, stop.isReveal, position > 0, let question = stops[position - 1].question else { return nil }
    return (question, answers[position - 1])
  }

  /// The progress in the current page's exercise.
  var progress: ExerciseProgress {
    get { exercises[position] ?? ExerciseProgress() }
    set { exercises[position] = newValue }
  }

  /// Forgets the outcome of the exercise, and shows its text again.
  mutating func beginAgain() {
    progress = ExerciseProgress(hint: progress.hint)
    scrolling = Scrolling()
  }

  mutating func scrollToEnd() { scrolling.line = .max / 2 }

  /// Turns to a lesson page, clamping the index to the valid range.
  mutating func turn(to stop: Int) {
    position = min(max(stop, 0), stops.count - 1)
    scrolling = Scrolling()
    nextPage = nil
  }

  /// Whether the user has left the lesson, by switching branches or by moving the cursor outside the current page's range of events.
  func isAway(_ place: Bookmark) -> Bool {
    guard let stop, stop.exercise == nil else { return false }
    return place.branch != 0 || !(stop.event...max(nextStop?.event ?? stop.event, stop.event)).contains(place.event)
  }

  /// Whether the current page has an unanswered question and the cursor is at that page's event.
  func isAsking(_ place: Bookmark) -> Bool {
    stop?.question != nil && answers[position] == nil && place.branch == 0 && place.event == stop?.event
  }

  var keyHints: [KeyHintSpec] {
    if let task: LessonTask = stop?.exercise?.task { return keyHints(for: task) }
    if isAway { return [KeyHintSpec(.choose, label: "back to the lesson; your changes are kept as a branch")] }
    var keyHints = Self.allKeyHints
    if !scrolls, let rows = keyHints.firstIndex(where: { $0.actions.contains(.rowDown) }) {
      keyHints[rows].label = "node"
      keyHints[rows].help = "select a node"
    }
    if let question = stop?.question {
      let way =
        question.isAnsweredByNode ? KeyHintSpec.rows("select a node") : KeyHintSpec(fixed: Self.letters(of: question), label: "answer")
      if question.isAnsweredByNode {
        keyHints.removeAll { $0.actions.contains(.rowDown) }
        keyHints[0].label = "answer"
      }
      keyHints.insert(way, at: 0)
    } else if nextPage != nil {
      keyHints[0].label = "read more"
    } else if nextStop == nil {
      keyHints[0].label = nextLesson == nil ? "end of the lesson" : "next lesson"
    }
    return keyHints
  }

  /// The range of answer letters for a question, such as `a-c`.
  private static func letters(of question: LessonQuestion) -> String {
    question.options.indices.last.map { "a-\(letter(of: $0))" } ?? ""
  }

  static func letter(of option: Int) -> Character { Character(Unicode.Scalar(UInt8(97 + min(option, 25)))) }

  /// Handles navigation and answers. Other keys act on the cluster.
  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    // Backspace goes to the previous lesson page, unless the user has bound that key to another action.
    let isBackspace = press.key == .backspace && press.action == nil && context.keys.action(for: press.key, in: .lesson) == nil
    if isAway(context.source.bookmark) { return press.action == .choose || isBackspace ? [.turn(toStop: position)] : nil }
    if let question = stop?.question, let option = Self.option(press, question, context) {
      answers[position] = option
      return [.read(.playToNextPage)]
    }
    if isBackspace { return stop?.exercise != nil && position == 0 ? nil : [.turn(toStop: position - 1)] }
    if stop?.exercise != nil { return handleInExercise(press, context) }
    if press.action == nil, let revealed, press.digit == nil, Self.option(press, revealed.question, context) != nil,
      context.keys.action(for: press.key, in: .lesson) == nil
    {
      return [
        .showNotice(Notice(text: "The answer is already shown. Press \(context.keys.name(of: .choose)) to continue.", kind: .information))
      ]
    }
    switch press.action {
    case .playPause where context.ui.isPlaying: return nil
    case .choose where nextPage != nil:
      // Show the rest of the text before moving on.
      scrolling.line = nextPage ?? 0
      nextPage = nil
      return []
    case .choose: return [.read(.playToNextPage)]
    case .playPause: return [.read(.playOrPause)]
    case .forward: return [.read(.oneEvent)]
    case .back: return [.read(.back)]
    case .nextMilestone: return [.turn(toStop: position + 1)]
    case .previousMilestone: return [.turn(toStop: position - 1)]
    case .start: return [.turn(toStop: 0)]
    case .end: return [.turn(toStop: stops.count - 1)]
    case .rowDown where stop?.question?.isAnsweredByNode == true, .rowUp where stop?.question?.isAnsweredByNode == true: return nil
    case .rowDown where !scrolls, .rowUp where !scrolls: return nil
    case .rowDown, .rowUp: return scrolling.handle(press.action) ? [] : nil
    default: return nil
    }
  }

  /// Returns the answer that a key selects. Options are chosen by letter or number. If the answer is a node, Enter chooses the selected
  /// node.
  private static func option(_ press: KeyPress, _ question: LessonQuestion, _ context: RenderContext) -> Int? {
    if question.isAnsweredByNode, press.action == .choose {
      return question.options.firstIndex { $0.text == nodeName(context.ui.selectedNode) }
    }
    var option = press.digit.map { $0 - 1 }
    if !question.isAnsweredByNode, case .character(let key) = press.key {
      option = question.options.indices.first { letter(of: $0) == key } ?? option
    }
    return option.flatMap { question.options.indices.contains($0) ? $0 : nil }
  }
}
