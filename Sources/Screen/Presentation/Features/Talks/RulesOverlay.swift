import Runs
import Simulation
import TerminalUI

/// Lists the safety rules in plain words. Choosing one opens its talk.
struct RulesOverlay: ChoiceList {
  static let place: String = "the list of rules"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "break it"),
      KeyHintSpec(.breakOnRun, label: "break it on my run"),
    ]
    + KeyHintSpec.close()
  static let bindings: [KeyBinding] = [
    KeyBinding(onTop: [.character("r")], .breakOnRun, "In the list of rules: replay your own run without the selected rule.")
  ]

  private static let choices: [ChoiceRow] = {
    let width = RuleTalk.all.reduce(0) { max($0, $1.scenario.title.columns + 2) }
    return RuleTalk.all.map { talk in
      let opening = ScreenAction.openPlace(.scenario(talk.scenario.name))
      return ChoiceRow(text: StyledText(talk.scenario.title), width: width, note: talk.origin.rawValue, actions: [opening])
    }
  }()

  let title: String = "Break a rule, and watch it fail"
  let runsActions: Bool = true
  var cursor = ListCursor()
  /// Whether the chosen talk takes the spot of the one that has just ended.
  private let movesOn: Bool

  /// - Parameter openTitle: The title of the run. If that is a rule's talk, the next rule is selected.
  init(after openTitle: String?, movesOn: Bool = false) {
    self.movesOn = movesOn
    guard let position = Self.choices.firstIndex(where: { $0.text.plain == openTitle }) else { return }
    cursor.selected = (position + 1) % Self.choices.count
  }

  func isChosenByClick(_ row: Int) -> Bool { true }
  func rows(_ context: RenderContext) -> [ChoiceRow] { Self.choices }

  func choose(_ context: RenderContext) -> [ScreenAction] {
    [.close] + Self.choices[cursor.selected].actions.map { movesOn ? .movingOn(to: $0) : $0 }
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    let broken = (context.source.run?.settings.mutants ?? []).map { $0.name }
    let name = RuleTalk.all[cursor.selected].mutant.name
    let names = broken.filter { $0 != name } + [name]
    return [.breakOnRun: [.interrupt, .line("replay break=" + names.joined(separator: ","))]]
  }
}
