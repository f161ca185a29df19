import Explanations
import Raft
import Runs
import Simulation
import TerminalUI

extension HostedScreen {
  /// The buttons for what the screen is showing now, apart from those on a lesson's card.
  package var controls: [Control] {
    let session = screen.session
    let maker = ControlMaker(keys: screen.keyMap, nodeCount: session.source.nodeIDs.count)
    if let keyHints = screen.coverKeyHints, screen.hostedParts.needsCoverControls(hasDialog: !screen.stack.isEmpty) {
      let own = screen.stack.isEmpty ? screen.frontMode?.controls(maker, in: session, screen.modeContext) : nil
      return own ?? maker.dialogControls(for: keyHints)
    }
    if screen.hasPlayButtons { return [] }
    if let letter = screen.input.pendingLetter { return maker.controls(for: letter.keyHints) }
    if screen.panes.focusedView != nil && screen.hostedParts.dialog == nil {
      let step = session.isReadOnly ? KeyHintSpec(.forward, label: "step") : KeyHintSpec(.nextWave, label: "next delay")
      return maker.dialogControls(for: screen.panes.viewKeyHints + [step])
    }
    guard screen.showsRun else { return [] }
    return screen.frontMode?.controls(maker, in: session, screen.modeContext) ?? controlsOfPanes(maker)
  }

  private func controlsOfPanes(_ maker: ControlMaker) -> [Control] {
    let session = screen.session
    var maker = maker
    maker.primary = .forward
    if let footer = session.source.traits.footer { return maker.controls(for: footer.filter { !$0.actions.contains(.leave) }) }
    let time = MainKeyHints.time(isPlaying: session.playback.isRunning)
    return maker.controls(for: screen.rules.wayBack + time + MainKeyHints.interventions(in: session))
  }

  /// A button's key, and whether any dialog has to close before it is pressed.
  func control(named name: String) -> (key: KeyEvent, isBehindDialog: Bool)? {
    if let control = controls.first(where: { $0.name == name }) { return (control.key, screen.hostedParts.dialog?.isSheet == true) }
    guard let card = lessonCard, let control = (card.answers + card.buttons).first(where: { $0.name == name }) else { return nil }
    return (control.key, true)
  }
}
