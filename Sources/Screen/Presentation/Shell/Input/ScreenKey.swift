import ClusterView
import Raft
import Runs
import Simulation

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
      if let node = press.nodes.first { screen.session.selection.node = node }
      // Don't store the context in a variable: its reference to the run would force a copy when an action mutates the run.
      let asked = screenActions(screen.context(isNodeNamed: !press.nodes.isEmpty))
      screen.perform(asked)
    }
  }

  /// Attaches a handler that acts on the simulated cluster.
  func intervening(_ screenActions: @escaping @Sendable (Interventions) -> [ScreenAction]) -> ScreenKey {
    var key = onlyInSimulations.performing { screen, press in
      let asked = screen.session.interventions(for: press).map(screenActions) ?? []
      screen.perform(asked)
    }
    key.intervene = screenActions
    return key
  }

  /// Attaches a handler that needs only the session.
  func inSession(_ act: @escaping @Sendable (inout Session) -> [ScreenAction]) -> ScreenKey { once { $0.perform(act(&$0.session)) } }

  /// Attaches a handler that moves along the timeline. It receives the repeat count.
  func navigating(_ go: @escaping @Sendable (inout Session, Int?) -> [ScreenAction]) -> ScreenKey {
    pausing { screen, count in screen.perform(screen.session.explainingStandstill { go(&$0, count) }) }
  }

  /// The same for a step forward, which is animated.
  func stepping(isWave: Bool, _ go: @escaping @Sendable (inout Session, Int) -> [ScreenAction]) -> ScreenKey {
    pausing { screen, count in screen.step(isWave: isWave) { session in session.explainingStandstill { go(&$0, count ?? 1) } } }
  }

  /// Attaches a handler that moves along a simulation's timeline.
  func navigatingSimulation(_ go: @escaping @Sendable (inout SimulationState) -> [ScreenAction]) -> ScreenKey {
    onlyInSimulations.navigating { session, _ in session.inSimulation(go) }
  }

  /// Makes the key wait for a letter. The question receives the number of the current event.
  func asking(for letter: InputState.PendingLetter, _ question: @escaping @Sendable (Int) -> String) -> ScreenKey {
    pausing { screen, _ in
      screen.input.pendingLetter = letter
      screen.dispatch(.inform(question(screen.cursor)))
    }
  }

  private func pausing(_ act: @escaping @Sendable (inout ClusterScreen, Int?) -> Void) -> ScreenKey {
    performing { screen, press in
      screen.dispatch(.pause)
      act(&screen, press.count)
      screen.dispatch(.showNewest)
    }
  }

  /// Makes the key move the selection through the nodes, in the order of the logs' rows.
  func selectingNode(by direction: Int) -> ScreenKey {
    performing { screen, press in
      let hasCutLinks = screen.session.run?.cluster.network.cutLinks.isEmpty == false
      let nodes = hasCutLinks ? screen.context().cluster.nodesBySide.map { $0.id } : screen.session.source.nodeIDs
      let before = screen.session.selection
      screen.session.selection.move(by: direction * (press.count ?? 1), among: nodes)
      guard before.isChosen, before.node == screen.session.selection.node else { return }
      screen.dispatch(.inform("There is no node \(direction > 0 ? "below" : "above") \(screen.context().cluster.name(of: before.node))."))
    }
  }

  /// Gives the key to the source's main pane, whichever pane has the focus.
  var handledByMainPane: ScreenKey {
    performing { screen, press in
      let actions = screen.panes.contents.handle(press, in: screen.session.source.traits.panes[0], screen.context())
      screen.perform(actions ?? [])
    }
  }

  /// This binding paired with a no-op handler, for keys that a pane handles before they reach the screen.
  var handledByPane: ScreenKey { performing { _, _ in } }
}
