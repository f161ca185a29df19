import TerminalUI

final class PanesController: ModeController {
  func traits(of screen: ClusterScreen) -> ModeTraits { ModeTraits(prefersVectors: screen.session.presenter.viewer.prefersLargePictures) }
  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer? { screen.show(PanesFrame(input), input) }

  func controls(of screen: ClusterScreen, _ maker: ControlMaker) -> [Control] {
    let session = screen.session
    var maker = maker
    maker.primary = .forward
    if let footer = session.source.traits.footer { return maker.controls(for: footer.filter { !$0.actions.contains(.leave) }) }
    let time = MainKeyHints.time(isPlaying: session.playback.isRunning)
    return maker.controls(for: screen.wayBack + time + MainKeyHints.interventions(in: session))
  }
}
