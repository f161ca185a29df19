import TerminalUI

/// A menu of actions, beside the node or message that it belongs to. A row shows the key that does the same, if there is one.
struct MenuOverlay: ChoiceList {
  struct Choice: Sendable {
    let label: String
    let action: ScreenAction

    init(_ label: String, _ action: ScreenAction) {
      self.label = label
      self.action = action
    }
  }

  static let place: String = "a menu"
  static let allKeyHints = KeyHintSpec.list("choose")
  /// Wide enough for the key hints on the frame.
  private static let labelWidthMin: Int = 27

  let title: String
  let choices: [Choice]
  /// What the menu should not cover.
  var subject: HitArea.Target?
  var cursor = ListCursor()

  var shape: DialogShape { .menu(subject: subject) }

  func isChosenByClick(_ row: Int) -> Bool { true }

  func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard press.action == nil else { return nil }
    for case .main(let action) in choices.map({ $0.action }) where context.keys.keys(of: action).contains(press.key) {
      return [.close, .main(action)]
    }
    return nil
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] {
    let labelWidth = choices.reduce(Self.labelWidthMin) { max($0, $1.label.columns + 1) }
    return choices.map { choice in
      var row = ChoiceRow(text: StyledText(choice.label), width: labelWidth, actions: [choice.action])
      if case .main(let action) = choice.action { row.note = context.keys.name(of: action) }
      return row
    }
  }
}
