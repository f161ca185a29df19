import ClusterView
import Raft
import RaftExplanation
import RaftRecording
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Handles a key press, mouse event or paste.
  public mutating func handle(_ key: KeyEvent) { names.render { supervising { $0.dispatch(key) } } }

  private mutating func dispatch(_ key: KeyEvent) {
    // Any key cancels the animation.
    playback.motion = nil
    if focus.showsWelcome, stack.isEmpty, key.isTyped {
      focus.showsWelcome = false
      if let command = WelcomePanel.command(for: key, keys: keyMap) { return performCommand(command) }
    }
    switch key {
    case .mouse(let event): handle(event)
    case .resize: return
    case .paste(let text): take(pasted: text)
    default:
      // A key press stops the lesson's playback, unless that same key press started or changed the playback.
      let before = lesson.playhead
      press(keyMap.meant(key))
      if lesson.playhead == before { lesson.playhead = nil }
    }
  }

  /// Accepts pasted text only in a text field. Anywhere else, its letters would be run as key commands.
  private mutating func take(pasted text: String) {
    input.pendingLetter = nil
    input.count = nil
    if isTyping {
      handleInOverlay(.paste(text))
    } else {
      notice = Notice(text: "Pasted text was ignored. Press \(keyName(of: .command)) first to paste a command.", kind: .information)
    }
  }

  private mutating func press(_ key: KeyEvent) {
    if key == .control("c") {
      effects.append(.quit)
      return
    }
    let pane = stack.isEmpty && input.pendingLetter == nil ? focus.pane : nil
    presenter.handle(KeyPress(key: key, count: stack.isEmpty ? input.count : nil), in: pane, isTyping: isTyping, keyMap)
    if input.pendingLetter == nil && !isTyping && keyMap.action(for: key, in: focus.pane) == .quit {
      effects.append(.quit)
      return
    }
    if !stack.isEmpty {
      handleInOverlay(key)
      return
    }
    if let letter = input.pendingLetter {
      finish(letter, key)
      return
    }
    if handleInPane(key) || addDigit(key) { return }
    let repeats = input.count
    input.count = nil
    guard let action = keyMap.action(for: key, in: focus.pane) ?? exerciseAction(for: key) else {
      reportUnboundKey(key)
      return
    }
    perform(action, repeats: repeats, key: key)
  }

  /// Sends a key to the topmost overlay. Opens the help if the key is the help key and the overlay doesn't handle it.
  ///
  /// - Parameter meant: If set, this action is used instead of the action that `key` is bound to. Used for mouse gestures.
  mutating func handleInOverlay(_ key: KeyEvent, as meant: Action? = nil) {
    let top = stack.count - 1
    if stack[top].isFullScreen { notice = nil }
    if stack[top].takesCounts && addDigit(key) { return }
    let action = meant ?? keyMap.action(for: key, among: stack[top].keyHints)
    let press = KeyPress(key: key, action: action, count: input.count)
    input.count = nil
    // Don't store the context in a variable: its reference to the run would force a copy when an action mutates the run.
    if let screenActions = stack[top].handle(press, context()) {
      perform(screenActions)
    } else if action == .help {
      openHelp()
    }
  }

  /// Sends a key to the focused pane.
  ///
  /// - Returns: Whether the pane handled it.
  private mutating func handleInPane(_ key: KeyEvent) -> Bool {
    let action = keyMap.action(for: key, among: self[focus.pane].keyHints)
    if let action, refuse(action) {
      input.count = nil
      return true
    }
    guard let screenActions = self[focus.pane].handle(KeyPress(key: key, action: action, count: input.count), context(of: focus.pane))
    else {
      return false
    }
    if let action { pauseAutoplay(for: action) }
    input.count = nil
    perform(screenActions)
    return true
  }

  /// Appends a digit to the repeat count, and returns false for any other key.
  private mutating func addDigit(_ key: KeyEvent) -> Bool {
    guard let longer = KeyPress(key: key, count: input.count).longerCount else { return false }
    input.count = longer
    return true
  }

  /// Opens the help for the topmost overlay or the focused pane.
  mutating func openHelp() {
    guard let top = stack.last else {
      return open(HelpOverlay(subject: isReadOnly ? readOnlyHelp : .main(focus.pane, self[focus.pane].keyHints)))
    }
    if top.unwrapped(as: HelpOverlay.self) == nil { open(HelpOverlay(subject: .component(place: top.kind.place, top.keyHints))) }
  }

  /// The keys that work in a read-only source.
  private var readOnlyHelp: HelpOverlay.Subject {
    let traits = source.traits
    let shared = keyMap.bindings(in: focus.pane).filter { traits.refusal(of: $0.action) == nil }.map {
      KeyHintSpec($0.action, label: $0.hint, help: traits.help[$0.action] ?? $0.help)
    }
    return .component(place: traits.name, self[focus.pane].keyHints.filter { !$0.isInKeyTable } + shared)
  }

  /// Reports that a key does nothing in the focused pane. If the key is bound in the messages pane, focuses that pane instead. The key's
  /// action is not performed, so that the user can first see which message the action would affect.
  private mutating func reportUnboundKey(_ key: KeyEvent) {
    guard let action = keyMap.action(for: key, in: .messages), let hint = keyMap.bindings.first(where: { $0.action == action })?.hint
    else {
      problem("\(KeyName.text(key)) does nothing here. Press \(keyName(of: .help)) for help.")
      return
    }
    if refuse(action) { return }
    if action == .drop, let node = crashedSender { return perform(.drop(.all(MessagePattern(from: .id(node))))) }
    focus.pane = .messages
    let isEmpty = !isReadOnly && run.messagesInFlight.isEmpty
    let next =
      isEmpty
      ? "Nothing is in flight."
      : "Select one with \(keyName(of: .rowDown)) or \(keyName(of: .rowUp)), then press \(KeyName.text(key)) again (\(hint))."
    notice = Notice(text: "Switched to Messages. \(next)", kind: .information)
  }

  private mutating func finish(_ pending: InputState.PendingLetter, _ key: KeyEvent) {
    input.pendingLetter = nil
    guard case .character(let letter) = key else {
      notice = nil
      return
    }
    switch pending {
    case .mark:
      bookmarks.marks[letter] = bookmark
      notice = Notice(text: "Set mark \(letter) at event \(cursor).", kind: .information)
    case .jump:
      guard let mark = bookmarks.marks[letter] else {
        notice = Notice(text: "Mark \(letter) is not set.", kind: .problem)
        return
      }
      go(to: mark)
      notice = Notice(text: "Jumped to mark \(letter).", kind: .information)
    }
  }

  /// Performs an action triggered by a key or a click.
  mutating func perform(_ action: Action, repeats: Int? = nil, key: KeyEvent? = nil) {
    if refuse(action) || performInExercise(action) { return }
    pauseAutoplay(for: action)
    let press = KeyPress(key: key ?? .enter, action: action, count: repeats)
    if performInPane(press, isKey: key != nil) { return }
    ScreenKey.all.first { $0.binding.action == action }?.perform(&self, press)
  }

  /// Sends an action to the focused pane, falling back to the main pane. Returns whether either pane handled the action. For a key press,
  /// the focused pane is skipped, because `handleInPane` has already sent the key to that pane. The lesson pane receives only scroll
  /// actions, so that a click elsewhere doesn't advance the lesson.
  private mutating func performInPane(_ press: KeyPress, isKey: Bool) -> Bool {
    let isForPane = !isKey && (focus.pane != .lesson || press.action == .rowDown || press.action == .rowUp)
    let screenActions = isForPane ? self[focus.pane].handle(press, context(of: focus.pane)) : nil
    // The main pane scrolls by pages regardless of which pane has the focus.
    let main = source.traits.panes[0]
    let isPaging = press.action == .olderIndexes || press.action == .newerIndexes
    guard let screenActions = screenActions ?? (isPaging ? self[main].handle(press, context()) : nil) else { return false }
    perform(screenActions)
    return true
  }

  mutating func moveFocus(by steps: Int) {
    let order: [Pane] = source.traits.panes + (lesson.pane == nil ? [] : [.lesson])
    focus.pane = order[((order.firstIndex(of: focus.pane) ?? 0) + steps + order.count) % order.count]
  }

  /// Moves the selection through the nodes in the order of the log rows.
  mutating func selectNode(by steps: Int) {
    let ids: [NodeID] = isReadOnly || run.cluster.network.cutLinks.isEmpty ? source.nodeIDs : context().cluster.nodesBySide.map { $0.id }
    let position: Int = (ids.firstIndex(of: focus.node) ?? 0) + steps
    if !ids.isEmpty { focus.node = ids[min(max(position, 0), ids.count - 1)] }
  }

  /// Whether leaving would lose changes. Actions taken during a lesson don't count.
  var hasUnsaved: Bool { autosave.unsavedCount > 0 && lesson.pane == nil }

  /// Closes the current view or quits. Esc never quits. Asks first if there are unsaved changes or a lesson is open.
  mutating func leave(by key: KeyEvent) {
    if focus.enlargesMessages {
      focus.toggleEnlargedMessages()
    } else if key == .escape {
      notice = nil
    } else if hasUnsaved || lesson.pane != nil {
      open(ConfirmLeaveOverlay(opening: nil, unsavedCount: autosave.unsavedCount, lesson: lesson.pane?.title))
    } else {
      effects.append(.quit)
    }
  }

  /// Applies an input to the simulation `times` times, and shows the equivalent command.
  mutating func apply(_ input: Input, times: Int = 1) {
    let command = Command(for: input)
    if sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: input) }) { return }
    let (wasAtHead, wasLive) = (run.isAtHead, run.isAtLiveHead)
    var record = times > 1 ? run.apply(input) : showing { $0.apply(input) }
    for _ in 1..<max(times, 1) where record.violations.isEmpty { record = run.apply(input) }
    let branching = wasLive ? liveBranching : "   started a new branch (\(keyName(of: .branches)) lists all branches)"
    notice = Notice(text: ":\(command)" + (wasAtHead && !wasLive ? "" : branching), kind: .command)
    if let node = crashedSender, focus.pane != .messages {
      let offer: String = "   \(nodeName(node))'s last messages can still arrive. Press \(keyName(of: .drop)) to drop them."
      notice?.text += offer
    }
    if input.isIntervention { autosave.unsavedCount += 1 }
    bookmarks.undone = []
    showNewest()
    if !record.violations.isEmpty { stopForViolation(record) }
  }

  /// The node that crashed in the current event, if it has left messages other than heartbeats in flight.
  private var crashedSender: NodeID? {
    guard !isReadOnly, !run.isAtLiveHead, case .crash(let node, .now)? = run.input(of: run.cursor) else { return nil }
    let network: Network = run.cluster.network
    return network.messages.contains { $0.sender == node && !$0.isHeartbeat && network.status(of: $0) == .inFlight } ? node : nil
  }

  /// Runs lines from the command palette in order, stopping if one fails or opens a dialog or a file.
  mutating func performCommands(_ lines: [String]) {
    for (number, line) in lines.enumerated() {
      let depth = stack.count
      performCommand(line)
      let hasFailed = notice?.kind == .problem
      guard hasFailed || stack.count != depth || !effects.isEmpty, number + 1 < lines.count else { continue }
      let reason = hasFailed ? notice?.text ?? "" : "that line opened a dialog or a file"
      problem("Stopped at line \(number + 1) of \(lines.count), skipping the rest: \(reason)")
      return
    }
  }

  /// Runs a command and echoes it in the notice line.
  mutating func perform(_ command: Command) {
    if sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: command) }) { return }
    perform("\(command)") { run throws(CommandFailure) in try run.perform(command) }
  }

  /// Parses and runs a line of the command language.
  mutating func perform(line: String) {
    if sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: line) }) { return }
    perform(line) { run throws(CommandFailure) in try run.perform(line: line) }
  }

  private mutating func perform(_ text: String, _ apply: (inout Run) throws(CommandFailure) -> PerformResult) {
    let before = run.cursor
    do {
      let (branch, end) = (run.branch, run.eventCount)
      let result = try apply(&run)
      if (run.branch, run.eventCount) != (branch, end) { autosave.unsavedCount += 1 }
      notice = Notice(text: ":\(text)" + (result.note.map { "   \($0)" } ?? ""), kind: .command)
    } catch {
      notice = Notice(text: "\(error)", kind: .problem)
    }
    reportViolations(since: before)
    showNewest()
  }

  /// Reports a violation in any of the events that a command produced, not only the last one.
  private mutating func reportViolations(since event: Int) {
    guard let violation = run.violation(after: event) else { return }
    playback.play.isPlaying = false
    notice = Notice(text: "Violated: \(violation.checker): \(violation.explanation)", kind: .problem)
  }

  mutating func problem(_ text: String) { notice = Notice(text: text, kind: .problem) }
}

extension KeyEvent {
  /// Whether the user pressed a key, as opposed to using the mouse or resizing the terminal.
  fileprivate var isTyped: Bool {
    switch self {
    case .mouse, .resize: false
    default: true
    }
  }
}
