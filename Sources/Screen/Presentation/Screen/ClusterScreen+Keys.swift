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
    default: press(keyMap.meant(key))
    }
  }

  /// Accepts pasted text only in a text field. Anywhere else, its letters would be run as key commands.
  private mutating func take(pasted text: String) {
    input.pendingLetter = nil
    input.count = nil
    if isTyping {
      handleInOverlay(.paste(text))
    } else {
      inform("Pasted text was ignored. Press \(keyName(of: .command)) first to paste a command.")
    }
  }

  private mutating func press(_ key: KeyEvent) {
    if key == .control("c") { return effects.append(.quit) }
    let pane = stack.isEmpty && input.pendingLetter == nil ? focus.pane : nil
    presenter.handle(KeyPress(key: key, count: stack.isEmpty ? input.count : nil), in: pane, isTyping: isTyping, keyMap)
    let mainAction = keyMap.action(for: key, in: focus.pane)
    if input.pendingLetter == nil && !isTyping && mainAction == .quit { return effects.append(.quit) }
    if !stack.isEmpty { return handleInOverlay(key) }
    if let letter = input.pendingLetter.take() { return finish(letter, key) }
    if let screenActions = isOnStage ? handleOnStage(key) : handleInPane(key) {
      input.count = nil
      return perform(screenActions)
    }
    if addDigit(key) { return }
    let repeats = input.count.take()
    guard let action = mainAction ?? exerciseActions.first(where: { keyMap.keys(of: $0).contains(key) }) else {
      return reportUnboundKey(key)
    }
    perform(action, repeats: repeats, key: key)
  }

  private var exerciseActions: [Action] { lesson?.attempt == nil ? [] : ExerciseAttempt.bindings.map { $0.action } }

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

  /// Sends a key to the focused pane. Returns nil if the pane does not handle it.
  private mutating func handleInPane(_ key: KeyEvent) -> [ScreenAction]? {
    let action = keyMap.action(for: key, among: panes[focus.pane].keyHints)
    if let action, refuse(action) { return [] }
    let screenActions = panes[focus.pane].handle(KeyPress(key: key, action: action, count: input.count), context(of: focus.pane))
    if screenActions != nil, let action { playback.pauseAutoplay(for: action) }
    return screenActions
  }

  private mutating func handleOnStage(_ key: KeyEvent) -> [ScreenAction]? {
    let press = KeyPress(key: key, action: lesson?.action(for: key, at: bookmark, keyMap), count: input.count)
    let context = context()
    return context.source.run.flatMap { lesson?.handle(press, in: $0, context) }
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
      let own = (isOnStage ? lesson?.keyHints(at: bookmark) : nil) ?? panes[focus.pane].keyHints
      return open(HelpOverlay(subject: isReadOnly ? .readOnly(source.traits, focus.pane, own, keyMap) : .main(focus.pane, own)))
    }
    if top.unwrapped(as: HelpOverlay.self) == nil { open(HelpOverlay(subject: .component(place: top.kind.place, top.keyHints))) }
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
    if action == .drop, let node = content.simulation?.crashedSender { return perform(.drop(.all(MessagePattern(from: .id(node))))) }
    focus.pane = .messages
    let isEmpty = simulatedRun?.messagesInFlight.isEmpty ?? false
    let next =
      isEmpty
      ? "Nothing is in flight."
      : "Select one with \(keyName(of: .rowDown)) or \(keyName(of: .rowUp)), then press \(KeyName.text(key)) again (\(hint))."
    inform("Switched to Messages. \(next)")
  }

  private mutating func finish(_ pending: InputState.PendingLetter, _ key: KeyEvent) {
    guard case .character(let letter) = key else {
      notice = nil
      return
    }
    switch pending {
    case .mark:
      marks[letter] = bookmark
      inform("Set mark \(letter) at event \(cursor).")
    case .jump:
      guard let mark = marks[letter] else { return problem("Mark \(letter) is not set.") }
      go(to: mark)
      inform("Jumped to mark \(letter).")
    }
  }

  /// Performs an action triggered by a key or a click.
  mutating func perform(_ action: Action, repeats: Int? = nil, key: KeyEvent? = nil) {
    if refuse(action) { return }
    if exerciseActions.contains(action) {
      focus.pane = .lesson
      lesson?.scroll = CardScroll()
      return inLesson { [keyMap] in $0.attempt?.perform(action, in: &$1, keyMap) }
    }
    playback.pauseAutoplay(for: action)
    let press = KeyPress(key: key ?? .enter, action: action, count: repeats)
    if performInPane(press, isKey: key != nil) { return }
    ScreenKey.all.first { $0.binding.action == action }?.perform(&self, press)
  }

  /// Sends an action to the focused pane, falling back to the main pane. Returns whether either pane handled the action. For a key press,
  /// the focused pane is skipped, because `handleInPane` has already sent the key to that pane.
  private mutating func performInPane(_ press: KeyPress, isKey: Bool) -> Bool {
    let screenActions = isKey ? nil : panes[focus.pane].handle(press, context(of: focus.pane))
    // The main pane scrolls by pages regardless of which pane has the focus.
    let main = source.traits.panes[0]
    let isPaging = press.action == .olderIndexes || press.action == .newerIndexes
    guard let screenActions = screenActions ?? (isPaging ? panes[main].handle(press, context()) : nil) else { return false }
    perform(screenActions)
    return true
  }

  mutating func moveFocus(by steps: Int) { focus.move(by: steps, among: source.traits.panes, hasLesson: lesson != nil) }

  /// Moves the selection through the nodes in the order of the log rows.
  mutating func selectNode(by steps: Int) {
    focus.hasSelectedNode = true
    let hasCutLinks = simulatedRun?.cluster.network.cutLinks.isEmpty == false
    let ids = hasCutLinks ? context().cluster.nodesBySide.map { $0.id } : source.nodeIDs
    let position: Int = (ids.firstIndex(of: focus.node) ?? 0) + steps
    if !ids.isEmpty { focus.node = ids[min(max(position, 0), ids.count - 1)] }
  }

  /// Closes the current view or quits. Esc never quits. Asks first if there are unsaved changes or a lesson is open.
  mutating func leave(by key: KeyEvent) {
    if focus.enlargesMessages {
      focus.toggleEnlargedMessages()
    } else if key == .escape {
      notice = nil
      if lesson != nil { focus.pane = .lesson }
    } else if unsavedCount > 0 || lesson != nil {
      open(ConfirmLeaveOverlay(opening: nil, unsavedCount: unsavedCount, lesson: lesson?.title))
    } else {
      effects.append(.quit)
    }
  }

  /// Applies an input to the simulation `times` times, and shows the equivalent command.
  mutating func apply(_ input: Input, times: Int = 1) {
    if sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: input) }) { return }
    let offersDrop = focus.pane != .messages && lesson?.attempt == nil
    animatingStep { screen in screen.inSimulation { $0.apply(input, times: times, offersDrop: offersDrop) } }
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
    inSimulation { $0.perform("\(command)") { run throws(CommandFailure) in try run.perform(command) } }
  }

  /// Parses and runs a line of the command language.
  mutating func perform(line: String) {
    if sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: line) }) { return }
    inSimulation { $0.perform(line) { run throws(CommandFailure) in try run.perform(line: line) } }
  }
}
