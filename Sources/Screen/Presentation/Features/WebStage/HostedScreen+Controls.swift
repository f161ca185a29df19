import Explanations
import Raft
import Runs
import Simulation
import TerminalUI

extension HostedScreen {
  /// The buttons for what the screen is showing now, apart from those on a lesson's card.
  package var controls: [Control] {
    let session = screen.session
    var maker = ControlMaker(keys: screen.keyMap, nodeCount: session.source.nodeIDs.count)
    if let keyHints = screen.coverKeyHints, hasCoverControls(beside: screen.hostedParts) {
      guard screen.stack.isEmpty, let hints = screen.race?.buttonHints(isPlaying: session.playback.isRunning) else {
        return maker.dialogControls(for: keyHints)
      }
      maker.primary = .nextWave
      return maker.controls(for: hints)
    }
    if screen.hasPlayButtons { return [] }
    if let letter = screen.input.pendingLetter { return maker.controls(for: letter.keyHints) }
    if screen.panes.focusedView != nil && screen.hostedParts.dialog == nil {
      let step = session.isReadOnly ? KeyHintSpec(.forward, label: "step") : KeyHintSpec(.nextWave, label: "next delay")
      return maker.dialogControls(for: screen.panes.viewKeyHints(in: session) + [step])
    }
    return screen.mode.controls(of: screen, maker)
  }

  /// A button's key, and whether any dialog has to close before it is pressed.
  func control(named name: String) -> (key: KeyEvent, isBehindDialog: Bool)? {
    if let control = controls.first(where: { $0.name == name }) { return (control.key, screen.hostedParts.dialog?.isSheet == true) }
    guard let card = lessonCard, let control = (card.answers + card.buttons).first(where: { $0.name == name }) else { return nil }
    return (control.key, true)
  }

  /// Whether the buttons belong to a dialog or a race. A sheet has its own, and a race on the stage has those of its card.
  func hasCoverControls(beside parts: HostedParts) -> Bool {
    guard screen.isCovered, parts.dialog?.isSheet != true else { return false }
    let isMenuOrRace = screen.stack.isEmpty || parts.dialog?.kind == .menu
    return !(isMenuOrRace && parts.play != nil)
  }
}
