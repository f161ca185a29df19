import Lessons
import Runs

/// The user's choices, which carry over when another scenario or lesson is opened.
struct Preferences: Sendable {
  var themeName: String
  var themeNames: [String]
  let keyMap: KeyMap
  var isMouseOn: Bool
  /// The naming scheme for message types, or nil if the user hasn't chosen one.
  var messageNames: MessageNames?
  var course = Course()
  /// The address of the web page that shows the screen, or nil in a terminal.
  var pageAddress: String?
  var isHosted: Bool = false
  /// Whether the web page shows free play on its stage, rather than in all the panes.
  var prefersStage: Bool = false
  /// The path of the run that the user saved last.
  var savedRun: String?
  /// False if the progress in the lessons could not be written.
  var isProgressSaved: Bool = true

  var savedRunName: String? {
    savedRun?.utf8.split(separator: UInt8(ascii: "/")).last.map { String(decoding: $0, as: UTF8.self) }
  }
}
