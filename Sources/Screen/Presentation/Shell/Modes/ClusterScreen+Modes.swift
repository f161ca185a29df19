import Lessons
import Runs
import TerminalUI

// Going from one mode to another, and from page to page.
extension ClusterScreen {
  /// The reader of the open lesson or talk.
  var reader: LessonReader? { talk?.isSuspended == false ? talk?.reader : lesson?.reader }

  /// Whether a talk's slide is showing, with nothing in front of it.
  var isOnSlide: Bool { !hasDialogOrView && talk?.isOnDetour(at: session.bookmark) == false }

  /// Whether the user can choose between the web page's stage and all the panes.
  package var hasPlayStage: Bool {
    guard isHosted && !isReadOnly else { return false }
    return race == nil ? lesson == nil && !session.presenter.isOn : talk != nil || !session.presenter.isOn
  }
  var usesPlayStage: Bool { session.preferences.prefersStage && hasPlayStage }

  package mutating func showPlayStage(_ isShown: Bool) {
    session.preferences.prefersStage = isShown
    if isShown && lesson == nil { panes.focus.pane = .cluster }
  }

  /// The key that leads from the panes back to the mode that the user came from.
  var wayBack: [KeyHintSpec] { lesson?.wayBack ?? session.presenter.wayBack(in: session) }

  /// Offers Esc or the quit key to what is open, from the front to the back.
  mutating func leave(by key: KeyEvent) {
    let isStillClosing = input.keyFromDialog != nil
    if let actions = panes.closeFront(in: session) { return perform(actions) }
    if let actions = lesson?.leave(by: key, isStillClosing: isStillClosing, in: session) { return perform(actions) }
    perform(panes.leave(by: key, isStillClosing: isStillClosing, in: session))
  }

  /// Shows the introduction until the first key press.
  package mutating func welcome() {
    panes.focus.showsWelcome = true
    dropTalk()
  }

  /// Turns presenter mode on or off.
  package mutating func present(_ isOn: Bool) {
    // The web page has buttons for going between the slides and their run.
    let resumesTalk = session.presenter.turn(on: isOn, hasSlides: session.script != nil && !isHosted)
    panes.focus.showsWelcome = false
    if talk == nil || !isOn { restartTalk() }
    if resumesTalk && talk?.isOnDetour(at: session.bookmark) == true { returnToScript() }
    dispatch(isOn ? Presenter.greeting(in: session, hasTalk: talk != nil) : .clearNotice)
  }

  /// Turns presenter mode on for an audience that is already watching, so a talk shows its first slide and no notice.
  package mutating func presentFromStart() {
    present(true)
    guard let talk else { return }
    if talk.script.savedEvent == nil { read(.page(0)) }
    session.notice = nil
  }

  /// Says which scenario the run was made from, so that presenter mode can play it as a talk.
  package mutating func adopt(_ script: ScenarioScript?) {
    session.script = script
    dropTalk()
    guard script?.hasExhibits == true, !session.presenter.isOn else { return restartTalk() }
    present(true)
    session.presenter.endsWithTalk = true
  }

  private mutating func restartTalk() {
    session.content.simulation?.scriptEnd = nil
    talk = TalkMode(session)
    perform(talk?.begin(in: &session) ?? [])
  }

  mutating func dropTalk() {
    talk = nil
    if session.presenter.endsWithTalk { session.presenter = Presenter() }
  }

  mutating func leaveTalk() {
    guard let settings = talk?.reader.recordedRun.settings else { return }
    present(false)
    perform([.interrupt, session.confirmingLoss(.startCluster(settings)), .clearNotice])
  }

  mutating func returnToScript() {
    guard var resumed = talk else { return }
    if let run = resumed.suspension.take() {
      let presenter = session.presenter
      replace(with: resumed.reader.recordedRun, title: run.title, origin: run.origin)
      session.presenter = presenter
      session.script = resumed.script
      session.content.simulation?.scriptEnd = resumed.script.eventCount
      talk = resumed
    }
    read(.page(resumed.reader.position))
  }

  /// Shows a page of the open lesson at rest, by its position in ``LessonPlayback/stops``.
  package mutating func show(stop position: Int) { read(.page(position)) }

  mutating func read(_ step: LessonNavigation) {
    guard var reader else { return }
    let actions = session.read(step, with: &reader)
    if lesson == nil { talk?.reader = reader } else { lesson?.reader = reader }
    // A view would hide a new page's text, or give away the answer to its question.
    let isStep = step == .oneEvent || step == .resume || step == .replay
    if !isStep || reader.hasOpenQuestion(at: session.bookmark) { panes.views = OpenViews() }
    perform(actions)
    if session.playback.autoplay.isRunning, let time = self.reader?.readingTime { session.playback.wait(time) }
  }
}
