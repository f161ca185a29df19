/// What the screen shows to whoever is watching. ``Presenter`` chooses; the defaults are for one user at the keyboard.
struct ViewerTraits: Hashable, Sendable {
  /// Whether a few large pictures replace the panes.
  var prefersLargePictures: Bool = false
  /// Whether the footer lists the keys that were pressed, and autoplay's countdown.
  var showsPressedKeys: Bool = false
  var echoesCommands: Bool = true
  /// Whether the panes suggest what to do next.
  var showsSuggestions: Bool = true
  var showsMessageDetails: Bool = true
  /// Whether a view may tell what happens after the cursor.
  var looksAhead: Bool = true

  static let user = ViewerTraits()
  static let audience = ViewerTraits(
    prefersLargePictures: true, showsPressedKeys: true, echoesCommands: false, showsSuggestions: false, showsMessageDetails: false,
    looksAhead: false)
}
