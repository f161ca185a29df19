/// Pairs a key binding of the main screen with its handler, which ensures that every binding has a handler.
struct ScreenKey: Sendable {
  let binding: KeyBinding
  let perform: @Sendable (inout ClusterScreen, KeyPress) -> Void
  /// The handler of a key that acts on the cluster. The help calls it to see what the key would do.
  var intervene: (@Sendable (Interventions) -> [ScreenAction])?

  static func opening(_ openingKey: OpeningKey) -> ScreenKey { openingKey.binding.requesting(openingKey.screenActions) }
}

extension KeyBinding {
  /// Attaches a handler that mutates the screen directly.
  func performing(_ perform: @escaping @Sendable (inout ClusterScreen, KeyPress) -> Void) -> ScreenKey {
    ScreenKey(binding: self, perform: perform)
  }

  /// Attaches a handler that ignores the repeat count.
  func once(_ perform: @escaping @Sendable (inout ClusterScreen) -> Void) -> ScreenKey { performing { screen, _ in perform(&screen) } }

  /// Attaches a handler that reads the render context and returns the actions for the screen to perform. A node that the user has named
  /// becomes the selected one.
  func requesting(_ screenActions: @escaping @Sendable (RenderContext) -> [ScreenAction]) -> ScreenKey {
    performing { screen, press in
      if let node = press.nodes.first { screen.focus.node = node }
      // Don't store the context in a variable: its reference to the run would force a copy when an action mutates the run.
      let asked = screenActions(screen.context())
      screen.perform(asked)
    }
  }

  /// Attaches a handler that acts on the simulated cluster.
  func intervening(_ screenActions: @escaping @Sendable (Interventions) -> [ScreenAction]) -> ScreenKey {
    var key = onlyInSimulations.performing { screen, press in
      let asked = screen.interventions(for: press).map(screenActions) ?? []
      screen.perform(asked)
    }
    key.intervene = screenActions
    return key
  }

  /// Attaches a handler that moves along the timeline. Playback is paused before the handler runs. The handler receives the repeat count.
  func navigating(_ go: @escaping @Sendable (inout ClusterScreen, Int?) -> Void) -> ScreenKey {
    performing { screen, press in
      screen.playback.pause()
      go(&screen, press.count)
      screen.showNewest()
    }
  }

  /// Attaches a handler that moves along a simulation's timeline.
  func navigatingSimulation(_ go: @escaping @Sendable (inout Simulation) -> [ScreenAction]) -> ScreenKey {
    onlyInSimulations.navigating { screen, _ in screen.inSimulation(go) }
  }

  /// This binding paired with a no-op handler, for keys that a pane handles before they reach the screen.
  var handledByPane: ScreenKey { performing { _, _ in } }
}
