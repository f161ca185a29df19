import TerminalUI

// How the rest of the shell reaches the modes, without knowing which are open.
extension ClusterScreen {
  var rules: ModeRules { modes.rules(in: session) }
  /// False while a mode covers the user's run.
  var showsRun: Bool { modes.cover == nil }

  var modeContext: ModeContext {
    ModeContext(
      focus: panes.focus, rules: rules, hasDialog: !stack.isEmpty, hasView: !panes.views.isEmpty, showsRun: showsRun,
      awaitsLetter: input.pendingLetter != nil, number: input.number.value)
  }

  /// The position of the mode that fills the screen. Nil while the panes do.
  var frontPosition: Int? { modes.front(in: session, modeContext)?.position }
  var frontMode: AnyMode? { frontPosition.map { modes.all[$0] } }
  var modeKeys: ModeKeys { frontMode?.keys(in: session) ?? ModeKeys() }

  var traits: ModeTraits {
    modes.front(in: session, modeContext)?.traits ?? ModeTraits(prefersVectors: session.presenter.viewer.prefersLargePictures)
  }

  /// Returns nil if the mode that fills the screen leaves the input to the screen.
  mutating func offerToFrontMode(_ input: ModeInput) -> [ScreenAction]? {
    guard let position = frontPosition else { return nil }
    let context = context()
    return modes.all[position].handle(input, in: &session, context)
  }

  /// Returns nil if no mode takes the event.
  mutating func offerToModes(_ event: ModeEvent) -> [ScreenAction]? {
    let context = modeContext
    return modes.intercept(event, in: &session, context)
  }

  mutating func closeCover() {
    if showsRun { return }
    modes.all.removeLast()
    perform([.pause, .followCursor])
  }

  /// Closes the modes that would outlast their run, and ends presenter mode if one of them turned it on.
  mutating func closeLastingModes() {
    modes.all = modes.all.filter { $0.suspended() == nil }
    if session.presenter.endsWithRun { session.presenter = Presenter() }
  }

  /// Offers Esc or the quit key to what is open, from the front to the back.
  mutating func leave(by key: KeyEvent) {
    if let actions = panes.closeFront(in: session) { return perform(actions) }
    if key == .escape, let actions = offerToModes(.escape) { return perform(actions) }
    perform(panes.leave(by: key))
  }
}
