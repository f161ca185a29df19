import Lessons
import Runs
import Simulation

// Presenter mode, which plays a scenario as a talk.
extension ClusterScreen {
  var talk: TalkMode? { modes.first(TalkMode.self) }
  /// Whether a talk's slide is showing, with nothing in front of it.
  var isOnSlide: Bool { modeContext.isOnSlide }

  /// Turns presenter mode on or off.
  package mutating func present(_ isOn: Bool) {
    // The web page has buttons for going between the slides and their run.
    let hasSlides = session.script != nil && !isHosted
    let resumesTalk = hasSlides && session.presenter.endsWithRun && isOn != session.presenter.isOn
    session.presenter = Presenter(isOn: isOn, endsWithRun: resumesTalk)
    if resumesTalk && !isOn { session.presenter.wayBackLabel = "slides" }
    panes.focus.showsWelcome = false
    if talk == nil || !isOn { restartTalk() }
    if resumesTalk && talk?.isOnDetour(at: session.bookmark) == true { returnToScript() }
    // Someone who has just captioned the last slide wants to see the talk, and not that slide.
    if isOn, let talk, talk.isCaptioned, !talk.isSuspended, talk.reader.isLastPage, !resumesTalk { show(stop: 0) }
    dispatch(isOn ? greeting : .clearNotice)
  }

  /// Turns presenter mode on for an audience that is already watching, so a talk shows its first slide and no notice.
  package mutating func presentFromStart() {
    present(true)
    guard talk != nil else { return }
    show(stop: 0)
    session.notice = nil
  }

  /// Says which scenario the run was made from, so that presenter mode can play it as a talk.
  package mutating func adopt(_ script: ScenarioScript?) {
    session.script = script
    closeLastingModes()
    // Other commands open such a run at its violation, which would give the talk away.
    if case .off? = script?.rulePart, script?.savedEvent == nil { seek(to: 0) }
    guard script?.isTalk == true, !session.presenter.isOn else { return restartTalk() }
    present(true)
    session.presenter.endsWithRun = true
  }

  mutating func repeatWithRuleOn() {
    guard case .off(let repetition)? = session.script?.rulePart else { return }
    var runner = ScenarioRunner(scenario: repetition, file: repetition.title)
    runner.runToEnd()
    show(runner)
    if talk != nil { dispatch(.read(.nextPage)) }
  }

  mutating func leaveTalk() {
    guard let settings = talk?.reader.recordedRun.settings else { return }
    present(false)
    perform([.interrupt, .startCluster(settings.forNewCluster()), .clearNotice])
  }

  mutating func returnToScript() {
    while talk?.isSuspended == true && !places.behind.isEmpty {
      closePlace()
      // That place may have been opened from a race.
      closeCover()
    }
    guard let talk else { return }
    if talk.isSuspended { modes.close(TalkMode.self) } else { show(stop: talk.reader.position) }
  }

  /// Sets the caption or the note of the current event. Without a text, asks for one.
  mutating func setCaption(_ part: EventCaption.Part, to text: String?) {
    guard let run = session.run else { return }
    if let reason = reasonAgainstCaption(part) { return dispatch(.problem(reason)) }
    guard let text else { return perform([.pause, .open(PromptOverlay(.caption(part), text: run.caption[part]))]) }
    inSimulation { $0.setCaption(CaptionLine(part, text)) }
  }

  private func reasonAgainstCaption(_ part: EventCaption.Part) -> String? {
    if lesson != nil { return "A lesson has its own text. :new starts a run that you can caption." }
    if session.isLive { return "A live run cannot be captioned, because it forgets its oldest events." }
    guard part == .caption, let talk, !talk.isCaptioned, !talk.isSuspended else { return nil }
    return "These captions are the comments of a scenario. Press \(keyMap.name(of: .present)) to leave the slides and write your own."
  }

  mutating func restartTalk() {
    session.content.simulation?.scriptEnd = nil
    modes.close(TalkMode.self)
    guard var talk = TalkMode(session) else { return }
    let actions = talk.begin(in: &session)
    modes.open(talk)
    numberSlides()
    perform(actions)
  }

  private var greeting: ScreenAction {
    let hasTalk = talk != nil
    if talk?.isCaptioned == false, let warning = session.script?.warnings.first {
      return .problem("Line \(warning.line): \(warning.message).")
    }
    // The web page has buttons for a talk, and its reader may have no keyboard. A talk about a rule names its key on each slide.
    if hasTalk && (session.preferences.isHosted || session.script?.rulePart != nil) { return .clearNotice }
    if session.isReadOnly { return .inform("Presenter mode.") }
    if lesson != nil { return .inform("Presenter mode. Page Down and Page Up turn the pages.") }
    let exit = places.behind.last.map { "returns to \($0.name)" } ?? "quits"
    if hasTalk { return .inform("Presenter mode. Page Down and Page Up turn the slides. \(session.keys.name(of: .leave)) \(exit).") }
    return .inform("Presenter mode. Page Down and Page Up step by message delay. \(session.keys.name(of: .caption)) makes a slide.")
  }
}

extension HostedScreen {
  /// The index of the talk's current slide, or nil outside a talk.
  package var slide: Int? { screen.talk.flatMap { $0.isSuspended ? nil : $0.reader.position } }
  /// The branch that has the talk's events.
  package var slideBranch: Int? { screen.talk.flatMap { $0.isSuspended ? nil : $0.reader.branch } }
  package var slideCount: Int { screen.talk?.reader.stops.count ?? 0 }
}
