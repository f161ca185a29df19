/// A key binding of the main screen together with its handler, so that no binding can be left unhandled.
struct ScreenKey: Sendable {
  let binding: KeyBinding
  let perform: @Sendable (inout ClusterScreen, Press) -> Void

  static func opening(_ opener: Opener) -> ScreenKey { opener.binding.asking(opener.orders) }
}

extension KeyBinding {
  /// Attaches a handler that mutates the screen directly.
  func doing(_ perform: @escaping @Sendable (inout ClusterScreen, Press) -> Void) -> ScreenKey {
    ScreenKey(binding: self, perform: perform)
  }

  /// Attaches a handler that ignores the repeat count.
  func once(_ perform: @escaping @Sendable (inout ClusterScreen) -> Void) -> ScreenKey { doing { screen, _ in perform(&screen) } }

  /// Attaches a handler that reads the scene and returns actions, as a component does.
  func asking(_ orders: @escaping @Sendable (Scene) -> [Order]) -> ScreenKey {
    doing { screen, press in
      // Release the scene before the run changes, or the second reference would force a copy of the run.
      let asked = orders(screen.scene(repeats: press.count))
      screen.carryOut(asked)
    }
  }

  /// Attaches a handler that moves through time, which pauses playback. The handler receives the repeat count.
  func travelling(_ go: @escaping @Sendable (inout ClusterScreen, Int?) -> Void) -> ScreenKey {
    doing { screen, press in
      screen.playback.play.isPlaying = false
      go(&screen, press.count)
      screen.showNewest()
    }
  }

  /// Marks a binding that a pane handles before it reaches the screen.
  var handledByPane: ScreenKey { doing { _, _ in } }
}
