import TerminalUI

/// A yes-or-no confirmation dialog.
struct ConfirmationOverlay: Component {
  static let place = "a question"
  static let allKeyHints = [
    KeyHintSpec(.confirm, label: "yes"), KeyHintSpec(.stay, label: "no"), KeyHintSpec(.help, label: "help", place: .bar),
    KeyHintSpec(.leave, label: "answer no and quit", place: .help),
  ]
  static let bindings = [KeyBinding(onTop: [.character("y")], .confirm, "In a confirmation: answer yes.")]

  let title: String
  let lines: [String]
  /// The label of the key that confirms.
  let answer: String
  /// The actions to perform if the user confirms.
  let screenActions: [ScreenAction]

  init(_ title: String, _ lines: [String], yes answer: String, _ screenActions: [ScreenAction]) {
    self.title = title
    self.lines = lines
    self.answer = answer
    self.screenActions = screenActions
  }

  /// Asks whether to overwrite an existing file.
  init(replacing path: String, with text: String) {
    let lines: [String] = ["\(path) already exists.", "Its contents will be overwritten."]
    self.init("Replace the file?", lines, yes: "replace", [.ask(.replace(path: path, text: text))])
  }

  var keyHints: [KeyHintSpec] { [KeyHintSpec(.confirm, label: answer)] + Self.allKeyHints.dropFirst() }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.action {
    case .confirm: [.close] + screenActions
    case .stay: [.close]
    // Let the user quit without answering.
    case .leave: [.close, .main(.leave)]
    default: nil
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    var line = 0
    let width = min(66, rect.width)
    let text = lines.flatMap { canvas.glyphs.show(StyledText($0, .text)).wrapped(toColumns: max(width - 4, 1)) }
    canvas.text(title, text, from: &line, width: width, keyHints)
  }
}
