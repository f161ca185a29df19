import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

// The route of a key: the dialog, then the mode, then the global table.
extension ClusterScreen {
  /// Handles a key press, mouse event or paste.
  public mutating func handle(_ key: KeyEvent) { supervising { $0.receive(key) } }

  /// Whether key presses are treated as text input.
  var isTyping: Bool { stack.last?.isTyping ?? false }

  private mutating func receive(_ key: KeyEvent) {
    session.playback.motion = nil
    input.refusal = nil
    if !isCovered, let actions = panes.leaveWelcome(by: key, in: session) { return perform(actions) }
    switch key {
    case .mouse(let event): handle(event)
    case .resize: break
    case .paste:
      input.pendingLetter = nil
      cancelNumber()
      if isTyping { return handleInCover(key) }
      // Outside a text field, its letters would be run as key commands.
      dispatch(.inform("Pasted text was ignored. Press \(keyMap.name(of: .command)) first to paste a command."))
    default:
      let hasWaves = stack.isEmpty && panes.focusedView == nil && mode != .lesson && !isReadOnly
      let waveKey = hasWaves ? session.presenter.waveKey(for: key, keyMap) : nil
      press(waveKey ?? keyMap.meant(key))
    }
  }

  mutating func press(_ key: KeyEvent) {
    if let actions = intercept(key) { return perform(actions) }
    if isCovered { return handleInCover(key) }
    guard let actions = handleInMode(key) else { return handleInTable(key) }
    input.number.value = nil
    perform(actions)
  }

  /// Handles the keys that come before any dialog: quitting, a talk's clicker, and the rest of a key sequence.
  private mutating func intercept(_ key: KeyEvent) -> [ScreenAction]? {
    if key == .control("c") { return [.ask(.quit)] }
    let isFree = !isCovered && input.pendingLetter == nil
    if isFree, let number = input.number.value, let actions = talk?.go(toSlide: number, by: key, at: session.bookmark) { return actions }
    let isAwaited = !isFree || !panes.views.isEmpty || input.number.value != nil
    let isOnSlide = isOnSlide
    if let actions = talk?.handle(key, isOnSlide: isOnSlide, isKeyAwaited: isAwaited, in: session, &panes) { return actions }
    clearNumberNotice()
    if let actions = input.number.correct(with: key, in: numberScope, keyMap) { return actions }
    input.note(key, isInDialog: hasDialogOrView || panes.focus.enlargesMessages)
    let shown = KeyPress(key: key, count: isCovered ? nil : input.number.value)
    session.presenter.handle(shown, in: isFree ? panes.focus.pane : nil, isTyping: isTyping, keyMap)
    if input.pendingLetter == nil && !isTyping && keyMap.action(for: key, in: panes.focus.pane) == .quit { return [.ask(.quit)] }
    return isCovered ? nil : input.pendingLetter.take()?.finish(with: key, in: &session)
  }

  /// Sends a key to the top dialog, or else to the race. They let an action through by returning ``ScreenAction/main(_:)``.
  ///
  /// - Parameter meant: The action of a click or a button, which replaces that of the key.
  mutating func handleInCover(_ key: KeyEvent, as meant: Action? = nil) {
    if stack.isEmpty { session.notice = nil }
    let action = meant ?? keyMap.action(for: key, among: coverKeyHints ?? [])
    guard let press = takePress(of: key, as: action) else { return }
    // Don't store the context in a variable: its reference to the run would force a copy when an action mutates the run.
    if let actions = answerOfCover(to: press, context()) { return perform(actions) }
    if action == .help { return dispatch(ActionList(self).help()) }
    if let place = topOverlayName { input.refuse(key, in: place, keyMap) }
  }

  private mutating func answerOfCover(to press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    stack.isEmpty ? race?.handle(press, in: &session) : stack[stack.count - 1].handle(press, context)
  }

  private mutating func handleInMode(_ key: KeyEvent) -> [ScreenAction]? {
    let context = context()
    if panes.focusedView != nil, let actions = panes.views.handle(key, count: input.number.repeats, context) { return actions }
    if mode == .lesson { return lesson?.handle(key, count: input.number.repeats, context) }
    return panes.handle(key, count: input.number.repeats, in: session, context)
  }

  private mutating func handleInTable(_ key: KeyEvent) {
    let action = keyMap.action(for: key, in: panes.focus.pane) ?? lesson?.exerciseActions.first { keyMap.keys(of: $0).contains(key) }
    guard let press = takePress(of: key, as: action) else { return }
    guard let action else { return perform(panes.actions(forUnbound: key, in: session)) }
    if press.nodes.count > 1 && action.repeatsAtNodes { perform(action, at: press.nodes) } else { perform(press) }
  }

  /// Performs an action that a click or a dialog has asked for.
  mutating func perform(_ action: Action) {
    if let actions = panes.turningToMessages(for: action, in: session) { return perform(actions) }
    perform(KeyPress(key: .enter, action: action), tryingPane: true)
  }

  mutating func perform(_ action: Action, at nodes: [NodeID]) {
    if let text = NodeNumber.objection(to: action, at: nodes, among: session.source.nodeIDs) { return dispatch(.problem(text)) }
    let groups = action.repeatsAtNodes ? nodes.map { [$0] } : [nodes]
    for group in groups { perform(KeyPress(key: .enter, action: action, nodes: group)) }
  }

  private mutating func perform(_ press: KeyPress, tryingPane: Bool = false) {
    guard let action = press.action else { return }
    if let actions = session.refusal(of: action) ?? lesson?.perform(action, in: &session) { return perform(actions) }
    if action.pausesAutoplay { session.playback.autoplay.pause() }
    if tryingPane, let actions = panes.contents.handle(press, in: panes.focus.pane, context()) { return perform(actions) }
    ScreenKey.all.first { $0.binding.action == action }?.perform(&self, press)
  }

  var numberScope: TypedNumber.Scope {
    guard stack.isEmpty else { return TypedNumber.Scope(nodes: []) }
    return TypedNumber.Scope(nodes: race?.race.fast.nodeIDs ?? session.content.simulation?.run.nodeIDs ?? [], mode: mode)
  }

  /// Joins a key to the number before it. Returns nil if the key is a further digit, or the number does not suit it.
  private mutating func takePress(of key: KeyEvent, as action: Action?) -> KeyPress? {
    if stack.last?.takesCounts != false, let actions = input.number.add(key, in: numberScope, keyMap) {
      perform(actions)
      return nil
    }
    do { return try input.number.take(for: key, as: action, in: numberScope) } catch { dispatch(.problem(error.description)) }
    return nil
  }

  private mutating func clearNumberNotice() {
    if input.number.value != nil && !numberScope.nodes.isEmpty { session.notice = nil }
  }

  mutating func cancelNumber() {
    clearNumberNotice()
    input.number.value = nil
  }
}
