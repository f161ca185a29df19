import ClusterView
import ClusterViewBuilder
import Explanations
import Lessons
import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Writes the card for the reader's page, so that its text never describes anything but the picture above it.
struct LessonCardBuilder {
  private typealias Block = LessonCard.Block

  let reader: LessonReader
  let run: Run
  let context: RenderContext
  /// Whether simulated time is passing, or autoplay is about to turn the page.
  let isPlaying: Bool

  private var stop: LessonStop { reader.stop }
  private var glyphs: GlyphSet { context.ui.glyphs }

  var card: LessonCard {
    var card = LessonCard(
      chapter: reader.chapter, lessonTitle: reader.title, title: stop.title, pageNumber: reader.number, pageCount: reader.pageCount)
    if let attempt = reader.attempt {
      card.blocks = blocks(of: attempt)
      card.buttons = buttons(of: attempt)
    } else if reader.phase(at: run.bookmark) == .away {
      card.title = "Your experiment"
      card.blocks = [Block(.text, StyledText(context.headline.map { "\($0.lead) \($0.detail)" } ?? "This is the start of the run."))]
      card.buttons = button(.back, "Step back") + button(.forward, "Step") + playButton + button(.choose, "Back to the lesson")
    } else {
      card.blocks = reader.withholdsText(at: run.bookmark) ? pendingAnswer : verdict + paragraphs + question
      card.answers = answers
      card.buttons = readingButtons
    }
    if reader.offersActions { card.answers = clusterActions }
    return card
  }

  /// The main screen's keys that apply now. Each starts an experiment, or continues it.
  private var clusterActions: [Control] {
    var actions: [(action: Action, label: String)] = [(.propose, "Write")]
    if run.leaderID != nil { actions.append((.killLeader, "Crash the leader")) }
    if run.cluster.nodes.contains(where: { !$0.isAlive }) { actions.append((.restart, "Restart")) }
    actions.append(run.cluster.network.cutLinks.isEmpty ? (.partition, "Split the network") : (.heal, "Heal the network"))
    return actions.compactMap { choice in
      context.keys.keys(of: choice.action).first.map { Control(label: choice.label, key: $0, action: choice.action) }
    }
  }

  private var paragraphs: [Block] {
    stop.paragraphs.flatMap { (paragraph: Lesson.Paragraph) -> [Block] in
      if let sets = paragraph.sets { return Self.diagram(of: sets) }
      var text = StyledText()
      for span in paragraph.spans { text.append(span.text, .text, span.claim == nil ? [] : .bold) }
      return [Block(.text, text)]
    }
  }

  /// Draws sets of nodes, such as two quorums: the nodes' names, one row per set, and their overlap.
  private static func diagram(of sets: LessonSets) -> [Block] {
    let lines = sets.lines
    return lines.enumerated().map { row, line in
      if row == 0 { return Block(.diagram, StyledText(line, .dim)) }
      return Block(.diagram, StyledText(line, row == lines.count - 1 ? .title : .leaderApproved))
    }
  }

  /// Returns the button of an action, or none if the action has no key.
  private func button(_ action: Action, _ label: String) -> [Control] {
    let keys = context.keys.keys(of: action).filter { reader.action(for: $0, at: run.bookmark, context.keys) == action }
    // In ASCII an arrow would be mistaken for another key.
    let readable = glyphs.isASCII ? keys.first { $0 != .left && $0 != .right } : nil
    guard let key = readable ?? keys.first else { return [] }
    return [Control(label: label, key: key, action: action, isPrimary: action == .choose)]
  }

  private var playButton: [Control] { button(.playPause, isPlaying ? "Pause" : "Play") }

  private var handInButton: [Control] { reader.hasSolvedTask ? button(.handIn, "Hand in") : [] }

  private var readingButtons: [Control] {
    // Back and Replay are there even when they change nothing, so that Continue stays under the pointer.
    button(.previousPage, "Back") + button(.replay, "Replay") + button(.choose, onwardLabel) + (reader.isLastPage ? handInButton : [])
  }

  private var onwardLabel: String {
    let question = reader.question(at: run.bookmark)
    if question?.isAnsweredByNode == true && context.ui.hasSelectedNode { return "Answer \(nodeName(context.ui.selectedNode))" }
    if reader.phase(at: run.bookmark) == .moving { return "Continue" }
    if question != nil { return "Show me" }
    guard reader.isLastPage else { return "Continue" }
    if let lecture = reader.lecture { return lecture.after > 0 ? "Continue" : "The end" }
    return reader.nextLesson.map { "Next: \($0.title)" } ?? "Contents"
  }
}

// Questions and their answers.
extension LessonCardBuilder {
  private var question: [Block] { stop.question.map { [Block(.question, StyledText($0.text, .title, .bold))] } ?? [] }

  private var answers: [Control] {
    guard let question = reader.question(at: run.bookmark) else { return [] }
    return question.options.enumerated().map { Control(label: $1.text, key: question.key(of: $0)) }
  }

  private var chosenOption: LessonQuestion.Option? { reader.answers[reader.position - 1].flatMap { reader.revealedQuestion?.options[$0] } }

  /// The question stays up while the movement answers it.
  private var pendingAnswer: [Block] {
    let guess = chosenOption.map { "Your answer: \($0.text). " } ?? ""
    let question = StyledText(reader.revealedQuestion?.text ?? "", .title, .bold)
    return [Block(.question, question), Block(.text, StyledText(guess + "Watch what happens."))]
  }

  private var verdict: [Block] {
    guard let right = reader.revealedQuestion?.options.first(where: { $0.isRight }) else { return [] }
    let answer = StyledText("Answer: \(right.text)", .success, .bold)
    guard let chosen = chosenOption else { return [Block(.verdict, answer)] }
    if chosen.isRight {
      let explanation = chosen.explanation.isEmpty ? [] : [Block(.text, StyledText(chosen.explanation, .success))]
      return [Block(.verdict, StyledText("\(glyphs.check) Right: \(right.text)", .success, .bold))] + explanation
    }
    let mistake = StyledText("\(glyphs.crossMark) You chose: \(chosen.text). ", .warning, .bold)
    if chosen.explanation.isEmpty { return [Block(.verdict, mistake + answer)] }
    // After the right answer, the explanation would seem to be about that one.
    return [Block(.verdict, mistake + StyledText(chosen.explanation, .warning)), Block(.verdict, answer)]
  }
}

// Exercises.
extension LessonCardBuilder {
  private func blocks(of attempt: ExerciseAttempt) -> [Block] {
    let task = attempt.task
    let goals = task.goals.map(block(of:))
    if attempt.isSolved {
      let conclusion = Block(.verdict, StyledText("Solved! ", .success, .bold) + StyledText(task.conclusion))
      let tooLong = StyledText("The run is too long for a token. Use :save FILE, and hand in the file.", .warning)
      return goals + [conclusion] + (attempt.token == nil ? [Block(.text, tooLong)] : [])
    }
    if attempt.showsSolution {
      let hasConclusion = attempt.outcome != nil && !task.conclusion.isEmpty
      return [solution(of: task)] + (hasConclusion ? [Block(.text, StyledText(task.conclusion))] : goals)
    }
    if let reason = attempt.deadEnd(in: run) {
      let warning = StyledText("This can no longer be solved. ", .warning, .bold)
      return [Block(.verdict, warning + StyledText(reason))] + (hint(of: attempt).map { [$0] } ?? goals)
    }
    guard let hint = hint(of: attempt) else { return verdict + paragraphs + goals + reminder(of: attempt) }
    return [hint] + goals
  }

  private func hint(of attempt: ExerciseAttempt) -> Block? {
    guard let hint = attempt.hint else { return nil }
    let task = attempt.task
    let label = StyledText("Hint \(hint + 1) of \(task.hints.count): ", .title, .bold)
    return Block(.hint, label + StyledText(task.hints[hint]))
  }

  private func reminder(of attempt: ExerciseAttempt) -> [Block] {
    attempt.earlierToken == nil ? [] : [Block(.verdict, StyledText("You solved this earlier, and your token is kept.", .success, .bold))]
  }

  private func block(of goal: LessonTask.Goal) -> Block {
    let text: String = goal.text(using: context.ui.names)
    guard case .holds = run.check(goal.expectation) else { return Block(.goal, StyledText("[ ] \(text)", .text, .bold)) }
    return Block(.goal, StyledText("[\(glyphs.check)] \(text)", .success, .bold))
  }

  private func solution(of task: LessonTask) -> Block {
    let commands = task.solution.filter { $0.command.expectation == nil }.map { ":" + context.ui.names.translating(command: $0.text) }
    return Block(.commands, StyledText("Solution: ", .title, .bold) + StyledText(commands.joined(separator: "  "), .prompt))
  }

  private func buttons(of attempt: ExerciseAttempt) -> [Control] {
    let task = attempt.task
    if attempt.outcome != nil {
      let token = attempt.token == nil ? [] : button(.share, "Copy the token")
      return button(.startAgain, "Begin again") + token + handInButton + button(.choose, onwardLabel)
    }
    if attempt.deadEnd(in: run) != nil {
      return button(.back, "Back") + button(.startAgain, "Begin again") + button(.choose, "Go back to before the mistake")
    }
    var buttons = button(.back, "Back")
    if task.allowed.isEmpty || task.allowedEvents.contains("deliver") { buttons += button(.forward, "Step") }
    if task.allowed.isEmpty || task.allowedEvents.contains("tick") || attempt.showsSolution { buttons += playButton }
    if !task.hints.isEmpty { buttons += button(.hint, attempt.hint == task.hints.count - 1 ? "Task" : "Hint") }
    let link = attempt.selectedMessage(in: run).flatMap { run.cluster.network.message($0)?.link }
    let selection = link.map { "\(nodeName($0.from))→\(nodeName($0.to))" } ?? nodeName(context.ui.selectedNode)
    buttons += button(.moreActions, "More") + button(.choose, "Act on \(selection)") + handInButton
    return attempt.token(at: run.cursor) == nil ? buttons : buttons + button(.share, "Copy the token")
  }
}
