import TerminalUI

/// The controller of a dialog in which one row is selected. Most lists need only ``ChoiceList``.
protocol ListDialog: Dialog {
  func rowCount(_ context: RenderContext) -> Int
  /// Whether a click on a row also chooses it. By default, the second click does.
  func isChosenByClick(_ row: Int) -> Bool
  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction]
  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction]
  /// Acts on the selected row.
  mutating func choose(_ context: RenderContext) -> [ScreenAction]
}

extension ListDialog {
  func isChosenByClick(_ row: Int) -> Bool { row == cursor.selected }

  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction] {
    let former = cursor.selected
    cursor.move(by: steps, count: rowCount(context))
    let actions = select(cursor.selected, context)
    guard cursor.selected == former && actions.isEmpty else { return actions }
    return [.refuseKey(steps < 0 ? "This is the top of the list." : "This is the end of the list.")]
  }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.selected = row
    return []
  }

  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.action {
    case .rowDown: move(by: press.count ?? 1, context)
    case .rowUp: move(by: -(press.count ?? 1), context)
    case .pageDown: move(by: ListCursor.pageLines, context)
    case .pageUp: move(by: -ListCursor.pageLines, context)
    case .start: select(0, context)
    default: controlRows(press.action, context)
    }
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    clickRow(target, context)
  }

  mutating func clickRow(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let row) = target, row < rowCount(context) else { return [] }
    guard isChosenByClick(row) else { return select(row, context) }
    cursor.selected = row
    return choose(context)
  }

  fileprivate mutating func controlRows(_ action: Action?, _ context: RenderContext) -> [ScreenAction]? {
    switch action {
    case .rowDown: move(by: 1, context)
    case .rowUp: move(by: -1, context)
    case .choose: choose(context)
    default: nil
    }
  }
}

/// A list whose rows the user can search.
protocol SearchableList: ListDialog {
  var filter: ListFilter { get set }
  mutating func beginSearch(_ context: RenderContext)
  /// Lists the rows that match the filter, which has changed.
  mutating func search(_ context: RenderContext)
}

extension SearchableList {
  var isTyping: Bool { filter.isTyping }

  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if filter.handle(press.key) {
      search(context)
      return []
    }
    guard press.action == .search else { return controlRows(filter.listAction(of: press), context) }
    beginSearch(context)
    filter.begin()
    return []
  }
}
