import Pictures
import TerminalUI

/// Describes a dialog to the web page, which shows it as HTML.
struct PageRenderer {
  /// The page wraps and scrolls, so a dialog can be as large as in a wide terminal.
  static let room = Size(width: 100, height: 40)

  private let kind: HostedDialog.Kind
  private var subject: HitArea.Target?

  /// Returns nil if the dialog is drawn in cells.
  init?(_ shape: DialogShape, _ backdrop: Backdrop, on canvas: Canvas) {
    guard canvas.isHosted else { return nil }
    switch shape {
    case .text, .view, .table, .form:
      guard canvas.showsSheets else { return nil }
      kind = backdrop == .logs ? .beside : .front
    case .menu(let subject):
      kind = .menu
      self.subject = subject
    case .list: kind = .list
    case .contents: kind = .contents
    case .name: kind = .name
    case .grid, .copyable, .prompt: return nil
    }
  }

  func render(_ content: DialogContent, _ keyHints: [KeyHintSpec], over canvas: Canvas) -> HostedDialog {
    var dialog = HostedDialog(kind: kind, title: content.title)
    dialog.subject = subject?.hostedName ?? ""
    dialog.anchor = canvas.anchor(of: subject) ?? .empty
    for line in content.header + content.body + content.footer {
      if case .input(let editor, let suggestion) = line.kind {
        dialog.text = editor.text
        dialog.suggestion = suggestion
      } else if dialog.isSheet || line.entry != nil {
        dialog.lines += Self.lines(for: line, hasButtons: canvas.hosted.play != nil)
      }
    }
    for (action, label) in content.buttons {
      guard let key = canvas.keys.shownKey(of: action, among: keyHints) else { continue }
      dialog.buttons.append(HostedDialog.Button(key: key, label: label))
    }
    return dialog
  }

  private static func lines(for line: DialogLine, hasButtons: Bool) -> [HostedDialog.Line] {
    var hosted = HostedDialog.Line(cells: line.cells, entry: line.entry, isSelected: line.isSelected, target: line.target)
    if hasButtons, let text = line.textBesideButtons { hosted.cells = [text] }
    switch line.kind {
    case .paragraph, .row: break
    case .tableHeader: hosted.kind = .header
    case .tableRow: hosted.kind = .row
    case .options(let labels, let chosen):
      hosted.cells = [line.cells[0]]
      hosted.options = line.links.indices.map {
        HostedDialog.Option(label: labels[$0], isChosen: $0 == chosen, target: line.links[$0].target)
      }
    case .tabs(let selected):
      return line.links.enumerated().map { position, link in
        HostedDialog.Line(cells: [StyledText(line.cells[position].plain)], isSelected: position == selected, target: link.target)
      }
    case .spacer, .hints, .input: return []
    }
    return [hosted]
  }
}
