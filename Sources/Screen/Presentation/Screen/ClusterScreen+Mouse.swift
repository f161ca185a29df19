import RaftSession
import TerminalUI

// The route of a click: to whatever drew its target in the last frame.
extension ClusterScreen {
  mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown: turnWheel(.down, as: .rowDown, at: event.position)
    case .wheelUp: turnWheel(.up, as: .rowUp, at: event.position)
    case .press(.left): if let hit = input.hit(at: event.position) { press(hit, at: event.position) }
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
    if isOnStage && control.isBehindDialog && (control.key == .enter || control.key.isClick) { panes.views = OpenViews() }
    handle(control.key)
  }

  private mutating func press(_ button: PlayAction) {
    if button == .begin { panes.focus.showsWelcome = false }
    if button == .leaveTalk { return leaveTalk() }
    guard isOnPlayStage || HostedScreen(self).timelineEvents != nil else { return }
    session.playback.motion = nil
    session.notice = nil
    if mode == .race { return perform(RaceMode.buttonActions[button].map { [.interrupt, .inRace($0)] } ?? []) }
    let reader = reader
    if button == .undo { return perform(StageHistory.undo(in: &session, lesson: reader)) }
    if button == .startOver { return perform(StageHistory.startOver(in: &session, lesson: reader)) }
    supervising { $0.perform(StageMode.press(button, in: $0.session)) }
    supervising { $0.perform(StageMode.finish(button, in: $0.session, hasDialog: !$0.stack.isEmpty)) }
  }

  private mutating func turnWheel(_ key: KeyEvent, as action: Action, at position: Point) {
    if let keyHints = coverKeyHints {
      if keyHints.contains(where: { $0.actions.contains(action) }) { handleInCover(key, as: action) }
    } else if case .view(let slot)? = input.hit(at: position)?.owner {
      panes.focus(on: slot)
      if let key = keyMap.keys(of: action).first { press(key) }
    } else if mode == .lesson {
      _ = lesson?.reader.scroll.handle(action, movesByRows: true)
    } else if !isOnStage {
      if let pane = input.pane(at: position) { panes.focus.pane = pane }
      // The stage shows no selection to move.
      if mode != .stage || panes.focus.pane == .results { perform(action) }
    }
  }

  private mutating func press(_ hit: HitArea, at position: Point) {
    input.refusal = nil
    if case .view(let slot) = hit.owner { panes.focus(on: slot) }
    if case .key(let key) = hit.target { return handle(key) }
    panes.focus.showsWelcome = false
    cancelNumber()
    switch hit.target {
    case .event(let number): navigate(to: number)
    case .timeline:
      input.dragged = hit
      navigate(to: input.draggedEvent(at: position))
    case .pane(let pane): if !isOnStage && !isOnPlayStage { panes.focus.pane = pane }
    case .action(let action): perform(action)
    case .beside:
      guard let actions = stack.last?.keyHints.flatMap({ $0.actions }) else { return }
      handleInCover(.escape, as: actions.first { $0 == .close || $0 == .stay })
    case .node, .cell, .message, .write, .choice, .link: perform(answerOfOwner(to: hit) ?? [])
    case .key, .nothing: break
    }
  }

  private mutating func answerOfOwner(to hit: HitArea) -> [ScreenAction]? {
    let context = context()
    return switch (hit.owner, mode) {
    case (.top(let position), _): position < stack.count ? stack[position].click(hit.target, context) : nil
    case (.view, _): panes.views.click(hit.target, context)
    case (_, .race): race?.click(hit.target)
    case (.main, _): nil
    case (.pane, .lesson): context.source.run.flatMap { lesson?.reader.click(hit.target, in: $0, context) }
    case (.pane, .talk) where isOnStage, (.pane, .stage): StageMode.click(hit.target, context)
    case (.pane(let pane), .panes), (.pane(let pane), .talk): panes.click(hit.target, in: pane, context)
    }
  }

  package mutating func navigate(to event: Int?) { perform(session.scrub(to: event)) }
}
