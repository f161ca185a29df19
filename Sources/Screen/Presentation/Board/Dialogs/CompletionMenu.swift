import TerminalUI

/// The suggestions above a prompt. They stay as they are while the user moves among them.
struct CompletionMenu: Sendable {
  static let rowCountMax: Int = 10
  private static let textColumnsMax: Int = 28

  /// The text that they complete.
  let typed: String
  let completions: [Completion]
  /// Nil until the user has selected one.
  private var cursor: ListCursor?

  init(_ completions: [Completion] = [], of typed: String = "") {
    self.completions = completions
    self.typed = typed
  }

  var selection: Completion? { cursor.map { completions[$0.selected] } }

  /// Stops at the last row. Above the first, nothing is selected.
  mutating func move(by steps: Int) {
    let row = min((cursor?.selected ?? -1) + steps, completions.count - 1)
    if row < 0 { cursor = nil } else { select(row) }
  }

  mutating func cycle(isForward: Bool) {
    let count = completions.count
    guard count > 0 else { return }
    guard let row = cursor?.selected else { return select(isForward ? 0 : count - 1) }
    select((row + (isForward ? 1 : count - 1)) % count)
  }

  private mutating func select(_ row: Int) {
    var moved = ListCursor(selected: row, offset: cursor?.offset ?? 0)
    moved.saveScrollPosition(count: completions.count, height: Self.rowCountMax)
    cursor = moved
  }

  /// Such as `3 of 12`.
  var positionText: String { "\(cursor.map { "\($0.selected + 1)" } ?? "one") of \(completions.count)" }

  func lines(in room: Size) -> [DialogLine] {
    let textColumns = min(completions.reduce(0) { max($0, $1.text.columns) }, Self.textColumnsMax)
    let shown = (cursor ?? ListCursor()).window(count: completions.count, height: min(Self.rowCountMax, room.height))
    var lines: [DialogLine] = []
    for row in shown {
      let completion = completions[row]
      let padded = completion.text.padded(toColumns: max(textColumns, completion.text.columns))
      var line = DialogLine.row(StyledText(" " + padded, .suggestion) + StyledText("  " + completion.help, .dim), target: .choice(row))
      if row == cursor?.selected {
        line.links = [DialogLine.Link(column: 0, width: room.width, isSelected: true)]
        // The menu grows upwards, so the whole description moves no row.
        if line.text.columns > room.width { lines.insert(DialogLine(cells: [StyledText(completion.help)], margin: 1), at: 0) }
      }
      lines.append(line)
    }
    return lines
  }
}
