import Runs
import TerminalUI

/// Lists the safety rules in plain words. Choosing one opens its talk.
struct RulesOverlay: ChoiceList {
  static let place: String = "the list of rules"
  static let allKeyHints: [KeyHintSpec] = KeyHintSpec.list("break it")

  private static let choices: [ChoiceRow] = {
    let width = RuleTalk.all.reduce(0) { max($0, $1.scenario.title.columns + 2) }
    return RuleTalk.all.map { talk in
      let opening = ScreenAction.replaceRun(.scenario(talk.scenario.name))
      return ChoiceRow(text: StyledText(talk.scenario.title), width: width, note: talk.origin.rawValue, actions: [opening])
    }
  }()

  let title: String = "Break a rule, and watch it fail"
  let runsActions: Bool = true
  var cursor = ListCursor()

  /// - Parameter openTitle: The title of the run. If that is a rule's talk, the next rule is selected.
  init(after openTitle: String?) {
    guard let position = Self.choices.firstIndex(where: { $0.text.plain == openTitle }) else { return }
    cursor.selected = (position + 1) % Self.choices.count
  }

  func isChosenByClick(_ row: Int) -> Bool { true }
  func rows(_ context: RenderContext) -> [ChoiceRow] { Self.choices }
}
