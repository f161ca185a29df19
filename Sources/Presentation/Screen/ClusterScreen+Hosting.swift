import RaftSession
import TerminalUI

// What a host needs in order to open things itself, and to restore the screen later. The web page is such a host.
extension ClusterScreen {
  /// The lessons and scenarios that the gallery lists.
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

  package var themeNames: [String] {
    get { preferences.themeNames }
    set { preferences.themeNames = newValue }
  }

  package var title: String? { scenarioTitle }
  package var showsWelcome: Bool { focus.showsWelcome }
  package var unsavedCount: Int { hasUnsaved ? autosave.unsavedCount : 0 }
  /// The index of the lesson's current page, or nil if no lesson is open.
  package var lessonStop: Int? { lesson.pane?.position }
  /// The run of the open lesson, without the reader's branches.
  package var lessonRun: Run? { lesson.run }
  package var lessonEventCount: Int { lesson.run?.eventCount ?? 0 }

  /// The branch of a simulation or the run of a trace, and the current event in it.
  package var position: (branch: Int, event: Int) {
    get { (bookmark.branch, bookmark.event) }
    set {
      go(to: Bookmark(branch: newValue.branch, event: newValue.event))
      showNewest()
    }
  }

  /// Shows what another screen shows, and keeps the user's settings.
  package mutating func replace(with other: ClusterScreen, origin: RunSource?) {
    let before: ClusterScreen = self
    self = other
    copySettings(of: before)
    self.origin = origin
  }

  /// Continues with the run of an earlier visit. If that was in a lesson, open the lesson first.
  package mutating func resume(_ earlier: Run, lessonStop: Int, unsavedCount: Int) {
    lesson.pane?.turn(to: lessonStop)
    showStop()
    run = earlier
    autosave.unsavedCount = unsavedCount
    noteOutcome(from: 0)
    clearCaches()
    showNewest()
  }

  /// Emits an effect that will replace the run, after asking the user if there are unsaved changes.
  package mutating func askBeforeLeaving(for effect: ScreenEffect) {
    interrupt()
    if hasUnsaved { open(ConfirmLeaveOverlay(opening: .ask(effect), unsavedCount: autosave.unsavedCount)) } else { effects.append(effect) }
  }

  /// Performs an action of the main screen, whatever dialog is open. The name is the one in the configuration file.
  package mutating func interrupt(withActionNamed name: String) {
    guard let action: Action = keyMap.bindings.first(where: { $0.action.name == name })?.action else { return }
    interrupt()
    names.render { supervising { $0.perform(action) } }
  }

  /// Runs a line of the command palette, whatever dialog is open.
  package mutating func interrupt(withCommand line: String) {
    interrupt()
    names.render { supervising { $0.performCommand(line) } }
  }

  /// Closes all dialogs, and abandons any half-typed key sequence. A race stays open.
  private mutating func interrupt() {
    while stack.last?.isFullScreen == false { stack.removeLast() }
    input.count = nil
    input.pendingLetter = nil
    lesson.playhead = nil
    focus.showsWelcome = false
  }
}

extension KeyMap {
  /// The key bindings in a browser, where Ctrl-r reloads the page and there is nothing to quit.
  package static let page: KeyMap = {
    var map: KeyMap = .standard
    try? map.rebind(Action.redo.name, to: ["Z"])
    try? map.rebind(Action.quit.name, to: ["Q"])
    try? map.rebind(Action.help.name, to: ["?"])
    map.describe(.share, as: "Copy a link to this state.")
    map.describe(.leave, as: "Close the current view. On the main screen, start again (except with Esc). Asks first if work would be lost.")
    map.describe(.quit, as: "Start again without asking.")
    return map
  }()
}
