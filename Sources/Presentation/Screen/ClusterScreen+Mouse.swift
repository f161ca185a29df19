import Raft
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Takes a click, a drag or a turn of the wheel, by what the last frame drew there.
  mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown: turnWheel(.down, at: event.position)
    case .wheelUp: turnWheel(.up, at: event.position)
    case .press(.left): press(at: event.position)
    case .drag: drag(to: event.position)
    case .release: input.dragged = nil
    default: break
    }
  }

  /// What was drawn last lies on top.
  private func target(at position: Point) -> Hit? { input.hits.last { $0.rect.contains(position) } }

  /// The wheel scrolls what lies on top, or the pane under the pointer.
  private mutating func turnWheel(_ key: KeyEvent, at position: Point) {
    let action = key == .down ? Action.rowDown : .rowUp
    if let top = stack.last {
      if top.offers.contains(where: { $0.actions.contains(action) }) { handleOnTop(key, as: action) }
      return
    }
    let pane = input.hits.last { hit in
      if case .pane = hit.target { hit.rect.contains(position) } else { false }
    }
    if case .pane(let pane)? = pane?.target { focus.pane = pane }
    perform(action)
  }

  private mutating func press(at position: Point) {
    guard let hit = target(at: position) else { return }
    if case .key = hit.target {} else { focus.showsWelcome = false }
    switch hit.target {
    case .event(let number): travel(to: number)
    case .timeline:
      input.dragged = hit
      drag(to: position)
    case .pane(let pane): focus.pane = pane
    case .action(let action): perform(action)
    case .key(let key): handle(key)
    case .beside: closeByClick()
    case .node, .cell, .message, .write, .choice, .link: click(hit)
    case .nothing: break
    }
  }

  /// A click beside what lies on top closes it, and answers a question with no.
  private mutating func closeByClick() {
    guard let top = stack.last else { return }
    handleOnTop(.escape, as: top.offers.flatMap(\.actions).first { $0 == .close || $0 == .stay })
  }

  /// Gives a click to whoever has drawn there.
  private mutating func click(_ hit: Hit) {
    switch hit.owner {
    case .main: break
    case .pane(let pane): carryOut(self[pane].click(hit.target, scene(of: pane)))
    case .top(let position):
      if stack.indices.contains(position) { carryOut(stack[position].click(hit.target, scene())) }
    }
  }

  /// Follows the pointer along the timeline, wherever it is beside it.
  private mutating func drag(to position: Point) {
    guard let dragged = input.dragged, case .timeline(let events) = dragged.target, !events.isEmpty else { return }
    travel(to: events[min(max(position.x - dragged.rect.x, 0), events.count - 1)])
  }

  private mutating func travel(to event: Int) {
    if event != run.cursor { pauseAutoplay(for: .start) }
    playback.play.isPlaying = false
    run.seek(to: event)
    showNewest()
  }
}
