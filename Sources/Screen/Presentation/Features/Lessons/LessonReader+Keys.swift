import ClusterView
import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI

// The keys of the stage. Any other key acts on the cluster, and so starts an experiment.
extension LessonReader {
  static let bindings: [KeyBinding] = [
    KeyBinding(onTop: [.right, .pageDown], .nextPage, "In a lesson: turn to the next page."),
    KeyBinding(onTop: [.left, .pageUp, .backspace], .previousPage, "In a lesson: turn back to the previous page."),
    KeyBinding(onTop: [.character("r")], .replay, "In a lesson: play the page again."),
    KeyBinding(onTop: [.character("a")], .moreActions, "In an exercise: list the actions on the network, and the other choices."),
    KeyBinding(onTop: [.character("@")], .handIn, "In an exercise: save a hand-in, with your name and every task that you have solved."),
  ]

  private static let pageHints: [KeyHintSpec] = [
    KeyHintSpec(.nextPage, label: "next page"), KeyHintSpec(.previousPage, label: "previous page"),
  ]

  private static let handInHint = KeyHintSpec(.handIn, label: "save a hand-in")

  static let readingHints: [KeyHintSpec] =
    [
      KeyHintSpec(
        .choose, label: "continue", help: HelpText("Go on to the next page", "While a page plays, skip to the end of its movement."))
    ]
    + pageHints + [
      KeyHintSpec(.replay, label: "replay"), KeyHintSpec(.playPause, label: "play or pause"), KeyHintSpec(.forward, label: "one event"),
      KeyHintSpec(.back, label: "back"), KeyHintSpec(.nextMilestone, label: "next page, without its movement"),
      KeyHintSpec(.previousMilestone, label: "previous page"), KeyHintSpec(.start, label: "first page"),
      KeyHintSpec(.end, label: "last page"), KeyHintSpec.rows("select a node, or scroll a long text"),
    ]

  /// While the reader drives the cluster, the arrow keys step as they do in free play.
  private static let drivingHints: [KeyHintSpec] = [KeyHintSpec(.forward, .back, .playPause, label: "step").listedInKeyTable] + pageHints

  private static let experimentHints: [KeyHintSpec] =
    [KeyHintSpec(.choose, label: "back to the lesson; your changes are kept as a branch")] + drivingHints

  private static let exerciseHints: [KeyHintSpec] =
    [
      KeyHintSpec.rows("select a node or a message"), KeyHintSpec(.choose, label: "list the actions of the selection"),
      KeyHintSpec(.moreActions, label: "list the other actions"), KeyHintSpec(.hint, label: "hint"),
      KeyHintSpec(.startAgain, label: "begin again"), KeyHintSpec(.solution, label: "watch the solution"),
      KeyHintSpec(.drop, label: "drop the selected message"), KeyHintSpec(.duplicate, label: "duplicate the selected message"),
      KeyHintSpec(.hold, label: "hold or release the selected message"), KeyHintSpec(.share, label: "copy the token").listedInKeyTable,
      handInHint,
    ] + drivingHints

  private static let slideHints: [KeyHintSpec] = [
    KeyHintSpec(.nextPage, label: "next slide", help: HelpText("Go on to the next slide", "After a detour, return to the script.")),
    KeyHintSpec(.previousPage, label: "previous slide"), KeyHintSpec(.forward, .back, label: "step").listedInKeyTable,
    KeyHintSpec(.choose, .playPause, label: "next slide").listedInKeyTable, KeyHintSpec(.replay, label: "replay the slide"),
    KeyHintSpec(.start, .end, label: "first or last slide; after a number, that slide").listedInKeyTable,
  ]

  /// The keys that the stage handles now. If two share a key, the first wins.
  func keyHints(at place: Bookmark) -> [KeyHintSpec] {
    if isTalk { return Self.slideHints }
    if attempt != nil { return Self.exerciseHints }
    if phase(at: place) == .away { return Self.experimentHints }
    var keyHints = Self.readingHints
    if isLastPage && lecture == nil { keyHints[0].label = nextLesson == nil ? "contents" : "next lesson" }
    if hasSolvedTask { keyHints.append(Self.handInHint) }
    return keyHints
  }

  /// The keys in the footer. The card has buttons for the main ones.
  var footerHints: [KeyHintSpec] {
    let always = [KeyHintSpec(.nextPane, label: "all panes"), KeyHintSpec(.why, label: "why"), KeyHintSpec(.gallery, label: "contents")]
    guard let attempt, attempt.outcome == nil else { return always }
    return [KeyHintSpec.rows("select"), KeyHintSpec(.startAgain, label: "begin again")] + always
  }

  /// The keys that get a button beside the card. The card of an exercise or an experiment has its own button for playing.
  func buttonHints(at place: Bookmark, isPlaying: Bool) -> [KeyHintSpec] {
    let isReading = attempt == nil && phase(at: place) != .away
    let play = isReading ? [KeyHintSpec(.playPause, label: isPlaying ? "pause" : "play")] : []
    return play + footerHints.filter { $0.actions.count == 1 && $0.actions != [.gallery] }
  }

  func action(for key: KeyEvent, at place: Bookmark, _ keys: KeyMap) -> Action? {
    let action = keys.action(for: key, among: keyHints(at: place))
    // The stage's own keys give way to any that the user has configured.
    guard Self.bindings.contains(where: { $0.action == action }) else { return action }
    let candidates = keyHints(at: place).flatMap { $0.actions } + keys.bindings(in: .lesson).map { $0.action }
    return keys.reboundAction(for: key, among: candidates) ?? action
  }

  /// Returns nil if the key is left to the main screen.
  mutating func handle(_ press: KeyPress, in run: Run, _ context: RenderContext) -> [ScreenAction]? {
    if scroll.handle(press.action, movesByRows: attempt == nil) { return [] }
    if phase(at: run.bookmark) == .resting && exhibitScroll.handle(press.action, movesByRows: attempt == nil) { return [] }
    if press.action == .handIn { return [.pause, context.ui.lessonProgress.handInPrompt] }
    if attempt != nil { return handleInExercise(press, in: run, context) }
    if phase(at: run.bookmark) == .away {
      return [.choose, .previousPage, .nextPage].contains(press.action) ? [.read(.page(position))] : nil
    }
    if let question = question(at: run.bookmark), let option = Self.option(press, question, context) {
      answers[position] = option
      return [.read(.nextPage)]
    }
    let isUnbound = press.action == nil && press.digit == nil && context.keys.action(for: press.key, in: .lesson) == nil
    if isUnbound, let revealedQuestion, Self.option(press, revealedQuestion, context) != nil {
      return [.inform("You have already answered. Press \(context.keys.name(of: .choose)) to continue.")]
    }
    // The next delay belongs to the next page, and must not pass for the reader's experiment.
    let awaitsNextPage = phase(at: run.bookmark) == .resting && !offersActions && !isLastPage
    let asksForNextDelay = press.action == nil && context.keys.action(for: press.key, in: .lesson) == .nextWave
    if awaitsNextPage && asksForNextDelay { return [.read(.nextPage)] }
    return turnPages(press.action, at: run.bookmark, isPlaying: context.ui.isPlaying)
  }

  /// Handles a key on a talk's slide. Returns nil if it is left to the main screen.
  mutating func turnSlides(_ action: Action, isMoving: Bool) -> [ScreenAction]? {
    let action = action == .choose || action == .playPause ? .nextPage : action
    if scroll.handle(action, movesByRows: false) || exhibitScroll.handle(action, movesByRows: false) { return [] }
    switch action {
    // A slide that the speaker has only stepped into must not be skipped.
    case .nextPage: return [.read(isMoving && !isLastPage ? .nextPage : .onward)]
    case .previousPage: return [.read(.page(position - 1))]
    case .replay: return [.read(.replay)]
    case .start: return [.read(.page(firstPosition))]
    case .end: return [.read(.page(lastPosition))]
    default: return nil
    }
  }

  private func turnPages(_ action: Action?, at place: Bookmark, isPlaying: Bool) -> [ScreenAction]? {
    let isMoving = phase(at: place) == .moving
    switch action {
    case .choose: return [.read(.onward)]
    case .nextPage: return [.read(.nextPage)]
    case .replay: return [.read(.replay)]
    case .playPause where !isPlaying: return [.clearNotice, .read(isMoving ? .resume : .nextPage)]
    case .forward: return [.read(.oneEvent)]
    case .back where isMoving && place.event > stop.firstEvent + 1: return [.pause, .seek(place.event - 1), .clearNotice]
    case .back, .previousPage, .previousMilestone: return [.read(.page(position - 1))]
    case .nextMilestone: return [.read(.page(position + 1))]
    case .start: return [.read(.page(firstPosition))]
    case .end: return [.read(.page(lastPosition))]
    default: return nil
    }
  }

  private mutating func handleInExercise(_ press: KeyPress, in run: Run, _ context: RenderContext) -> [ScreenAction]? {
    guard let current = attempt else { return nil }
    let message = current.selectedMessage(in: run)
    switch press.action {
    case .choose where current.outcome != nil, .nextPage: return [.read(.nextPage)]
    case .choose where current.deadEnd(in: run) != nil: return current.retreat(in: run)
    case .choose: return [.pause, message.map(menus(run, context).link) ?? menus(run, context).node(context.ui.selectedNode)]
    case .moreActions: return [.pause, menus(run, context).network(followedBy: otherChoices(in: current.task))]
    case .previousPage: return position > firstPosition ? [.read(.page(position - 1))] : []
    case .back where run.cursor <= stop.event: return [.inform("This is the start of the exercise.")]
    case .drop: return message.map { [.apply(.drop($0))] }
    case .duplicate: return message.map { [.apply(.duplicate($0))] }
    case .hold: return message.map { [.apply(run.cluster.network.message($0)?.isHeld == true ? .release($0) : .hold($0))] }
    case .rowDown: return attempt?.select(by: press.count ?? 1, from: context.ui.selectedNode, in: run)
    case .rowUp: return attempt?.select(by: -(press.count ?? 1), from: context.ui.selectedNode, in: run)
    default: return nil
    }
  }

  private func otherChoices(in task: LessonTask) -> [MenuOverlay.Choice] {
    var choices = [MenuOverlay.Choice("Begin again", .main(.startAgain))]
    if !task.solution.isEmpty { choices.append(MenuOverlay.Choice("Watch the solution", .main(.solution))) }
    if position > firstPosition { choices.append(MenuOverlay.Choice("Go to the previous page", .read(.page(position - 1)))) }
    return choices + [MenuOverlay.Choice("Skip this exercise", .read(.nextPage))]
  }

  /// Returns the answer that a key selects: by letter or number, or with Enter the node that the reader has selected.
  private static func option(_ press: KeyPress, _ question: LessonQuestion, _ context: RenderContext) -> Int? {
    if question.isAnsweredByNode, press.action == .choose, context.ui.hasSelectedNode {
      return question.options.firstIndex { $0.text == nodeName(context.ui.selectedNode) }
    }
    return question.options.indices.first { question.key(of: $0) == press.key || $0 + 1 == press.digit }
  }
}

extension LessonQuestion {
  /// The key that chooses an option: a digit for a node, and otherwise a letter.
  func key(of option: Int) -> KeyEvent {
    let keys = Array(isAnsweredByNode ? "123456789" : "abcdefghijklmnopqrstuvwxyz")
    return .character(keys[min(option, keys.count - 1)])
  }
}
