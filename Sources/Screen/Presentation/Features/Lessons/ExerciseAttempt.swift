import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// The reader's work on an exercise. Each try is a branch of the lesson's run.
struct ExerciseAttempt: Sendable {
  enum Outcome: Hashable, Sendable {
    /// The token is nil if the run is too long for one.
    case solved(token: String?, at: Bookmark)
    /// The lesson's own solution has reached the goal.
    case watched
  }

  /// The keys that work in every pane during an exercise.
  static let bindings: [KeyBinding] = [
    KeyBinding(onTop: [.character("z")], .hint, "In an exercise: show the next hint."),
    KeyBinding(onTop: [.character("b")], .startAgain, HelpText("In an exercise: begin again", "The earlier attempt is kept as a branch.")),
    KeyBinding(onTop: [.character("!")], .solution, "In an exercise: watch the solution."),
  ]
  private static let solutionBranch: String = "solution"

  let exercise: Exercise
  /// The index of the hint that is shown.
  private(set) var hint: Int?
  private(set) var showsSolution: Bool = false
  private(set) var outcome: Outcome?
  /// The token of an earlier try that solved the exercise, perhaps before the program was last started.
  var earlierToken: String?
  /// The message that is selected in the picture instead of a node. It may have arrived since.
  var chosenMessage: InFlightMessage?

  init(_ exercise: Exercise) { self.exercise = exercise }

  var task: LessonTask { exercise.task }
  var isSolved: Bool { if case .solved? = outcome { true } else { false } }
  var token: String? { if case .solved(let token, _)? = outcome { token } else { nil } }

  /// The token to copy. Once a new try is under way, the reader shares that instead of the earlier one.
  func token(at event: Int) -> String? { event == exercise.start && !isSolved ? earlierToken : token }

  /// Why this try can no longer succeed, if that is certain.
  func deadEnd(in run: Run) -> String? { outcome == nil && !showsSolution ? exercise.deadEnd(in: run) : nil }

  /// Goes back from a dead end to where the exercise could still be solved.
  func retreat(in run: Run) -> [ScreenAction] {
    let event = exercise.lastSolvableEvent(in: run)
    let place = event == exercise.start ? "to the start" : counted(run.cursor - event, "event")
    return [.pause, .seek(event), .inform("Went back \(place). The exercise can be solved from here: try something else.")]
  }

  /// Shows the try that solved the exercise, or else begins a new one.
  mutating func open(in run: inout Run) -> [ScreenAction] {
    guard case .solved(_, let place)? = outcome else { return begin(in: &run) }
    run.go(to: place)
    return [.endAutoplay]
  }

  /// Moves to an empty branch at the start of the exercise, so that stepping does not replay the rest of the lesson.
  private mutating func begin(in run: inout Run) -> [ScreenAction] {
    earlierToken = token ?? earlierToken
    outcome = nil
    showsSolution = false
    chosenMessage = nil
    let start = exercise.start
    let unused = run.branches.last { $0.id != 0 && $0.forkEvent == start && $0.eventCount == start }
    run.checkout(unused?.id ?? 0, at: start)
    if unused == nil || exercise.objection(to: run) != nil {
      run.checkout(0, at: start)
      run.fork()
    }
    return [.rest, .endAutoplay, .forgetUndone, .showNewest]
  }

  /// Performs one of the actions in ``bindings``.
  mutating func perform(_ action: Action, in run: inout Run, _ keys: KeyMap) -> [ScreenAction] {
    switch action {
    case .hint: showNextHint(keys)
    case .solution: playSolution(in: &run, keys)
    default: begin(in: &run) + [.inform("Back at the start. Press \(keys.name(of: .branches)) to see your earlier attempts.")]
    }
  }

  private mutating func showNextHint(_ keys: KeyMap) -> [ScreenAction] {
    if task.hints.isEmpty {
      return [.problem("This exercise has no hints. Press \(keys.name(of: .whyNot)) to see what the cluster is waiting for.")]
    }
    // A hint takes the place of the task's text, which comes back after the last one.
    let next = hint.map { $0 + 1 } ?? 0
    hint = next < task.hints.count ? next : nil
    showsSolution = false
    return [.clearNotice]
  }

  private mutating func playSolution(in run: inout Run, _ keys: KeyMap) -> [ScreenAction] {
    if task.solution.isEmpty { return [.problem("This exercise comes without a solution.")] }
    let actions = begin(in: &run)
    run.rename(run.branch, to: Self.solutionBranch)
    // The solution was checked when the lesson was opened.
    run.withoutWatch { _ = try? exercise.performSolution(on: &$0, file: "") }
    run.seek(to: exercise.start)
    showsSolution = true
    let text = "Playing the solution. \(keys.name(of: .playPause)) pauses, and \(keys.name(of: .startAgain)) lets you try it yourself."
    return actions + [.main(.playPause), .inform(text)]
  }

  /// Takes back any events since `before` that the task does not allow, and notices when the goals hold. Looking at the events, as grading
  /// does, covers every key, dialog and command that can change the run.
  mutating func review(_ run: inout Run, since before: Run, _ keys: KeyMap) -> [ScreenAction] {
    let isNewBranch = run.branch >= before.branches.count
    let knownCount = isNewBranch ? run.branches[run.branch].forkEvent : before.branches[run.branch].eventCount
    let hasNewEvents = run.eventCount > knownCount
    if hasNewEvents, let text = refusal(of: run, keys) {
      run = before
      return [.rest, .problem(text), .showNewest]
    }
    guard hasNewEvents || run.bookmark != before.bookmark else { return [] }
    let actions = noteOutcome(in: run, from: min(before.cursor + 1, run.cursor), keys)
    let hasReachedDeadEnd = deadEnd(in: run) != nil && deadEnd(in: before) == nil
    return hasReachedDeadEnd ? [.pause, .focus(.lesson), .clearNotice] : actions
  }

  private func refusal(of run: Run, _ keys: KeyMap) -> String? {
    switch exercise.objection(to: run) {
    case nil where run.branch != 0: nil
    case .forbidden("tick", _)?: "Nothing can be delivered, and the clocks may not tick in this exercise."
    case .forbidden(let verb, _)?: "This exercise does not allow \(verb). It allows \(task.allowed.joined(separator: ", "))."
    default: "The exercise starts at event \(exercise.start). Press \(keys.name(of: .startAgain)) to go there."
    }
  }

  /// Records the outcome if the goals held together at some event from `first` through the cursor.
  mutating func noteOutcome(in run: Run, from first: Int, _ keys: KeyMap) -> [ScreenAction] {
    let isSolution = run.branches[run.branch].name == Self.solutionBranch
    let isKnown = isSolved || (isSolution && outcome == .watched)
    guard run.branch != 0, !isKnown, let event = exercise.solvingEvent(in: run, from: first, through: run.cursor) else { return [] }
    guard exercise.objection(to: run) == nil else { return [] }
    showsSolution = isSolution
    if isSolution {
      outcome = .watched
      return [.pause, .inform("The solution has reached the goal. Press \(keys.name(of: .startAgain)) to try it yourself.")]
    }
    var solving = Run(settings: run.settings)
    for input in (1...event).compactMap({ run.input(of: $0) }) { solving.apply(input) }
    outcome = .solved(token: try? ShareToken(solving).text, at: Bookmark(branch: run.branch, event: event))
    return [.pause, .saveProgress, .focus(.lesson), .clearNotice]
  }
}

// Selecting a node or a message in the picture.
extension ExerciseAttempt {
  /// The chosen message or, once that has gone, its neighbour: one of its kind if there is any.
  func selectedMessage(in run: Run) -> MessageNumber? {
    guard let chosen = chosenMessage, outcome == nil else { return nil }
    if run.cluster.network.message(chosen.number) != nil { return chosen.number }
    let all = run.messagesInFlight.sorted { ($0.link, $0.number) < ($1.link, $1.number) }
    let alike = all.filter { $0.message.kind == chosen.message.kind }
    let neighbours = alike.isEmpty ? all : alike
    return (neighbours.first { $0.link >= chosen.link } ?? neighbours.last)?.number
  }

  /// Moves the selection through the nodes, and then through the links that carry a message, wrapping around at the ends.
  mutating func select(by steps: Int, from node: NodeID, in run: Run) -> [ScreenAction] {
    let nodes = run.nodeIDs
    var links: Set<Link> = []
    let firstOnEachLink = run.messagesInFlight.filter { links.insert($0.link).inserted }.sorted { $0.link < $1.link }
    let messages = task.actsOnMessages ? firstOnEachLink : []
    let selectedLink = selectedMessage(in: run).flatMap { run.cluster.network.message($0)?.link }
    let messagePosition = messages.firstIndex { $0.link == selectedLink }.map { nodes.count + $0 }
    let current = messagePosition ?? nodes.firstIndex(of: node) ?? 0
    let count = nodes.count + messages.count
    let next = (current + steps % count + count) % count
    chosenMessage = next < nodes.count ? nil : messages[next - nodes.count]
    return next < nodes.count ? [.select(nodes[next])] : []
  }
}
