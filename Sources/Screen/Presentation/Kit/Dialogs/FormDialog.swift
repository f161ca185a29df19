import TerminalUI

/// The controller of a dialog with rows of options. Its `outcomes` say what submitting it does.
protocol FormDialog: Dialog {
  func rowCount(_ context: RenderContext) -> Int
  /// Moves along the options of the selected row.
  mutating func moveColumn(by steps: Int, _ context: RenderContext)
  /// Takes the option that the user has clicked in the selected row.
  mutating func pick(column: Int, _ context: RenderContext) -> [ScreenAction]
  mutating func enter(digit: Int)
}

extension FormDialog {
  func enter(digit: Int) {}

  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.action {
    case .rowDown: cursor.move(by: 1, count: rowCount(context))
    case .rowUp: cursor.move(by: -1, count: rowCount(context))
    case .columnRight: moveColumn(by: 1, context)
    case .columnLeft: moveColumn(by: -1, context)
    default:
      guard let digit = press.digit else { return nil }
      enter(digit: digit)
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .link(let row, let column) = target, row < rowCount(context) else { return [] }
    cursor.selected = row
    return pick(column: column, context)
  }
}
