import Runs
import TerminalUI

// The route of a click: to whatever drew its target in the last frame.
extension ClusterScreen {
  mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown: turnWheel(.down, as: .rowDown, at: event.position)
    case .wheelUp: turnWheel(.up, as: .rowUp, at: event.position)
    case .press(.left): if let hit = input.hit(at: event.position) { press(hit, at: event.position) }
    case .drag where input.dragged == nil && !isHosted:
      dispatch(.refuseKey("To select text, hold Shift (on a Mac, Option or Fn), or type :mouse off."))
    case .drag: navigate(to: input.draggedEvent(at: event.position))
    case .release: input.dragged = nil
    default: break
    }
  }

  /// Handles a click on something that the web page has painted or listed. As with cells, an open dialog is in the way.
  package mutating func click(on name: String) {
    // A view is in nobody's way, so this can only be its sheet's close button.
    if name == "beside" && !isCovered { return dispatch(.close) }
    guard let hit = input.hits.last(where: { $0.target == .beside || $0.target.hostedName == name }) else { return }
    session.playback.motion = nil
    supervising { $0.press(hit, at: hit.rect.origin) }
  }

  /// Presses the web page's button with this name, if the button is still there.
  package mutating func press(controlNamed name: String) {
    if let button = PlayAction(rawValue: name) { return press(button) }
    guard let control = HostedScreen(self).control(named: name) else { return }
    if control.isBehindDialog { interrupt() }
    // An open view would take the key of a card's main button for itself.
    if hasCard && control.isBehindDialog && (control.key == .enter || control.key.isClick) { panes.views = OpenViews() }
    click(key: control.key)
  }

  private mutating func press(_ button: PlayAction) {
    if button == .begin { panes.focus.showsWelcome = false }
    if button == .leaveTalk { return leaveTalk() }
    guard hasPlayButtons || mode.timelineEvents(of: self) != nil else { return }
    session.playback.motion = nil
    session.notice = nil
    mode.press(button, on: &self)
  }

  /// A digit that is clicked in a view or a question begins no number.
  private mutating func click(key: KeyEvent) {
    handle(key)
    input.number.endIfUsed()
  }

  private mutating func turnWheel(_ key: KeyEvent, as action: Action, at position: Point) {
    input.number.endIfUsed()
    if let dialog = stack.last {
      let hasRows = dialog.keyHints.contains { $0.actions.contains(action) }
      if hasRows || dialog.unwrapped(as: PromptOverlay.self)?.kind == .command { perform(handleInDialog(key, as: action) ?? []) }
    } else if case .view(let slot)? = input.hit(at: position)?.owner {
      panes.focus(on: slot)
      if let key = keyMap.keys(of: action).first { press(key) }
    } else {
      mode.turnWheel(action, over: input.pane(at: position), on: &self)
    }
  }

  private mutating func press(_ hit: HitArea, at position: Point) {
    input.refusal = nil
    if case .view(let slot) = hit.owner { panes.focus(on: slot) }
    if case .key(let key) = hit.target { return click(key: key) }
    panes.focus.showsWelcome = false
    cancelNumber()
    switch hit.target {
    case .event(let number): navigate(to: number)
    case .timeline:
      input.dragged = hit
      navigate(to: input.draggedEvent(at: position))
    case .pane(let pane): if traits.hasPanes { panes.focus.pane = pane }
    case .action(let action): perform(action)
    case .beside:
      guard let actions = stack.last?.keyHints.flatMap({ $0.actions }) else { return }
      perform(handleInDialog(.escape, as: actions.first { $0 == .close || $0 == .stay }) ?? [])
    case .node, .cell, .message, .write, .choice, .link: perform(answerOfOwner(to: hit) ?? [])
    case .key, .nothing: break
    }
  }

  private mutating func answerOfOwner(to hit: HitArea) -> [ScreenAction]? {
    let context = context()
    return switch hit.owner {
    case .top(let position): position < stack.count ? stack[position].click(hit.target, context) : nil
    case .view: panes.views.click(hit.target, context)
    case .main, .pane: mode.click(hit, on: &self)
    }
  }

  package mutating func navigate(to event: Int?) { perform(session.scrub(to: event)) }
}
