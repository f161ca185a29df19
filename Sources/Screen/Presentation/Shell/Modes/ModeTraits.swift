/// What a mode shows, as far as the rest of the screen depends on it.
struct ModeTraits {
  /// Whether the web page paints the pictures, if it hosts the screen.
  var prefersVectors: Bool = true
  /// Whether a card with text is under the pictures.
  var hasCard: Bool = false
  /// Whether the web page shows the words and the buttons of free play.
  var hasPlayButtons: Bool = false
  /// Whether a lesson's page chooses the pictures, and what they point at.
  var showsPage: Bool = false
  var showsSlides: Bool = false
  /// Whether the exhibit of a page or a slide replaces the pictures.
  var showsExhibit: Bool = false
  /// False if the mode has clusters of its own.
  var showsRun: Bool = true
  /// Whether an action plays on to its result.
  var playsOn: Bool = false

  /// Whether the pictures are panes, which take the focus.
  var hasPanes: Bool { !hasCard && !hasPlayButtons }
}
