/// The state of playback and animations.
struct Playback: Sendable {
  /// What playing adds to the current event. It stays while playback is paused, and lapses when anything else moves the cursor.
  struct Scene: Sendable {
    var position: Bookmark
    var pace: Pace
    var headline: PlayingHeadline
  }

  var play: PlayState = PlayState()
  var autoplay: Autoplay = Autoplay()
  var scene: Scene?
  /// Whether messages move between events. The executable sets this, because only it knows whether the terminal is suitable.
  var isAnimated: Bool = false
  /// The step that is being animated.
  var motion: Motion?
  /// Whether the last frame included a pane that can animate a message.
  var hasAnimatedPane: Bool = false
}
