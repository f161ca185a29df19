import ClusterView
import Raft
import RaftTraces
import TerminalUI

extension TraceScreen {
  private static let paneActions: [Action] = [.rowDown, .rowUp, .changeLook, .zoomIn, .zoomOut, .olderIndexes, .newerIndexes]

  /// The key actions that are available when viewing a trace, each with its help text. An empty string means that the action has the same
  /// help text as in a simulation.
  private static let actions: [Action: String] = [
    .forward: "Step forward one event.", .back: "", .nextMilestone: "Jump to the next election, commit, crash or violation.",
    .previousMilestone: "Jump to the previous election, commit, crash or violation.", .start: "",
    .end: "Go to the end of the run, and follow new events as they arrive.", .playPause: "Play or pause.", .slower: "", .faster: "",
    .mark: "",
    .jump: "", .branches: "List the runs in the file.", .deliver: "Go to the event that sent the selected message.", .enlarge: "",
    .events: "", .changeLook: "", .zoomIn: "", .zoomOut: "", .rowDown: "", .rowUp: "", .nextPane: "", .previousPane: "", .olderIndexes: "",
    .newerIndexes: "", .legend: "", .glossary: "", .search: "Search the events and their source lines in the trace file.", .searchNext: "",
    .searchPrevious: "", .inspect: "Inspect the event, the selected node and the selected message, with all their fields.",
    .why: "Show the report of rule violations and of checks that could not run.", .clientHistory: "", .export: "", .command: "",
    .present: "", .theme: "", .help: "", .leave: "Close the current view, or quit.", .quit: "Quit.",
  ]

  public mutating func handle(_ key: KeyEvent) {
    switch key {
    case .resize: return
    case .mouse(let event): handle(event)
    case .paste: if stack.last?.isTyping == true { handleInOverlay(key) }
    default: press(keyMap.meant(key))
    }
  }

  private mutating func press(_ key: KeyEvent) {
    let action: Action? = keyMap.action(for: key, in: focus.pane)
    let isTyping: Bool = stack.last?.isTyping == true || input.pendingLetter != nil
    if key == .control("c") || (action == .quit && !isTyping) { return effects.append(.quit) }
    if let pending = input.pendingLetter { return finish(pending, key) }
    if stack.last?.takesCounts ?? true, let count = KeyPress(key: key, count: input.count).longerCount {
      input.count = count
      return
    }
    if !stack.isEmpty { return handleInOverlay(key) }
    let count: Int? = input.count
    input.count = nil
    guard let action = action ?? keyMap.action(for: key, in: .messages) else {
      return report(problem: "\(KeyName.text(key)) does nothing here. Press \(keyMap.name(of: .help)) for help.")
    }
    if action == .leave && key == .escape && !focus.enlargesMessages { notice = nil } else { perform(action, count: count) }
  }

  mutating func handleInOverlay(_ key: KeyEvent, as meant: Action? = nil) {
    let (top, context): (Int, RenderContext) = (stack.count - 1, context())
    let press: KeyPress = KeyPress(key: key, action: meant ?? keyMap.action(for: key, among: stack[top].keyHints), count: input.count)
    input.count = nil
    if let screenActions = stack[top].handle(press, context) { return perform(screenActions) }
    if press.action == .help { stack.append(HelpOverlay(subject: .component(place: type(of: stack[top]).place, stack[top].keyHints))) }
  }

  private mutating func finish(_ pending: InputState.PendingLetter, _ key: KeyEvent) {
    (input.pendingLetter, notice) = (nil, nil)
    guard case .character(let letter) = key else { return }
    if pending == .mark {
      marks[letter] = (runNumber, step)
      showNotice("Set mark \(letter) at event \(step).")
    } else if let mark = marks[letter] {
      seek(to: mark.step, run: mark.run)
    } else {
      report(problem: "Mark \(letter) is not set.")
    }
  }

  mutating func perform(_ action: Action, count: Int? = nil) {
    if Self.paneActions.contains(action) {
      let (press, context): (KeyPress, RenderContext) = (KeyPress(key: .enter, action: action, count: count), context())
      let owner: Pane = [.changeLook, .zoomIn, .zoomOut].contains(action) ? .messages : focus.pane
      if let screenActions = panes[owner].handle(press, context) ?? panes.logs.handle(press, context) { return perform(screenActions) }
    }
    if navigate(action, count: count) {
      play.isPlaying = false
      return
    }
    switch action {
    case .playPause, .autoplay: play.isPlaying = !play.isPlaying && step < run.stepCount
    case .slower, .faster:
      play.changeSpeed(by: action == .slower ? -1 : 1)
      showNotice("Playback speed: \(play.text)")
    case .mark, .jump: input.pendingLetter = action == .mark ? .mark : .jump
    case .rowDown, .rowUp:
      focus.node = NodeID(max(min(Int(focus.node) + (count ?? 1) * (action == .rowDown ? 1 : -1), run.nodeCount), 1))
    case .nextPane, .previousPane:
      let order: [Pane] = [.logs, .messages, .votes, .events]
      focus.pane = order[((order.firstIndex(of: focus.pane) ?? 0) + (action == .nextPane ? 1 : order.count - 1)) % order.count]
    case .enlarge: focus.toggleEnlargedMessages()
    case .events: focus.toggleEvents()
    case .present: isPresenting.toggle()
    case .leave: if focus.enlargesMessages { focus.toggleEnlargedMessages() } else { effects.append(.quit) }
    case .quit: effects.append(.quit)
    default: if !open(action) { report(problem: Self.refusal(of: action)) }
    }
  }

  private mutating func navigate(_ action: Action, count: Int?) -> Bool {
    let steps: Int = count ?? 1
    switch action {
    case .forward: seek(to: step + steps)
    case .back: seek(to: step - steps)
    case .start: seek(to: count ?? 0)
    case .end: seek(to: count ?? run.stepCount)
    case .nextMilestone:
      seek(to: run.milestones.lazy.filter { [step] in $0.event > step }.dropFirst(steps - 1).first?.event ?? run.stepCount)
    case .previousMilestone: seek(to: run.milestones.filter { $0.event < step }.dropLast(steps - 1).last?.event ?? 0)
    case .searchNext, .searchPrevious: search(direction: action == .searchNext ? 1 : -1)
    case .deliver, .cause:
      if let message = panes.messages.selectedMessage {
        seek(to: run.step(ofMessage: message))
      } else {
        report(problem: "No message is selected.")
      }
    default: return false
    }
    return true
  }

  /// Goes to the next or previous event that matches the search text, wrapping around at the ends of the run.
  mutating func search(direction: Int) {
    let text: String = input.searchText
    guard !text.isEmpty else { return report(problem: "Press \(keyMap.name(of: .search)) to search first.") }
    let restart: Int = direction > 0 ? 0 : run.stepCount + 1
    guard let found = run.search(text, from: step, direction: direction) ?? run.search(text, from: restart, direction: direction) else {
      return report(problem: "No event matches ‘\(text)’.")
    }
    seek(to: found)
  }

  private mutating func open(_ action: Action) -> Bool {
    switch action {
    case .inspect: stack.append(InspectorOverlay())
    case .legend: stack.append(LegendOverlay())
    case .glossary: perform(GlossaryOverlay.opener.screenActions(context()))
    case .clientHistory: perform(ClientHistoryOverlay.opener.screenActions(context()))
    case .why, .whyNot:
      stack.append(TextOverlay(title: "Report", text: TraceReport.lines(of: run, leadingWith: step).joined(separator: "\n")))
    case .branches: stack.append(TraceRunsOverlay(runs, selected: runNumber))
    case .theme: stack.append(ThemesOverlay(names: preferences.themeNames, current: preferences.themeName))
    case .search: stack.append(PromptOverlay(.search, suggestion: input.searchText))
    case .command, .export: openPalette(text: action == .export ? "export " : "")
    case .help:
      let keyHints: [KeyHintSpec] = keyMap.bindings(in: focus.pane).compactMap { binding in
        Self.actions[binding.action].map { KeyHintSpec(binding.action, label: binding.hint, help: $0.isEmpty ? binding.help : $0) }
      }
      stack.append(HelpOverlay(subject: .component(place: "a trace", keyHints)))
    default: return false
    }
    return true
  }

  private static func refusal(of action: Action) -> String {
    switch action {
    case .names: "A trace always uses the message names of the program that wrote it."
    case .share: "A trace cannot be shared as a command. Send its file, or export it."
    case .gallery: "To open scenarios and lessons, quit and run fastraft without a trace."
    case .undo, .redo: "Nothing can be changed in a trace, so there is nothing to undo."
    case .recovery, .race: "That key works only in a simulation, not in another program's trace."
    default: cannotAct
    }
  }

  static let cannotAct: String = "This is another program's trace. Its nodes do not run here, so you cannot act on them."

  mutating func perform(_ screenActions: [ScreenAction]) {
    for screenAction in screenActions {
      switch screenAction {
      case .select(let node): focus.node = node
      case .selectMessage(let number):
        panes.messages.select(number)
        focus.pane = .messages
      case .focus(let pane): focus.pane = pane
      case .seek(let event): seek(to: event)
      case .main(let action): perform(action)
      case .search(let text):
        input.searchText = text
        search(direction: 1)
      case .line(let line): perform(line: line)
      case .lines(let lines): for line in lines { perform(line: line) }
      case .remember(let line): input.commandHistory.append(line)
      case .open(let component): stack.append(component)
      case .close: _ = stack.popLast()
      case .showNotice(let text): notice = text
      case .ask(let effect): effects.append(effect)
      default: report(problem: Self.cannotAct)
      }
    }
  }
}
