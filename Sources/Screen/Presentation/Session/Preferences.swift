import Lessons
import Runs
import TextFormats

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
  /// The work that the first screen and the contents offer, the newest first.
  var earlierPlaces: [EarlierPlace] = []
  /// A longer run could not be opened from its file.
  var eventCountMax: Int = InputLimits.events
}
