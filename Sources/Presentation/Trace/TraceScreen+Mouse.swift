import TerminalUI

extension TraceScreen {
  /// Handles a mouse event, using the clickable areas of the last frame.
  mutating func handle(_ event: MouseEvent) {
    switch event.action {
    case .wheelDown, .wheelUp:
      let action: Action = event.action == .wheelDown ? .rowDown : .rowUp
      if let top = stack.last {
        if top.keyHints.contains(where: { $0.actions.contains(action) }) { handleInOverlay(action == .rowDown ? .down : .up, as: action) }
        return
      }
      focus.pane = input.pane(at: event.position) ?? focus.pane
      perform(action)
    case .press(.left): if let hit = input.hits.last(where: { $0.rect.contains(event.position) }) { click(hit, at: event.position) }
    case .drag: if let target = input.draggedEvent(at: event.position) { seek(to: target) }
    case .release: input.dragged = nil
    default: break
    }
  }

  private mutating func click(_ hit: HitArea, at position: Point) {
    let context: RenderContext = context(width: 400)
    switch (hit.target, hit.owner) {
    case (.event(let number), _): seek(to: number)
    case (.timeline, _):
      input.dragged = hit
      seek(to: input.draggedEvent(at: position) ?? step)
    case (.pane(let pane), _): focus.pane = pane
    case (.action(let action), _): perform(action)
    case (.key(let key), _): handle(key)
    case (.beside, _):
      if let top = stack.last { handleInOverlay(.escape, as: top.keyHints.flatMap { $0.actions }.first { $0 == .close || $0 == .stay }) }
    case (.nothing, _), (_, .main): break
    case (_, .pane(let pane)):
      let screenActions: [ScreenAction] = panes[pane].click(hit.target, context)
      perform(screenActions)
    case (_, .top(let position)):
      let screenActions: [ScreenAction] = stack.indices.contains(position) ? stack[position].click(hit.target, context) : []
      perform(screenActions)
    }
  }
}
