import Raft
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Takes a key.
  public mutating func handle(_ key: KeyEvent) { names.render { dispatch(key) } }

  private mutating func dispatch(_ key: KeyEvent) {
    // Nobody waits for a picture.
    motion = nil
    switch key {
    case .mouse(let event): handle(event)
    case .resize: return
    case .paste(let text): take(pasted: text)
    default:
      // What plays in a lesson goes on only if the key says so.
      let before = passage
      press(keyMap.meant(key))
      if passage == before { passage = nil }
    }
  }

  /// Pasted text is text where a person types; anywhere else its letters must not become commands.
  private mutating func take(pasted text: String) {
    pendingLetter = nil
    count = nil
    if isTyping {
      handleOnTop(.paste(text))
    } else {
      notice = Notice(text: "pasted text does nothing here; \(keyName(of: .command)) takes it as a command", kind: .information)
    }
  }

  private mutating func press(_ key: KeyEvent) {
    if key == .control("c") {
      effects.append(.quit)
      return
    }
    let pane = stack.isEmpty && pendingLetter == nil ? focus : nil
    presenter.handle(Press(key: key, count: stack.isEmpty ? count : nil), in: pane, isTyping: isTyping, keyMap)
    if pendingLetter == nil && !isTyping && keyMap.action(for: key, in: focus) == .quit {
      effects.append(.quit)
      return
    }
    if !stack.isEmpty {
      handleOnTop(key)
      return
    }
    if let pendingLetter {
      finish(pendingLetter, key)
      return
    }
    if handleInPane(key) || addDigit(key) { return }
    let repeats = count
    count = nil
    guard let action = keyMap.action(for: key, in: focus) else {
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
    let press = Press(key: key, action: action, count: count)
    count = nil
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
    let action = keyMap.action(for: key, among: self[focus].offers)
    guard let orders = self[focus].handle(Press(key: key, action: action, count: count), scene(of: focus)) else { return false }
    if let action { pauseAutoplay(for: action) }
    count = nil
    carryOut(orders)
    return true
  }

  /// Takes a digit of the number that says how often.
  private mutating func addDigit(_ key: KeyEvent) -> Bool {
    guard let longer = Press(key: key, count: count).longerCount else { return false }
    count = longer
    return true
  }

  /// Opens the help of whatever has the keys.
  mutating func openHelp() {
    guard let top = stack.last else {
      open(HelpOverlay(subject: .main(focus, self[focus].offers)))
      return
    }
    if top is HelpOverlay { return }
    open(HelpOverlay(subject: .component(place: type(of: top).place, top.offers)))
  }

  /// A key that does nothing says so; one for a message, pressed elsewhere, leads to the messages first, so that nothing is done to one that
  /// nobody pointed at.
  private mutating func answerUnbound(_ key: KeyEvent) {
    guard let action = keyMap.action(for: key, in: .flow), let hint = keyMap.bindings.first(where: { $0.action == action })?.hint,
      panes.contains(.flow)
    else {
      problem("\(KeyName.text(key)) does nothing here; \(keyName(of: .help)) shows every key")
      return
    }
    focus = .flow
    let isEmpty = run.messagesInFlight.isEmpty
    let next =
      isEmpty
      ? "nothing is in flight" : "\(KeyName.text(key)) again: \(hint)   \(keyName(of: .rowDown)) \(keyName(of: .rowUp)) select"
    notice = Notice(text: "The keys now act on the messages: \(next)", kind: .information)
  }

  private mutating func finish(_ pending: PendingLetter, _ key: KeyEvent) {
    pendingLetter = nil
    guard case .character(let letter) = key else {
      notice = nil
      return
    }
    switch pending {
    case .mark:
      marks[letter] = Mark(branch: run.branch, event: run.cursor)
      notice = Notice(text: "event \(run.cursor) is marked \(letter)", kind: .information)
    case .jump:
      guard let mark = marks[letter] else {
        notice = Notice(text: "nothing is marked \(letter)", kind: .problem)
        return
      }
      go(to: mark)
      notice = Notice(text: "back at mark \(letter)", kind: .information)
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
    let isForPane = !isKey && (focus != .lesson || press.action == .rowDown || press.action == .rowUp)
    let orders = isForPane ? self[focus].handle(press, scene(of: focus)) : nil
    // Indexes are scrolled whatever pane has the focus.
    guard let orders = orders ?? matrix.handle(press, scene()) else { return false }
    carryOut(orders)
    return true
  }

  /// Gives the messages the whole screen, or takes it back.
  mutating func enlargeFlow() {
    if isFlowLarge {
      shrinkFlow()
    } else {
      focusBeforeLargeFlow = focus
      focus = .flow
      isFlowLarge = true
    }
  }

  /// Gives the screen back to all panes, and the keys to the one that had them.
  private mutating func shrinkFlow() {
    isFlowLarge = false
    if let before = focusBeforeLargeFlow { focus = before }
    if !panes.contains(focus) { focus = .matrix }
  }

  /// Moves the focus.
  mutating func moveFocus(by steps: Int) {
    let position = panes.firstIndex(of: focus) ?? 0
    focus = panes[(position + steps + panes.count) % panes.count]
  }

  /// Selects another node.
  mutating func selectNode(by steps: Int) {
    let ids = run.nodeIDs
    let position = (ids.firstIndex(of: selectedNode) ?? 0).addingReportingOverflow(steps).partialValue
    if !ids.isEmpty { selectedNode = ids[min(max(position, 0), ids.count - 1)] }
  }

  /// Whether leaving would lose something. What is played in a lesson is not a session of its own.
  var hasUnsaved: Bool { unsavedCount > 0 && lesson == nil }

  /// Leaves what is open, or quits, which Esc never does. It asks first where something would be lost or a lesson is open.
  mutating func leave(by key: KeyEvent) {
    if isFlowLarge {
      shrinkFlow()
    } else if key == .escape {
      notice = nil
    } else if hasUnsaved || lesson != nil {
      open(LeavingOverlay(opening: nil, unsavedCount: unsavedCount, lesson: lesson?.title))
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
    let branching = wasLive ? liveBranching : "   on a new branch; the old future stays (\(keyName(of: .branches)))"
    notice = Notice(text: ":\(command)" + (wasAtHead && !wasLive ? advice(after: record) : branching), kind: .command)
    if input.isIntervention { unsavedCount += 1 }
    undone = []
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
      let reason = hasFailed ? notice?.text ?? "" : "it has opened something"
      problem("line \(number + 1) of \(lines.count): \(reason); the lines after it were not run")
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
      if (run.branch, run.eventCount) != (branch, end) { unsavedCount += 1 }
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
    play.isPlaying = false
    notice = Notice(text: "violated: \(violation.checker): \(violation.explanation)", kind: .problem)
  }

  mutating func problem(_ text: String) { notice = Notice(text: text, kind: .problem) }
}
