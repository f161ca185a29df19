import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

// Each attempt at an exercise is a branch of the lesson's run.
extension ClusterScreen {
  private static let solutionBranch: String = "solution"

  /// The exercise on the lesson's current page.
  var exercise: Exercise? { lesson.pane?.stop?.exercise }

  /// The token of the run that solved the current exercise.
  var solvedToken: String? { if case .solved(let token)? = lesson.pane?.progress.outcome { token } else { nil } }

  /// Moves to an empty branch at the start of the exercise, so that stepping does not replay the rest of the lesson.
  mutating func beginAttempt(at exercise: Exercise) {
    playback.play.isPlaying = false
    playback.autoplay = Autoplay()
    bookmarks.undone = []
    let unused: Branch? = run.branches.last { $0.id != 0 && $0.forkEvent == exercise.start && $0.eventCount == exercise.start }
    run.checkout(unused?.id ?? 0, at: exercise.start)
    if unused == nil || exercise.objection(to: run) != nil {
      run.checkout(0, at: exercise.start)
      run.fork()
    }
    showNewest()
  }

  /// The exercise's own action for a key, if an exercise is open.
  func exerciseAction(for key: KeyEvent) -> Action? {
    exercise == nil ? nil : LessonPane.bindings.first { keyMap.keys(of: $0.action).contains(key) }?.action
  }

  /// Performs an action if it is one of an exercise's own, and returns whether it was.
  mutating func performInExercise(_ action: Action) -> Bool {
    guard let exercise else { return false }
    switch action {
    case .hint: showHint(of: exercise.task)
    case .startAgain:
      lesson.pane?.beginAgain()
      beginAttempt(at: exercise)
      focus.pane = .lesson
      notice = Notice(text: "Back at the start. Press \(keyName(of: .branches)) to see your earlier attempts.", kind: .information)
    case .solution: playSolution(of: exercise)
    default: return false
    }
    return true
  }

  private mutating func showHint(of task: LessonTask) {
    if task.hints.isEmpty {
      return problem("This exercise has no hints. Press \(keyName(of: .whyNot)) to see what the cluster is waiting for.")
    }
    let hint: Int = ((lesson.pane?.progress.hint ?? -1) + 1) % task.hints.count
    lesson.pane?.progress.hint = hint
    lesson.pane?.progress.showsSolution = false
    lesson.pane?.scrollToEnd()
    notice = hint + 1 < task.hints.count ? Notice(text: "Press \(keyName(of: .hint)) again for the next hint.", kind: .information) : nil
  }

  private mutating func playSolution(of exercise: Exercise) {
    if exercise.task.solution.isEmpty { return problem("This exercise comes without a solution.") }
    beginAttempt(at: exercise)
    run.rename(run.branch, to: Self.solutionBranch)
    // The solution was checked when the lesson was opened.
    _ = try? exercise.performSolution(on: &run, file: "")
    run.seek(to: exercise.start)
    lesson.pane?.beginAgain()
    lesson.pane?.progress.showsSolution = true
    playback.play.isPlaying = true
    let text: String = "Playing the solution. \(keyName(of: .playPause)) pauses, and \(keyName(of: .startAgain)) lets you try it yourself."
    notice = Notice(text: text, kind: .information)
    showNewest()
  }

  /// Runs `act`. In an exercise, takes back any events that the task does not allow, and notices when the goals hold. Looking at the
  /// events, as grading does, covers every key, dialog and command that can change the run.
  mutating func supervising<Result>(_ act: (inout ClusterScreen) -> Result) -> Result {
    guard let exercise else { return act(&self) }
    let before: Run = run
    let result: Result = act(&self)
    guard self.exercise == exercise else { return result }
    let known: Int = run.branch < before.branches.count ? before.branches[run.branch].eventCount : run.branches[run.branch].forkEvent
    let hasNewEvents: Bool = run.eventCount > known
    if hasNewEvents, let text: String = refusal(in: exercise) {
      run = before
      (playback.play.isPlaying, playback.motion, playback.scene) = (false, nil, nil)
      problem(text)
      showNewest()
    } else if hasNewEvents || run.cursor != before.cursor || run.branch != before.branch {
      noteOutcome(from: min(before.cursor + 1, run.cursor))
    }
    return result
  }

  private func refusal(in exercise: Exercise) -> String? {
    switch exercise.objection(to: run) {
    case nil where run.branch != 0: nil
    case .forbidden("tick", _)?: "Nothing can be delivered, and the clocks may not tick in this exercise."
    case .forbidden(let verb, _)?: "This exercise does not allow \(verb). It allows \(exercise.task.allowed.joined(separator: ", "))."
    default: "The exercise starts at event \(exercise.start). Press \(keyName(of: .startAgain)) to go there."
    }
  }

  /// Records that the exercise is solved if its goals held together at some event from `first` through the cursor.
  mutating func noteOutcome(from first: Int) {
    guard let exercise, let page: LessonPane = lesson.pane, !page.progress.isSolved, run.branch != 0 else { return }
    let isSolution: Bool = run.branches[run.branch].name == Self.solutionBranch
    if isSolution && page.progress.outcome != nil { return }
    guard let event: Int = exercise.solvingEvent(in: run, from: first, through: run.cursor), exercise.objection(to: run) == nil else {
      return
    }
    playback.play.isPlaying = false
    lesson.pane?.scrolling = Scrolling()
    if isSolution {
      lesson.pane?.progress = ExerciseProgress(hint: page.progress.hint, showsSolution: true, outcome: .watched)
      notice = Notice(text: "The solution has reached the goal. Press \(keyName(of: .startAgain)) to try it yourself.", kind: .information)
      return
    }
    var attempt: Run = Run(settings: run.settings)
    for input in (1...event).compactMap({ run.input(of: $0) }) { attempt.apply(input) }
    lesson.pane?.progress.outcome = .solved(token: try? ShareToken(attempt).text)
    saveProgress(in: page)
    focus.pane = .lesson
    notice = Notice(text: "Solved at event \(event). Press \(keyName(of: .share)) to copy the token.", kind: .information)
  }

  /// What a screen reader says about the exercise.
  var spokenExercise: [String] {
    guard let task: LessonTask = exercise?.task, let progress: ExerciseProgress = lesson.pane?.progress else { return [] }
    if progress.isSolved { return ["Solved.", task.conclusion] }
    return task.summary.map { $0 + "." } + (progress.hint.map { ["Hint: " + task.hints[$0]] } ?? [])
  }
}
