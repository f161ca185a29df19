import ClusterView
import Lessons
import Runs
import TerminalUI

/// A view of the screen for the web page, with what the page shows in its own buttons, layout and links.
package struct HostedScreen {
  let screen: ClusterScreen

  package init(_ screen: ClusterScreen) { self.screen = screen }

  package var isPresenting: Bool { screen.session.presenter.isOn }
  package var speedText: String { screen.session.playback.play.text }

  /// Whether a screen that is too narrow for all the panes shows the cluster above the logs instead.
  package var canStackPanes: Bool { screen.showsRun && screen.rules.canStackPanes }

  /// The text and the buttons under the pictures of a lesson or a talk.
  package var lessonCard: LessonCard? { screen.hasCard ? screen.frontMode?.card(in: screen.session, screen.context()) : nil }

  package var showsTalk: Bool { screen.traits.showsSlides }

  /// The events on the stage's timeline: all of free play, or those of an experiment in a lesson.
  package var timelineEvents: ClosedRange<Int>? { screen.frontMode?.timelineEvents(in: screen.session, screen.modeContext) }

  package func milestones(countMax: Int) -> [(event: Int, ink: StyleRole, label: String)] {
    let timeline = screen.session.source.timeline(resolution: countMax, hidesFuture: false)
    return timeline.marks.map { (event: $0.event, ink: $0.kind.role, label: $0.label ?? "") }
  }

  /// The link to the lesson's page or the talk's slide, unless the user has left it. No link keeps a dialog or a view.
  var pageLink: String? {
    guard screen.showsRun else { return nil }
    return screen.modes.all.compactMap { $0.link(in: screen.session) }.first
  }

  /// Later areas cover earlier ones.
  package var pointerAreas: [PointerArea] { screen.input.hits.map(PointerArea.init) }

  package var inputMode: InputMode {
    guard screen.hasDialogOrView else { return .main }
    return screen.isTyping ? .typing : .dialog
  }
}
