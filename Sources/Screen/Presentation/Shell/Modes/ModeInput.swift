import Lessons
import Runs
import TerminalUI

/// What the user does to the mode that fills the screen.
enum ModeInput {
  case press(KeyPress)
  case click(HitArea)
  case wheel(Action, over: Pane?, focused: Pane)
}

/// What every open mode can take before the screen does.
enum ModeEvent {
  /// A key, even if a dialog is open.
  case key(KeyEvent)
  /// An action of the main screen, before its row in the table of keys.
  case main(Action)
  /// Esc, once no view is left to close.
  case escape
  case action(ScreenAction)
}

/// The start of a step that has just ended. A step is all that one key, click or tick of the clock does.
struct ModeStep {
  let start: Bookmark
  /// Whether a slide was showing, with nothing in front of it.
  let wasOnSlide: Bool
  let exercise: Exercise?
  /// Nil outside an exercise, because keeping the run makes the step copy it.
  let runBefore: Run?
  var isSameRun: Bool = true
}

/// What a mode may know of the screen around it.
struct ModeContext {
  let focus: Focus
  let rules: ModeRules
  let hasDialog: Bool
  let hasView: Bool
  /// False while a mode covers the user's run.
  let showsRun: Bool
  /// Whether a key such as `m` waits for its letter.
  let awaitsLetter: Bool
  /// The number that is being typed.
  let number: Int?

  var isCovered: Bool { hasDialog || !showsRun }
  var hasDialogOrView: Bool { isCovered || hasView }
  var isOnSlide: Bool { rules.isOnScript && !hasDialogOrView }
}
