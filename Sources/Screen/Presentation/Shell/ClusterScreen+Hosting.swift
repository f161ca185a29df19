import Lessons
import Narration
import Races
import Runs
import TerminalUI

// What a host needs in order to open things itself, and to restore the screen later. The web page is such a host.
extension ClusterScreen {
  /// The address of the web page that shows the screen, or nil in a terminal.
  package var pageAddress: String? {
    get { session.preferences.pageAddress }
    set { session.preferences.pageAddress = newValue }
  }

  /// Whether the host shows cards and ``hostedParts`` itself, so that the stage has only a line for notices in cells.
  package var isHosted: Bool {
    get { session.preferences.isHosted }
    set { session.preferences.isHosted = newValue }
  }

  /// What the last frame left to the host.
  package var hostedParts: HostedParts { input.hosted }

  package var themeNames: [String] {
    get { session.preferences.themeNames }
    set { session.preferences.themeNames = newValue }
  }

  /// Whether the file that is being written is the run itself.
  package var isSavingRun: Bool { session.content.simulation?.saving != nil }
  /// Whether the pictures have a card: in a lesson, and in the web page also in a talk.
  package var hasCard: Bool { traits.hasCard }
  package var hasPlayButtons: Bool { traits.hasPlayButtons }
  package var title: String? { session.title }
  /// The lesson or scenario of the course that is open, if any.
  package var origin: RunSource? { session.origin }
  package var showsWelcome: Bool { panes.focus.showsWelcome }

  /// The branch of a simulation or the run of a trace, and the current event in it.
  package var position: (branch: Int, event: Int) {
    get { (session.bookmark.branch, cursor) }
    set { perform([.go(to: Bookmark(branch: newValue.branch, event: newValue.event)), .showNewest]) }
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
    supervising { $0.dispatch(.lines([line])) }
  }

  /// Closes all dialogs, and abandons any half-typed key sequence. A race and the views stay open.
  package mutating func interrupt() {
    cancelNumber()
    stack = []
    input.refusal = nil
    input.pendingLetter = nil
    panes.focus.showsWelcome = false
  }
}
