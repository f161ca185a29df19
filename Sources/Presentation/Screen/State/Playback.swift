/// The state of playback and animations.
struct Playback: Sendable {
  var play: PlayState = PlayState()
  var autoplay: Autoplay = Autoplay()
  /// Whether deliveries are animated. Only the executable knows whether the terminal allows it.
  var isAnimated: Bool = false
  /// The delivery that is being animated.
  var motion: Motion?
  /// Whether the last frame had a pane in which a message can be seen to move.
  var hasAnimatedPane: Bool = false
}
