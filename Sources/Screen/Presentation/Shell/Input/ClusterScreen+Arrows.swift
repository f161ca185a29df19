import Runs
import Simulation
import TerminalUI

// Left and Right while a message is selected. Stepping back there would take away the messages that the user is choosing among.
extension ClusterScreen {
  /// Returns nil to let the key step through the run.
  func moveAcrossMessages(by key: KeyEvent) -> [ScreenAction]? {
    let isArrow = key == .left || key == .right
    let isChoosing = panes.focus.pane == .messages && panes.focusedView == nil && session.run?.settings.isRecorded == false
    guard isArrow, isChoosing, input.number.value == nil, let selected = panes.contents.messages.selectedMessage else { return nil }
    guard let step = keyMap.action(for: key, in: .messages), step == .back || step == .forward else { return nil }
    if let neighbour = drawnMessage(beside: selected, isToRight: key == .right) { return [.clearNotice, .selectMessage(neighbour)] }
    let direction = step == .back ? "back" : "forward"
    return [.inform("No message is further \(key == .left ? "left" : "right"). Press \(keyMap.name(of: step)) to step \(direction).")]
  }

  /// The nearest message on one side of another, as the board has last drawn them.
  private func drawnMessage(beside selected: MessageNumber, isToRight: Bool) -> MessageNumber? {
    var places: [(number: MessageNumber, point: Point)] = []
    for hit in input.hits where hit.owner == .pane(.cluster) {
      guard case .message(let number) = hit.target, !places.contains(where: { $0.number == number }) else { continue }
      places.append((number, hit.rect.origin))
    }
    guard let start = places.first(where: { $0.number == selected })?.point else { return nil }
    func distance(to point: Point) -> Int { abs(point.x - start.x) + abs(point.y - start.y) }
    let beyond = places.filter { isToRight ? $0.point.x > start.x : $0.point.x < start.x }
    return beyond.min { distance(to: $0.point) < distance(to: $1.point) }?.number
  }
}
