import RaftLessons
import RaftSession

/// A view of the screen for the web page, with what the page shows in its own buttons, layout and links.
package struct HostedScreen {
  private let screen: ClusterScreen

  package init(_ screen: ClusterScreen) { self.screen = screen }

  package var isPresenting: Bool { screen.presenter.isOn }
  package var speedText: String { screen.playback.play.text }
  package var lessonStopCount: Int { screen.lesson?.stops.count ?? 0 }
  package var showsContents: Bool { screen.stack.contains { $0.unwrapped(as: GalleryOverlay.self) != nil } }

  /// Whether a screen that is too narrow for all the panes shows the cluster above the logs instead.
  package var canStackPanes: Bool {
    guard screen.isHosted, screen.lesson == nil, !screen.isReadOnly else { return false }
    return !screen.stack.contains { $0.isFullScreen }
  }

  /// On the page's stage, the last line belongs to notices and prompts. Presenter mode shows its keys there while the line is free.
  var hidesFooter: Bool {
    let showsKeys: Bool = isPresenting && screen.notice == nil && screen.stack.isEmpty
    return screen.isOnPlayStage || (screen.isOnStage && screen.isHosted && !showsKeys)
  }

  /// The link to the lesson's page. Nil in a terminal, and if the reader has reached a state that the link would not show.
  var linkToLessonPage: String? {
    guard let address = screen.pageAddress, let lesson = screen.lesson, case .lesson(let name)? = screen.origin else { return nil }
    let hasAttempted: Bool = lesson.attempt.map { $0.isSolved || $0.earlierToken != nil || screen.cursor != lesson.stop.event } ?? false
    if hasAttempted || lesson.phase(at: screen.bookmark) == .away { return nil }
    return "\(address)#lesson/\(name)" + (lesson.position > 0 ? "/\(lesson.position + 1)" : "")
  }
}
