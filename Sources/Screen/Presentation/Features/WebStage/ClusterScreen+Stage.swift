import TerminalUI

// The web page's stage, and its clicks and buttons.
extension ClusterScreen {
  /// Whether the user can choose between the web page's stage and all the panes.
  package var hasPlayStage: Bool { rules.hasPlayStage }

  package mutating func showPlayStage(_ isShown: Bool) {
    session.preferences.prefersStage = isShown
    // A mode with a pane of its own may be showing it.
    if isShown && panes.focus.modePanes.isEmpty { panes.focus.pane = .cluster }
  }

  /// Handles a click on something that the web page has painted or listed. As with cells, an open dialog is in the way.
  package mutating func click(on name: String) {
    // A view is in nobody's way, so this can only be its sheet's close button.
    if name == "beside" && !isCovered { return dispatch(.close) }
    if name == "beside" && input.hosted.dialog != nil { return supervising { $0.cancelDialog() } }
    guard let hit = input.hits.last(where: { $0.target == .beside || $0.target.hostedName == name }) else { return }
    session.playback.motion = nil
    supervising { $0.press(hit, at: hit.rect.origin) }
  }

  /// Presses the web page's button with this name, if the button is still there.
  package mutating func press(controlNamed name: String) {
    if let button = PlayAction(rawValue: name) { return press(button) }
    guard let control = HostedScreen(self).control(named: name) else { return }
    if control.isBehindDialog { interrupt() }
    // An open view would take the key of a card's main button for itself.
    if hasCard && control.isBehindDialog && (control.key == .enter || control.key.isClick) { panes.views = OpenViews() }
    click(key: control.key)
  }

  private mutating func press(_ button: PlayAction) {
    if button == .begin { panes.focus.showsWelcome = false }
    if button == .leaveTalk { return dispatch(.leaveTalk) }
    guard hasPlayButtons || HostedScreen(self).timelineEvents != nil else { return }
    session.playback.motion = nil
    session.notice = nil
    if let actions = frontMode?.actions(for: button) { return perform(actions) }
    let page = rules.page
    if button == .undo { return perform(StageHistory.undo(in: &session, page: page)) }
    if button == .startOver { return perform(StageHistory.startOver(in: &session, page: page)) }
    supervising { $0.perform(StageMode.press(button, in: $0.session)) }
    supervising { $0.perform(StageMode.finish(button, in: $0.session, hasDialog: !$0.stack.isEmpty)) }
  }
}
