import RaftSession

/// The user's choices, which carry over when another scenario or lesson is opened.
struct Preferences: Sendable {
  var themeName: String
  let themeNames: [String]
  let keyMap: KeyMap
  var isMouseOn: Bool
  /// The naming scheme for message types, or nil if the user hasn't chosen one.
  var messageNames: MessageNames?
}
