import TerminalUI

/// An overlay in which the user chooses one row of a list.
protocol ListComponent: Component {
  var cursor: ListCursor { get set }
  func count(_ context: RenderContext) -> Int
  /// Returns the actions to perform when the cursor moves to a row.
  func point(at row: Int) -> [ScreenAction]
  /// Returns the actions to perform when a row is chosen, after the list closes.
  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction]
}

extension ListComponent {
  func point(at row: Int) -> [ScreenAction] { [] }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { handleRow(press, context) }

  /// The default key handling: move the cursor, choose a row or close the list.
  mutating func handleRow(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.action {
    case .rowDown: cursor.move(by: 1, count: count(context))
    case .rowUp: cursor.move(by: -1, count: count(context))
    case .choose: return [.close] + take(cursor.selected, context)
    default: return press.closing
    }
    return point(at: cursor.selected)
  }

  /// Clicking a row selects it. Clicking the selected row closes the list and performs that row's action.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let row) = target, row < count(context) else { return [] }
    if row == cursor.selected { return [.close] + take(row, context) }
    cursor = ListCursor(selected: row)
    return point(at: row)
  }
}
