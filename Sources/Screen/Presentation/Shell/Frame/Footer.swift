/// The last line of the screen.
enum Footer {
  /// The keys of a dialog, or of a mode that covers the run.
  case cover([KeyHintSpec])
  case keys([KeyHintSpec], last: KeyHintSpec?)
  /// The keys that an audience has seen pressed.
  case pressedKeys
}

extension ClusterScreen {
  /// Lists the keys of whatever gets the next one.
  func footer(for shown: Session, _ context: RenderContext) -> Footer? {
    if isExported || hidesFooter { return nil }
    if let keyHints = coverKeyHints { return .cover(keyHints) }
    let help = KeyHintSpec(.help, label: "help")
    if let hints = input.number.keyHints(at: shown.bookmark, context.keys) { return .keys(hints, last: help) }
    if panes.focusedView != nil && input.pendingLetter == nil {
      let own = panes.viewKeyHints
      // A page has its own meanings for the keys that move through time.
      return .keys(traits.showsPage ? own : MainKeyHints.footer(around: own, context), last: help)
    }
    guard modes.rules(in: shown).hasFooter else { return nil }
    if shown.presenter.viewer.showsPressedKeys { return .pressedKeys }
    if let letter = input.pendingLetter { return .keys(letter.keyHints, last: nil) }
    let own = context.source.traits.footer
    var hints = own ?? modeKeys.footer ?? footerOfPanes(context)
    // The key first closes what is in front of the place.
    let closesPlace = panes.views.isEmpty && !panes.focus.enlargesMessages
    if closesPlace, let wayBack = context.wayBack { hints = [wayBack] + hints.filter { $0.actions != [.leave] } }
    return .keys(hints, last: own?.contains { $0.actions == [.help] } == true ? nil : help)
  }

  /// On the page's stage, the last line belongs to notices and prompts. Presenter mode shows its keys there while the line is free.
  var hidesFooter: Bool {
    let traits = traits
    let showsKeys = session.presenter.isOn && !traits.showsSlides && session.notice == nil && stack.isEmpty
    return traits.hasPlayButtons || (traits.hasCard && isHosted && !showsKeys)
  }

  private func footerOfPanes(_ context: RenderContext) -> [KeyHintSpec] {
    if context.ui.layout?.hasMessageCard == true { return MainKeyHints.offeringStop(MainKeyHints.besideMessageCard, context) }
    let wayBack = panes.views.front.map { [KeyHintSpec(fixed: "Esc", label: $0.kind.place)] }
    let own = (wayBack ?? rules.wayBack) + panes.keyHints
    let hints = MainKeyHints.footer(after: own, in: panes.focus.pane)
    return showsOpeningFilm ? hints : MainKeyHints.offeringStop(hints, context)
  }
}
