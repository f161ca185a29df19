import TerminalUI

/// A yes-or-no confirmation dialog.
struct ConfirmationOverlay: Component {
  static let place = "a question"
  static let allOffers = [
    KeyOffer(.confirm, label: "yes"), KeyOffer(.stay, label: "no"), KeyOffer(.help, label: "help", place: .bar),
    KeyOffer(.leave, label: "answer no and quit", place: .help),
  ]
  static let bindings = [KeyBinding(onTop: [.character("y")], .confirm, "In a confirmation: answer yes.")]

  let title: String
  let lines: [String]
  /// The label of the key that confirms.
  let answer: String
  /// The actions to perform if the user confirms.
  let orders: [Order]

  init(_ title: String, _ lines: [String], yes answer: String, _ orders: [Order]) {
    self.title = title
    self.lines = lines
    self.answer = answer
    self.orders = orders
  }

  /// Asks whether to overwrite an existing file.
  init(replacing path: String, with text: String) {
    let lines: [String] = ["\(path) already exists.", "Its contents will be overwritten."]
    self.init("Replace the file?", lines, yes: "replace", [.ask(.replace(path: path, text: text))])
  }

  var offers: [KeyOffer] { [KeyOffer(.confirm, label: answer)] + Self.allOffers.dropFirst() }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    switch press.action {
    case .confirm: [.close] + orders
    case .stay: [.close]
    // Let the user quit without answering.
    case .leave: [.close, .main(.leave)]
    default: nil
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    var line = 0
    let width = min(66, rect.width)
    let text = lines.flatMap { canvas.glyphs.show(StyledText($0, .text)).wrapped(toColumns: max(width - 4, 1)) }
    canvas.text(title, text, from: &line, width: width, offers)
  }
}
