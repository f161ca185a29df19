/// A key of the main screen, with what it does. So there is no key that somebody has forgotten to answer.
struct ScreenKey: Sendable {
  let binding: KeyBinding
  let perform: @Sendable (inout ClusterScreen, Press) -> Void

  static func opening(_ opener: Opener) -> ScreenKey { opener.binding.asking(opener.orders) }
}

extension KeyBinding {
  /// A key that changes the screen itself.
  func doing(_ perform: @escaping @Sendable (inout ClusterScreen, Press) -> Void) -> ScreenKey {
    ScreenKey(binding: self, perform: perform)
  }

  /// The same for a key that takes no number.
  func once(_ perform: @escaping @Sendable (inout ClusterScreen) -> Void) -> ScreenKey { doing { screen, _ in perform(&screen) } }

  /// A key that sees the scene and gives orders, as a component does.
  func asking(_ orders: @escaping @Sendable (Scene) -> [Order]) -> ScreenKey {
    doing { screen, press in
      // The scene must be gone before the run changes: a run that two hold is copied.
      let asked = orders(screen.scene(repeats: press.count))
      screen.carryOut(asked)
    }
  }

  /// A key that goes through time, and so ends play mode. It gets the number that was typed before it.
  func travelling(_ go: @escaping @Sendable (inout ClusterScreen, Int?) -> Void) -> ScreenKey {
    doing { screen, press in
      screen.playback.play.isPlaying = false
      go(&screen, press.count)
      screen.showNewest()
    }
  }

  /// A key that a pane answers before the screen is asked.
  var answeredByPane: ScreenKey { doing { _, _ in } }
}
