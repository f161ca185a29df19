import TerminalUI

/// A list that closes when the user chooses a row.
protocol ChoiceList: ListDialog {
  var title: String { get }
  func rows(_ context: RenderContext) -> [ChoiceRow]
}

struct ChoiceRow: Sendable {
  let text: StyledText
  /// The columns that the text is padded to, so that the notes line up.
  var width: Int = 0
  /// A remark after the text, such as a key.
  var note: String = ""
  /// What choosing the row does, once the list has closed.
  var actions: [ScreenAction] = []
  /// What selecting the row does.
  var preview: [ScreenAction] = []
}

extension ChoiceList {
  var shape: DialogShape { .list }

  func rowCount(_ context: RenderContext) -> Int { rows(context).count }
  func choose(_ context: RenderContext) -> [ScreenAction] { [.close] + (selection(context)?.actions ?? []) }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.selected = row
    return selection(context)?.preview ?? []
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let lines = rows(context).enumerated().map { position, row in
      var line = DialogLine.row(row.text.padded(toColumns: row.width) + StyledText(row.note, .dim))
      line.entry = HostedDialog.Entry(label: row.text.plain, note: row.note)
      return line.choosing(position, selected: cursor.selected)
    }
    return DialogContent(title: title, body: lines, scrolling: .list)
  }

  private func selection(_ context: RenderContext) -> ChoiceRow? { rows(context).dropFirst(cursor.selected).first }
}
