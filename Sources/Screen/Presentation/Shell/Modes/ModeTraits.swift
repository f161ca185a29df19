/// What the mode that fills the screen shows, as far as the rest of the screen depends on it.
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
  /// Set if the mode takes the keys in place of the focused pane. Presenter mode labels them with these hints.
  var ownKeys: [KeyHintSpec]?
  /// Whether it also takes a key that completes a number, as in `7h`.
  var takesNumberedKeys: Bool = false
  /// Whether an action plays on to its result.
  var playsOn: Bool = false

  /// Whether the pictures are panes, which take the focus.
  var hasPanes: Bool { !hasCard && !hasPlayButtons }
}

/// How the screen lists a mode's keys. What is nil is as in the panes.
struct ModeKeys {
  var help: HelpSection?
  var footer: [KeyHintSpec]?
  var numberScope: TypedNumber.Scope?
}

struct HelpSection {
  let title: String
  let keyHints: [KeyHintSpec]
  /// Whether it comes before the essential actions.
  var isFirst: Bool = true
}

/// The name and the keys of a mode that covers the user's run. They are shown as a dialog's are.
struct ModeCover {
  let place: String
  let keyHints: [KeyHintSpec]
}
