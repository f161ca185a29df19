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
  package var lessonStopCount: Int { screen.lesson?.reader.stops.count ?? 0 }
  package var showsContents: Bool { screen.stack.contains { $0.unwrapped(as: GalleryOverlay.self) != nil } }

  /// Whether a screen that is too narrow for all the panes shows the cluster above the logs instead.
  package var canStackPanes: Bool { screen.traits.showsRun && ScreenLayout.canStackPanes(in: screen.session) }

  /// The text and the buttons under the pictures of a lesson or a talk.
  package var lessonCard: LessonCard? { screen.mode.card(of: screen) }

  /// The index of the talk's current slide, or nil outside a talk.
  package var slide: Int? { screen.talk?.isSuspended == false ? screen.talk?.reader.position : nil }
  package var slideCount: Int { screen.talk?.reader.stops.count ?? 0 }
  package var showsTalk: Bool { screen.traits.showsSlides }

  /// What the user is searching the contents for.
  package var searchText: String { screen.stack.last?.unwrapped(as: GalleryOverlay.self)?.filter.text ?? "" }

  /// The events on the stage's timeline: all of free play, or those of an experiment in a lesson.
  package var timelineEvents: ClosedRange<Int>? { screen.mode.timelineEvents(of: screen) }

  package func milestones(countMax: Int) -> [(event: Int, ink: StyleRole, label: String)] {
    let timeline = screen.session.source.timeline(resolution: countMax, hidesFuture: false)
    return timeline.marks.map { (event: $0.event, ink: $0.kind.role, label: $0.label ?? "") }
  }

  /// The link to the lesson's page or the talk's slide, unless the user has left it. No link keeps a dialog or a view.
  var pageLink: String? {
    guard screen.traits.showsRun else { return nil }
    let isOnScript: Bool = screen.talk?.isOnDetour(at: screen.session.bookmark) == false
    guard isOnScript, let slide else { return screen.lesson?.link(in: screen.session) }
    guard let address = screen.pageAddress, case .scenario(let name)? = screen.origin else { return nil }
    return "\(address)#\(name)/\(slide + 1)"
  }

  /// Later areas cover earlier ones.
  package var pointerAreas: [PointerArea] { screen.input.hits.map(PointerArea.init) }

  package var inputMode: InputMode {
    guard screen.hasDialogOrView else { return .main }
    return screen.isTyping ? .typing : .dialog
  }

  /// On the page's stage, the last line belongs to notices and prompts. Presenter mode shows its keys there while the line is free.
  var hidesFooter: Bool {
    let showsKeys: Bool = isPresenting && !showsTalk && screen.session.notice == nil && screen.stack.isEmpty
    return screen.hasPlayButtons || (screen.hasCard && screen.isHosted && !showsKeys)
  }
}
