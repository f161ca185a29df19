import Explanations
import Raft
import Runs
import TerminalUI

/// Answers for the mode that fills the screen behind any dialogs. The defaults are those of the panes.
///
/// A controller has no state. It is a class, because Embedded Swift has existentials only for those.
protocol ModeController: AnyObject {
  func traits(of screen: ClusterScreen) -> ModeTraits
  /// Returns nil if the screen is too small for the mode.
  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer?

  /// Returns nil if the key is left to the global table.
  func handle(_ key: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]?
  /// Returns nil unless the digit answers a question.
  func answer(with digit: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]?
  func numberScope(of screen: ClusterScreen) -> TypedNumber.Scope
  func click(_ hit: HitArea, on screen: inout ClusterScreen) -> [ScreenAction]
  func turnWheel(_ action: Action, over pane: Pane?, on screen: inout ClusterScreen)
  /// Presses a button of the web page's stage.
  func press(_ button: PlayAction, on screen: inout ClusterScreen)

  /// The mode's own keys, for the help.
  func helpSection(of screen: ClusterScreen) -> HelpSection
  func footer(of screen: ClusterScreen, _ context: RenderContext) -> [KeyHintSpec]
  /// The web page's buttons, apart from those on a card.
  func controls(of screen: ClusterScreen, _ maker: ControlMaker) -> [Control]
  func card(of screen: ClusterScreen) -> LessonCard?
  /// The events on the web page's own timeline.
  func timelineEvents(of screen: ClusterScreen) -> ClosedRange<Int>?
}

struct HelpSection {
  let title: String
  let keyHints: [KeyHintSpec]
  /// Whether it comes before the essential actions.
  var isFirst: Bool = true
}

extension ModeController {
  func handle(_ key: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? {
    if screen.completesNumber(key) { return nil }
    let context = screen.context()
    return screen.panes.handle(key, count: screen.input.number.repeats, in: screen.session, context)
  }

  func answer(with digit: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? { nil }
  func numberScope(of screen: ClusterScreen) -> TypedNumber.Scope { TypedNumber.Scope(nodes: screen.session.run?.nodeIDs ?? []) }

  func click(_ hit: HitArea, on screen: inout ClusterScreen) -> [ScreenAction] {
    guard case .pane(let pane) = hit.owner else { return [] }
    let context = screen.context()
    if screen.traits.hasPanes { return screen.panes.click(hit.target, in: pane, context) }
    return StageMode.click(hit.target, context)
  }

  func turnWheel(_ action: Action, over pane: Pane?, on screen: inout ClusterScreen) {
    guard screen.traits.hasPanes else { return }
    if let pane { screen.panes.focus.pane = pane }
    screen.perform(action)
  }

  func press(_ button: PlayAction, on screen: inout ClusterScreen) {
    let reader = screen.reader
    if button == .undo { return screen.perform(StageHistory.undo(in: &screen.session, lesson: reader)) }
    if button == .startOver { return screen.perform(StageHistory.startOver(in: &screen.session, lesson: reader)) }
    screen.supervising { $0.perform(StageMode.press(button, in: $0.session)) }
    screen.supervising { $0.perform(StageMode.finish(button, in: $0.session, hasDialog: !$0.stack.isEmpty)) }
  }

  func helpSection(of screen: ClusterScreen) -> HelpSection {
    HelpSection(title: "In this pane", keyHints: screen.panes.keyHints, isFirst: false)
  }

  func footer(of screen: ClusterScreen, _ context: RenderContext) -> [KeyHintSpec] {
    if context.ui.layout?.hasMessageCard == true { return MainKeyHints.offeringStop(MainKeyHints.besideMessageCard, context) }
    let wayBack = screen.panes.views.front.map { [KeyHintSpec(fixed: "Esc", label: $0.kind.place)] }
    let own = (wayBack ?? screen.wayBack) + screen.panes.keyHints
    return MainKeyHints.offeringStop(MainKeyHints.footer(after: own, in: screen.panes.focus.pane), context)
  }

  func controls(of screen: ClusterScreen, _ maker: ControlMaker) -> [Control] { [] }
  func card(of screen: ClusterScreen) -> LessonCard? { nil }
  func timelineEvents(of screen: ClusterScreen) -> ClosedRange<Int>? { nil }
}
