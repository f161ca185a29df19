/// The state of playback and animations.
struct Playback: Sendable {
  var play: PlayState = PlayState()
  var autoplay: Autoplay = Autoplay()
  /// Whether message deliveries are animated. The executable sets this, because only it knows whether the terminal is suitable.
  var isAnimated: Bool = false
  /// The delivery that is being animated.
  var motion: Motion?
  /// Whether the last frame included a pane that can animate a message.
  var hasAnimatedPane: Bool = false
}
