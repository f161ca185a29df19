import ClusterView
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Takes a key.
  public mutating func handle(_ key: KeyEvent) {
    // Nobody waits for a picture.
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
      // What plays in a lesson goes on only if the key says so.
      let before = lesson.passage
      press(keyMap.meant(key))
      if lesson.passage == before { lesson.passage = nil }
    }
  }

  /// Pasted text is text where a person types; anywhere else its letters must not become commands.
  private mutating func take(pasted text: String) {
    input.pendingLetter = nil
    input.count = nil
    if isTyping {
      handleOnTop(.paste(text))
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
    presenter.handle(Press(key: key, count: stack.isEmpty ? input.count : nil), in: pane, isTyping: isTyping, keyMap)
    if input.pendingLetter == nil && !isTyping && keyMap.action(for: key, in: focus.pane) == .quit {
      effects.append(.quit)
      return
    }
    if !stack.isEmpty {
      handleOnTop(key)
      return
    }
    if let letter = input.pendingLetter {
      finish(letter, key)
      return
    }
    if handleInPane(key) || addDigit(key) { return }
    let repeats = input.count
    input.count = nil
    guard let action = keyMap.action(for: key, in: focus.pane) else {
      answerUnbound(key)
      return
    }
    perform(action, repeats: repeats, key: key)
  }

  /// Gives a key to what lies on top; what it does not know is help.
  ///
  /// - Parameter meant: what the mouse means by it, whatever key a person has bound to that.
  mutating func handleOnTop(_ key: KeyEvent, as meant: Action? = nil) {
    let top = stack.count - 1
    if stack[top].isWhole { notice = nil }
    if stack[top].takesCounts && addDigit(key) { return }
    let action = meant ?? keyMap.action(for: key, among: stack[top].offers)
    let press = Press(key: key, action: action, count: input.count)
    input.count = nil
    // The scene must be gone before the run changes: a run that two hold is copied.
    if let orders = stack[top].handle(press, scene()) {
      carryOut(orders)
    } else if action == .help {
      openHelp()
    }
  }

  /// Gives a key to the pane that has the focus.
  ///
  /// - Returns: whether it took it.
  private mutating func handleInPane(_ key: KeyEvent) -> Bool {
    let action = keyMap.action(for: key, among: self[focus.pane].offers)
    guard let orders = self[focus.pane].handle(Press(key: key, action: action, count: input.count), scene(of: focus.pane)) else {
      return false
    }
    if let action { pauseAutoplay(for: action) }
    input.count = nil
    carryOut(orders)
    return true
  }

  /// Takes a digit of the number that says how often.
  private mutating func addDigit(_ key: KeyEvent) -> Bool {
    guard let longer = Press(key: key, count: input.count).longerCount else { return false }
    input.count = longer
    return true
  }

  /// Opens the help of whatever has the keys.
  mutating func openHelp() {
    guard let top = stack.last else {
      open(HelpOverlay(subject: .main(focus.pane, self[focus.pane].offers)))
      return
    }
    if top is HelpOverlay { return }
    open(HelpOverlay(subject: .component(place: type(of: top).place, top.offers)))
  }

  /// A key that does nothing says so; one for a message, pressed elsewhere, leads to the messages first, so that nothing is done to one that
  /// nobody pointed at.
  private mutating func answerUnbound(_ key: KeyEvent) {
    guard let action = keyMap.action(for: key, in: .messages), let hint = keyMap.bindings.first(where: { $0.action == action })?.hint
    else {
      problem("\(KeyName.text(key)) does nothing here. Press \(keyName(of: .help)) for help.")
      return
    }
    focus.pane = .messages
    let isEmpty = run.messagesInFlight.isEmpty
    let next =
      isEmpty
      ? "Nothing is in flight." : "Select with \(keyName(of: .rowDown)) \(keyName(of: .rowUp)), then press \(KeyName.text(key)) again (\(hint))."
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
      bookmarks.marks[letter] = Mark(branch: run.branch, event: run.cursor)
      notice = Notice(text: "Set mark \(letter) at event \(run.cursor).", kind: .information)
    case .jump:
      guard let mark = bookmarks.marks[letter] else {
        notice = Notice(text: "Mark \(letter) is not set.", kind: .problem)
        return
      }
      go(to: mark)
      notice = Notice(text: "Jumped to mark \(letter).", kind: .information)
    }
  }

  /// Does what a key or a click means.
  mutating func perform(_ action: Action, repeats: Int? = nil, key: KeyEvent? = nil) {
    pauseAutoplay(for: action)
    let press = Press(key: key ?? .enter, action: action, count: repeats)
    if performInPane(press, isKey: key != nil) { return }
    ScreenKey.all.first { $0.binding.action == action }?.perform(&self, press)
  }

  /// Gives a pane what is not a key, such as a turn of the wheel; keys it was asked for already. A click elsewhere does not read on in a lesson.
  private mutating func performInPane(_ press: Press, isKey: Bool) -> Bool {
    let isForPane = !isKey && (focus.pane != .lesson || press.action == .rowDown || press.action == .rowUp)
    let orders = isForPane ? self[focus.pane].handle(press, scene(of: focus.pane)) : nil
    // Indexes are scrolled whatever pane has the focus.
    guard let orders = orders ?? panes.logs.handle(press, scene()) else { return false }
    carryOut(orders)
    return true
  }

  mutating func moveFocus(by steps: Int) {
    let order: [Pane] = Pane.allCases.filter { $0 != .cluster && ($0 != .lesson || lesson.pane != nil) }
    focus.pane = order[((order.firstIndex(of: focus.pane) ?? 0) + steps + order.count) % order.count]
  }

  /// Moves the selection through the nodes in the order of the log rows.
  mutating func selectNode(by steps: Int) {
    let ids: [NodeID] = run.cluster.network.cutLinks.isEmpty ? run.nodeIDs : scene().cluster.nodesBySide.map(\.id)
    let position: Int = (ids.firstIndex(of: focus.node) ?? 0) + steps
    if !ids.isEmpty { focus.node = ids[min(max(position, 0), ids.count - 1)] }
  }

  /// Whether leaving would lose something. What is played in a lesson is not a session of its own.
  var hasUnsaved: Bool { autosave.unsavedCount > 0 && lesson.pane == nil }

  /// Leaves what is open, or quits, which Esc never does. It asks first where something would be lost or a lesson is open.
  mutating func leave(by key: KeyEvent) {
    if focus.enlargesMessages {
      focus.toggleEnlargedMessages()
    } else if key == .escape {
      notice = nil
    } else if hasUnsaved || lesson.pane != nil {
      open(LeavingOverlay(opening: nil, unsavedCount: autosave.unsavedCount, lesson: lesson.pane?.title))
    } else {
      effects.append(.quit)
    }
  }

  /// Gives the simulation an input, so many times, and shows the command that does the same.
  mutating func act(_ input: Input, times: Int = 1) {
    let command = Command(for: input)
    if order({ try $0.orders(for: input) }) { return }
    let (wasAtHead, wasLive) = (run.isAtHead, run.isAtLiveHead)
    var record = times > 1 ? run.act(input) : showing { $0.act(input) }
    for _ in 1..<max(times, 1) where record.violations.isEmpty { record = run.act(input) }
    let branching = wasLive ? liveBranching : "   started a new branch (press \(keyName(of: .branches)) to list them)"
    notice = Notice(text: ":\(command)" + (wasAtHead && !wasLive ? "" : branching), kind: .command)
    if input.isIntervention { autosave.unsavedCount += 1 }
    bookmarks.undone = []
    showNewest()
    if !record.violations.isEmpty { stopForViolation(record) }
  }

  /// Performs lines of the palette one after the other, until one cannot be performed or opens something that a person has to see.
  mutating func performCommands(_ lines: [String]) {
    for (number, line) in lines.enumerated() {
      let depth = stack.count
      performCommand(line)
      let hasFailed = notice?.kind == .problem
      guard hasFailed || stack.count != depth || !effects.isEmpty, number + 1 < lines.count else { continue }
      let reason = hasFailed ? notice?.text ?? "" : "it opened a dialog or a file"
      problem("Stopped at line \(number + 1) of \(lines.count), skipping the rest: \(reason)")
      return
    }
  }

  /// Performs a command, and shows how it is written.
  mutating func perform(_ command: Command) {
    if order({ try $0.orders(for: command) }) { return }
    perform("\(command)") { run throws(CommandFailure) in try run.perform(command) }
  }

  /// Performs a line of the command language.
  mutating func perform(line: String) {
    if order({ try $0.orders(for: line) }) { return }
    perform(line) { run throws(CommandFailure) in try run.perform(line: line) }
  }

  private mutating func perform(_ text: String, _ act: (inout Run) throws(CommandFailure) -> PerformResult) {
    let before = run.cursor
    do {
      let (branch, end) = (run.branch, run.eventCount)
      let result = try act(&run)
      if (run.branch, run.eventCount) != (branch, end) { autosave.unsavedCount += 1 }
      notice = Notice(text: ":\(text)" + (result.note.map { "   \($0)" } ?? ""), kind: .command)
    } catch {
      notice = Notice(text: "\(error)", kind: .problem)
    }
    reportViolations(since: before)
    showNewest()
  }

  /// What a command of several events broke stays in sight.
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
