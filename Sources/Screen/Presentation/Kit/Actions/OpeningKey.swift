import Runs
import TerminalUI

/// A key binding on the main screen that opens an overlay or a mode.
struct OpeningKey: Sendable {
  let binding: KeyBinding
  /// Returns the actions that open the component, or a notice that explains why it can't be opened.
  let screenActions: @Sendable (RenderContext) -> [ScreenAction]

  init(
    _ keys: [KeyEvent], _ action: Action, _ group: KeyBinding.Group, _ hint: String, _ help: HelpText,
    screenActions: @escaping @Sendable (RenderContext) -> [ScreenAction]
  ) {
    binding = KeyBinding(keys, action, group, hint, help)
    self.screenActions = screenActions
  }

  /// Creates the key of a component that needs a simulation.
  init(
    _ keys: [KeyEvent], _ action: Action, _ group: KeyBinding.Group, _ hint: String, _ help: HelpText,
    inSimulation screenActions: @escaping @Sendable (RenderContext, Run) -> [ScreenAction]
  ) {
    binding = KeyBinding(keys, action, group, hint, help).onlyInSimulations
    self.screenActions = { context in context.source.run.map { screenActions(context, $0) } ?? [] }
  }
}
