import TerminalUI

/// An overlay in which the user chooses one row of a list.
protocol ListComponent: Component {
  var cursor: ListCursor { get set }
  func count(_ scene: Scene) -> Int
  /// Returns the actions to perform when the cursor moves to a row.
  func point(at row: Int) -> [Order]
  /// Returns the actions to perform when a row is chosen, after the list closes.
  func take(_ row: Int, _ scene: Scene) -> [Order]
}

extension ListComponent {
  func point(at row: Int) -> [Order] { [] }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? { handleRow(press, scene) }

  /// The default key handling: move the cursor, choose a row or close the list.
  mutating func handleRow(_ press: Press, _ scene: Scene) -> [Order]? {
    switch press.action {
    case .rowDown: cursor.move(by: 1, count: count(scene))
    case .rowUp: cursor.move(by: -1, count: count(scene))
    case .choose: return [.close] + take(cursor.selected, scene)
    default: return press.closing
    }
    return point(at: cursor.selected)
  }

  /// The first click selects a row, and a second click chooses it.
  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    guard case .choice(let row) = target, row < count(scene) else { return [] }
    if row == cursor.selected { return [.close] + take(row, scene) }
    cursor = ListCursor(selected: row)
    return point(at: row)
  }
}
