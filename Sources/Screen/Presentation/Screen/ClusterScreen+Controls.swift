import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// The buttons for what the screen is showing now, apart from those on a lesson's card.
  package var controls: [Control] {
    var maker = ControlMaker(keys: keyMap, nodeCount: source.nodeIDs.count)
    if let top = stack.last, hasDialogControls(beside: hostedParts) {
      guard let hints = top.unwrapped(as: RaceMode.self)?.buttonHints else { return maker.dialogControls(for: top.keyHints) }
      maker.primary = .nextWave
      return maker.controls(for: hints)
    }
    if isOnPlayStage { return [] }
    if let letter = input.pendingLetter { return maker.controls(for: letter.keyHints) }
    if isOnStage, let lesson { return maker.controls(for: lesson.buttonHints(at: bookmark, isPlaying: playback.isRunning)) }
    maker.primary = .forward
    if let footer = source.traits.footer { return maker.controls(for: footer.filter { !$0.actions.contains(.leave) }) }
    let interventions = MainKeyHints.interventions(hasLeader: simulatedRun?.leaderID != nil, selected: nodeName(focus.node))
    if talk != nil {
      maker.primary = .nextPage
      return maker.controls(for: talkButtons + interventions)
    }
    return maker.controls(for: wayBackToLesson + MainKeyHints.time(isPlaying: playback.isRunning) + interventions)
  }

  /// Presses the key of the button with this name, if the button is still there.
  package mutating func press(controlNamed name: String) {
    if let action = PlayAction(rawValue: name) { return press(action) }
    if let control = controls.first(where: { $0.name == name }) {
      if hostedParts.dialog?.isSheet == true { interrupt() }
      return handle(control.key)
    }
    guard let card = lessonCard, let control = (card.answers + card.buttons).first(where: { $0.name == name }) else { return }
    interrupt()
    handle(control.key)
  }

  /// Whether the buttons belong to the topmost overlay. A sheet has its own, and a race on the stage has those of its card.
  func hasDialogControls(beside parts: HostedParts) -> Bool {
    guard let top = stack.last, parts.dialog?.isSheet != true else { return false }
    let isMenuOrRace = top.isFullScreen || parts.dialog?.kind == .menu
    return !(isMenuOrRace && parts.play != nil)
  }

  private var wayBackToLesson: [KeyHintSpec] { lesson == nil ? [] : [KeyHintSpec(fixed: "Esc", label: "lesson")] }

  /// Draws the last line: the keys of the topmost overlay, or of the main screen.
  func drawFooter(_ context: RenderContext, on canvas: inout Canvas) {
    let help = KeyHintSpec(.help, label: "help")
    if HostedScreen(self).hidesFooter || isExported || hidesKeysOnSlide { return }
    if let top = stack.last { return canvas.drawKeyBar(of: top) }
    guard let rect = context.ui.layout?.hints else { return }
    if presenter.isOn {
      presenter.draw(in: rect, on: &canvas, playback.autoplay)
    } else if let letter = input.pendingLetter {
      canvas.drawKeyBar(letter.keyHints, in: rect)
    } else if let footer = context.source.traits.footer {
      canvas.drawKeyBar(footer, last: footer.contains { $0.actions == [.help] } ? nil : help, in: rect)
    } else if isOnStage, let lesson {
      canvas.drawKeyBar(lesson.footerHints, last: help, in: rect)
    } else {
      let own = wayBackToLesson + panes[focus.pane].keyHints
      canvas.drawKeyBar(MainKeyHints.footer(after: own, in: focus.pane, context), last: help, in: rect)
    }
  }
}
