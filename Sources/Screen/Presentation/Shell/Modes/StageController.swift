import TerminalUI

final class StageController: ModeController {
  func traits(of screen: ClusterScreen) -> ModeTraits { ModeTraits(hasPlayButtons: true, playsOn: true) }

  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer? {
    guard let frame = StageFrame(input) else { return nil }
    return screen.show(frame, input)
  }

  func turnWheel(_ action: Action, over pane: Pane?, on screen: inout ClusterScreen) {
    if let pane { screen.panes.focus.pane = pane }
    // The picture of the cluster shows no selection to move.
    if screen.panes.focus.pane != .cluster { screen.perform(action) }
  }

  func timelineEvents(of screen: ClusterScreen) -> ClosedRange<Int>? { screen.showsWelcome ? nil : 0...screen.eventCount }
}
