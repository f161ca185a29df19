import TerminalUI

/// Whether to go on although something is not saved, or a lesson is open.
struct LeavingOverlay: Component {
  static let place = "the question before leaving"
  static let allOffers = [
    KeyOffer(.quitAnyway, label: "quits"), KeyOffer(.saveFirst, label: "saves first"), KeyOffer(.stay, label: "stays"),
    KeyOffer(.help, label: "help", place: .bar),
  ]
  static let bindings = [
    KeyBinding(onTop: [.character("q"), .enter], .quitAnyway, "Where something is not saved: quit all the same."),
    KeyBinding(onTop: [.character("s")], .saveFirst, "Where something is not saved: save it first."),
    KeyBinding(onTop: [.escape, .character("n")], .stay, "Where a question is asked: no, stay."),
  ]

  /// What loses it; nil for the end of the program.
  let opening: Order?
  let unsavedCount: Int
  /// The lesson that is left; nil outside of lessons.
  var lesson: String?

  var offers: [KeyOffer] {
    var offers = Self.allOffers
    if lesson != nil { offers[1] = KeyOffer(.gallery, label: "opens other lessons and scenarios") }
    if opening != nil { offers[0] = KeyOffer(.choose, label: "opens it") }
    return offers
  }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    switch press.action {
    case .quitAnyway, .choose: [.close, opening ?? .ask(.quit)]
    case .saveFirst: [.close, .open(PromptOverlay(.command, text: "save "))]
    case .gallery where lesson != nil: [.close, .open(GalleryOverlay())]
    case .stay: [.close]
    default: nil
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    var line = 0
    if let lesson {
      let lines = [StyledText("You leave the lesson \"\(lesson)\".", .text), StyledText("Your place in it is kept.", .explanation)]
      canvas.text("Leave?", lines, from: &line, width: 66, offers)
      return
    }
    let isOne = unsavedCount == 1
    let lines = [
      StyledText("\(unsavedCount) thing\(isOne ? "" : "s") that you did \(isOne ? "is" : "are") not saved.", .text), StyledText(),
      StyledText("Saved as a scenario, it can be opened, run and shared again.", .explanation),
    ]
    canvas.text("Leave?", lines, from: &line, width: 66, offers)
  }
}
