import RaftLessons
import RaftSession
import TerminalUI

/// How far the user has got with an exercise.
struct ExerciseProgress: Hashable, Sendable {
  enum Outcome: Hashable, Sendable {
    /// The token is nil if the run is too long for one.
    case solved(token: String?)
    /// The lesson's own solution has reached the goal.
    case watched
  }

  /// The index of the hint that is shown.
  var hint: Int?
  var showsSolution: Bool = false
  var outcome: Outcome?

  var isSolved: Bool { if case .solved? = outcome { true } else { false } }
}

// On a page that sets a task, the pane leaves nearly every key to the cluster.
extension LessonPane {
  static let bindings: [KeyBinding] = [
    KeyBinding(onTop: [.character("z")], .hint, "In an exercise: show the next hint."),
    KeyBinding(onTop: [.character("b")], .startAgain, "In an exercise: begin again. The earlier attempt is kept as a branch."),
    KeyBinding(onTop: [.character("!")], .solution, "In an exercise: watch the solution."),
  ]

  /// The key of each verb that has one, in the order of the buttons on a touch screen.
  private static let actions: [(verb: String, action: Action)] = [
    ("step", .forward), ("play", .playPause), ("campaign", .campaign), ("propose", .propose), ("contend", .contend), ("read", .read),
    ("crash", .crash), ("restart", .restart), ("partition", .partition), ("heal", .heal), ("tick", .tick), ("cut", .links),
    ("fast", .fastSwitch),
  ]
  private static let messageActions: [String: Action] = [
    "deliver": .deliver, "drop": .drop, "duplicate": .duplicate, "hold": .hold, "release": .hold, "reorder": .reorder, "delay": .delay,
  ]

  /// Whether Enter leaves the exercise. The end of a lesson is not left by accident.
  private var canMoveOn: Bool { nextStop != nil || (nextLesson != nil && (progress.outcome != nil || progress.showsSolution)) }

  func keyHints(for task: LessonTask) -> [KeyHintSpec] {
    let onward: String = nextStop == nil ? "next exercise" : progress.outcome == nil ? "skip" : "continue"
    var hints: [KeyHintSpec] = [
      KeyHintSpec(.choose, label: nextPage != nil ? "read more" : onward, place: nextPage != nil || canMoveOn ? .everywhere : .help)
    ]
    if progress.isSolved {
      hints.append(KeyHintSpec(.share, label: "copy the token"))
    } else if !task.hints.isEmpty {
      hints.append(KeyHintSpec(.hint, label: "hint"))
    }
    hints.append(KeyHintSpec(.startAgain, label: "begin again"))
    if !task.solution.isEmpty { hints.append(KeyHintSpec(.solution, label: "solution")) }
    hints.append(KeyHintSpec.rows("select a node", place: .bar))
    let events: Set<String> = task.allowedEvents
    for (verb, action) in Self.actions {
      let isAllowed: Bool = task.allowed.isEmpty || task.allowed.contains(verb) || (verb == "step" && events.contains("deliver"))
      if isAllowed { hints.append(KeyHintSpec(action, label: verb, place: .bar).listedInKeyTable) }
    }
    // The link matrix is how a touch screen delivers and drops messages.
    if task.allowed.contains(where: { $0 == "deliver" || $0 == "drop" }) && !task.allowed.contains("cut") {
      hints.append(KeyHintSpec(.links, label: "links", place: .bar).listedInKeyTable)
    }
    let always: [(Action, String)] = [(.back, "back"), (.why, "why"), (.command, "command")]
    return hints + always.map { KeyHintSpec($0, label: $1, place: .bar).listedInKeyTable }
  }

  mutating func handleInExercise(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard press.action == .choose else { return nil }
    if let nextPage {
      (scrolling.line, self.nextPage) = (nextPage, nil)
      return []
    }
    if canMoveOn { return [nextStop == nil ? .read(.playToNextPage) : .turn(toStop: position + 1)] }
    scrolling = Scrolling()
    let text: String = progress.outcome == nil ? "The goal does not hold yet." : "That was the last exercise."
    return [.showNotice(Notice(text: text, kind: .information))]
  }

  /// The lines that follow the page's text.
  func lines(of task: LessonTask, width: Int, _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = Self.packed(goals(of: task, context, glyphs), width: width)
    if case .solved(let token)? = progress.outcome {
      lines.append(StyledText("Solved! ", .success, .bold) + StyledText(task.conclusion, .text))
      guard let token else {
        return lines + [StyledText("The run is too long for a token. Use :save FILE, and hand in the file.", .warning)]
      }
      let bytes: [UInt8] = Array(token.utf8)
      return lines + [StyledText("The token to hand in:", .title, .bold)]
        + stride(from: 0, to: bytes.count, by: width).map {
          StyledText(String(decoding: bytes[$0...].prefix(width), as: UTF8.self), .match)
        }
    }
    if progress.showsSolution {
      let commands: [String] = task.solution.filter { $0.command.expectation == nil }.map {
        ":" + context.ui.names.translating(command: $0.text)
      }
      lines += Self.packed([StyledText("Solution:", .title, .bold)] + commands.map { StyledText($0, .prompt) }, width: width)
      return lines + (progress.outcome == nil || task.conclusion.isEmpty ? [] : [StyledText(task.conclusion, .text)])
    }
    lines += Self.packed(allowed(in: task, context), width: width)
    guard let hint: Int = progress.hint else { return lines }
    return lines + [StyledText("Hint \(hint + 1) of \(task.hints.count): ", .title, .bold) + StyledText(task.hints[hint], .explanation)]
  }

  private func goals(of task: LessonTask, _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    [StyledText(task.goals.count == 1 ? "Goal:" : "Goals:", .title, .bold)]
      + task.goals.map { goal in
        guard case .holds? = context.source.run?.check(goal.expectation) else { return StyledText("[ ] \(goal.text)", .text, .bold) }
        return StyledText("[\(glyphs.check)] \(goal.text)", .success, .bold)
      }
  }

  /// Lists the allowed verbs, each with its key or as a palette command.
  private func allowed(in task: LessonTask, _ context: RenderContext) -> [StyledText] {
    let keys: KeyMap = context.keys
    func item(_ key: String, _ verb: String) -> StyledText { StyledText(key, .text, .bold) + StyledText(verb, .dim) }
    var items: [StyledText] = task.allowed.filter { Self.messageActions[$0] == nil }.map { verb in
      Self.actions.first { $0.verb == verb }.map { item(keys.name(of: $0.action) + " ", verb) } ?? item(":", verb)
    }
    let onMessages: [StyledText] = task.allowed.compactMap { verb in Self.messageActions[verb].map { item(keys.name(of: $0) + " ", verb) } }
    // The logs come between this pane and the messages.
    let way: String = context.ui.isFocused ? " (\(keys.name(of: .nextPane)) twice)" : ""
    if !onMessages.isEmpty { items += [StyledText("in Messages\(way):", .dim)] + onMessages }
    return items.isEmpty ? [] : [StyledText("Allowed:", .title, .bold)] + items
  }

  /// Puts as many items on each line as fit.
  private static func packed(_ items: [StyledText], width: Int) -> [StyledText] {
    var lines: [StyledText] = []
    for item in items {
      if let last: StyledText = lines.last, last.columns + 2 + item.columns <= width {
        lines[lines.count - 1] = last + StyledText("  ") + item
      } else {
        lines.append(item)
      }
    }
    return lines
  }
}
