import RaftLessons
import RaftSession

/// A view of the screen for the web page, with what the page shows in its own buttons, layout and links.
package struct HostedScreen {
  let screen: ClusterScreen

  package init(_ screen: ClusterScreen) { self.screen = screen }

  package var isPresenting: Bool { screen.session.presenter.isOn }
  package var speedText: String { screen.session.playback.play.text }
  package var lessonStopCount: Int { screen.lesson?.reader.stops.count ?? 0 }
  package var showsContents: Bool { screen.stack.contains { $0.unwrapped(as: GalleryOverlay.self) != nil } }

  /// Whether a screen that is too narrow for all the panes shows the cluster above the logs instead.
  package var canStackPanes: Bool { screen.mode != .race && ScreenLayout.canStackPanes(in: screen.session) }

  /// The text and the buttons under a lesson's pictures.
  package var lessonCard: LessonCard? { screen.mode == .lesson ? screen.lesson?.card(in: screen.session, screen.context()) : nil }

  /// Later areas cover earlier ones.
  package var pointerAreas: [PointerArea] { screen.input.hits.map(PointerArea.init) }

  package var inputMode: InputMode {
    guard screen.hasDialogOrView else { return .main }
    return screen.isTyping ? .typing : .dialog
  }

  /// On the page's stage, the last line belongs to notices and prompts. Presenter mode shows its keys there while the line is free.
  var hidesFooter: Bool {
    let showsKeys: Bool = isPresenting && screen.session.notice == nil && screen.stack.isEmpty
    return screen.isOnPlayStage || (screen.isOnStage && screen.isHosted && !showsKeys)
  }
}
