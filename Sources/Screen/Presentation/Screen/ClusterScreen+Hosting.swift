import RaftSession
import TerminalUI

// What a host needs in order to open things itself, and to restore the screen later. The web page is such a host.
extension ClusterScreen {
  /// The lessons and scenarios that the contents list.
  package var course: Course {
    get { preferences.course }
    set {
      preferences.course = newValue
      stack.removeAll { $0.unwrapped(as: GalleryOverlay.self) != nil }
    }
  }

  /// The address of the web page that shows the screen, or nil in a terminal.
  package var pageAddress: String? {
    get { preferences.pageAddress }
    set { preferences.pageAddress = newValue }
  }

  /// Whether the host shows ``lessonCard`` and ``hostedParts`` itself, so that the stage has only a line for notices in cells.
  package var isHosted: Bool {
    get { preferences.isHosted }
    set { preferences.isHosted = newValue }
  }

  /// What the last frame left to the host.
  package var hostedParts: HostedParts { input.hosted }

  package var themeNames: [String] {
    get { preferences.themeNames }
    set { preferences.themeNames = newValue }
  }

  package var title: String? { scenarioTitle }
  package var showsWelcome: Bool { focus.showsWelcome }
  /// How many changes leaving would lose. Actions taken during a lesson don't count.
  package var unsavedCount: Int { lesson == nil ? content.simulation?.autosave.unsavedCount ?? 0 : 0 }
  /// The index of the lesson's current page, or nil if no lesson is open.
  package var lessonStop: Int? { lesson?.position }
  /// The run of the open lesson, without the reader's branches.
  package var lessonRun: Run? { lesson?.recordedRun }
  package var lessonEventCount: Int { lessonRun?.eventCount ?? 0 }

  /// The branch of a simulation or the run of a trace, and the current event in it.
  package var position: (branch: Int, event: Int) {
    get { (bookmark.branch, bookmark.event) }
    set {
      go(to: Bookmark(branch: newValue.branch, event: newValue.event))
      showNewest()
    }
  }

  /// Continues with the run of an earlier visit. If that was in a lesson, open the lesson first.
  package mutating func resume(_ earlier: Run, lessonStop: Int, unsavedCount: Int) {
    show(stop: lessonStop)
    content.simulation?.run = earlier
    playback.news.open(earlier)
    content.simulation?.autosave.unsavedCount = unsavedCount
    if lesson?.phase(at: bookmark) == .moving { show(stop: lessonStop) }
    inLesson { [keyMap] in $0.attempt?.noteOutcome(in: $1, from: 0, keyMap) }
    clearCaches()
    showNewest()
  }

  /// Emits an effect that will replace the run, after asking the user if there are unsaved changes.
  package mutating func askBeforeLeaving(for effect: ScreenEffect) {
    interrupt()
    if unsavedCount > 0 { open(ConfirmLeaveOverlay(opening: .ask(effect), unsavedCount: unsavedCount)) } else { effects.append(effect) }
  }

  /// Performs an action of the main screen, whatever dialog is open. The name is the one in the configuration file.
  package mutating func interrupt(withActionNamed name: String) {
    guard let action: Action = keyMap.bindings.first(where: { $0.action.name == name })?.action else { return }
    interrupt()
    supervising { $0.perform(action) }
  }

  /// Runs a line of the command palette, whatever dialog is open.
  package mutating func interrupt(withCommand line: String) {
    interrupt()
    supervising { $0.performCommand(line) }
  }

  /// Closes all dialogs, and abandons any half-typed key sequence. A race stays open.
  package mutating func interrupt() {
    cancelNumber()
    while stack.last?.isFullScreen == false { stack.removeLast() }
    input.pendingLetter = nil
    focus.showsWelcome = false
  }
}
