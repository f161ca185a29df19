import Raft
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Handles a mouse event, using the clickable areas of the last frame.
  mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown: turnWheel(.down, at: event.position)
    case .wheelUp: turnWheel(.up, at: event.position)
    case .press(.left): if let hit = target(at: event.position) { press(hit, at: event.position) }
    case .drag: drag(to: event.position)
    case .release: input.dragged = nil
    default: break
    }
  }

  /// The topmost clickable area at a position, which is the one drawn last.
  private func target(at position: Point) -> HitArea? { input.hits.last { $0.rect.contains(position) } }

  /// Scrolls the topmost overlay, or else the pane under the pointer.
  private mutating func turnWheel(_ key: KeyEvent, at position: Point) {
    let action = key == .down ? Action.rowDown : .rowUp
    if let top = stack.last {
      if top.keyHints.contains(where: { $0.actions.contains(action) }) { handleInOverlay(key, as: action) }
      return
    }
    if isOnStage {
      _ = lesson?.scroll.handle(action, movesByRows: true)
      return
    }
    if let pane = input.pane(at: position) { focus.pane = pane }
    // The stage shows no selection to move.
    if isOnPlayStage && focus.pane != .results { return }
    perform(action)
  }

  /// Handles a click on something that the web page has painted or listed. As with cells, an open dialog is in the way.
  package mutating func click(on name: String) {
    guard let hit = input.hits.last(where: { $0.target == .beside || $0.target.hostedName == name }) else { return }
    playback.motion = nil
    supervising { $0.press(hit, at: hit.rect.origin) }
  }

  private mutating func press(_ hit: HitArea, at position: Point) {
    if case .key(let key) = hit.target { return handle(key) }
    focus.showsWelcome = false
    cancelNumber()
    switch hit.target {
    case .event(let number): navigate(to: number)
    case .timeline:
      input.dragged = hit
      drag(to: position)
    case .pane(let pane): if !isOnStage && !isOnPlayStage { focus.pane = pane }
    case .action(let action): perform(action)
    case .beside: closeByClick()
    case .node, .cell, .message, .write, .choice, .link: click(hit)
    case .key, .nothing: break
    }
  }

  /// Closes the topmost overlay after a click outside it. In a confirmation dialog, this counts as answering no.
  private mutating func closeByClick() {
    guard let top = stack.last else { return }
    handleInOverlay(.escape, as: top.keyHints.flatMap { $0.actions }.first { $0 == .close || $0 == .stay })
  }

  /// Sends a click to the component that drew the target.
  private mutating func click(_ hit: HitArea) {
    switch hit.owner {
    case .main: break
    case .pane where isOnStage: inLesson { [context = context()] in $0.click(hit.target, in: $1, context) }
    case .pane where isOnPlayStage: clickOnPlayStage(hit.target)
    case .pane(let pane): perform(panes[pane].click(hit.target, context(of: pane)))
    case .top(let position):
      if stack.indices.contains(position) { perform(stack[position].click(hit.target, context())) }
    }
  }

  /// Scrubs along the timeline, even if the pointer has moved off it.
  private mutating func drag(to position: Point) {
    if let event = input.draggedEvent(at: position) { navigate(to: event) }
  }

  private mutating func navigate(to event: Int) {
    if event != cursor { playback.autoplay.pause() }
    playback.pause()
    visit(event)
    showNewest()
  }
}
