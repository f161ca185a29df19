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

  /// A digit that is clicked in a view or a question begins no number.
  mutating func click(key: KeyEvent) {
    input.isButton = true
    handle(key)
    input.isButton = false
    input.number.endIfUsed()
  }

  private mutating func turnWheel(_ key: KeyEvent, as action: Action, at position: Point) {
    input.number.endIfUsed()
    if let dialog = stack.last {
      let hasRows = dialog.keyHints.contains { $0.actions.contains(action) }
      if hasRows || dialog.unwrapped(as: PromptOverlay.self)?.movesInMenu(key) == true { perform(handleInDialog(key, as: action) ?? []) }
    } else if case .view(let slot)? = input.hit(at: position)?.owner {
      panes.focus(on: slot)
      if let key = keyMap.keys(of: action).first { press(key) }
    } else {
      turnWheel(action, over: input.pane(at: position))
    }
  }

  private mutating func turnWheel(_ action: Action, over pane: Pane?) {
    if let actions = offerToFrontMode(.wheel(action, over: pane, focused: panes.focus.pane)) { return perform(actions) }
    guard traits.hasPanes else { return }
    if let pane { panes.focus.pane = pane }
    perform(action)
  }

  mutating func press(_ hit: HitArea, at position: Point) {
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
      guard let dialog = stack.last else { return }
      if dialog.holdsWork { dispatch(.refuseKey("Press Esc to leave \(dialog.kind.place).")) } else { cancelDialog() }
    case .node, .cell, .message, .write, .choice, .link: perform(answerOfOwner(to: hit) ?? [])
    case .key, .nothing: break
    }
  }

  mutating func cancelDialog() {
    guard let actions = stack.last?.keyHints.flatMap({ $0.actions }) else { return }
    perform(handleInDialog(.escape, as: actions.first { $0 == .close || $0 == .stay }) ?? [])
  }

  private mutating func answerOfOwner(to hit: HitArea) -> [ScreenAction]? {
    let context = context()
    return switch hit.owner {
    case .top(let position): position < stack.count ? stack[position].click(hit.target, context) : nil
    case .view: panes.views.click(hit.target, context)
    case .main, .pane: offerToFrontMode(.click(hit)) ?? answerOfPicture(to: hit, context)
    }
  }

  private mutating func answerOfPicture(to hit: HitArea, _ context: RenderContext) -> [ScreenAction] {
    guard case .pane(let pane) = hit.owner else { return [] }
    return traits.hasPanes ? panes.click(hit.target, in: pane, context) : ActionMenus.click(hit.target, context)
  }

  package mutating func navigate(to event: Int?) { perform(session.scrub(to: event)) }
}
