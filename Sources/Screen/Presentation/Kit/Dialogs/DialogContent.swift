import Raft
import TerminalUI

/// What a dialog shows, whoever draws it.
struct DialogContent {
  enum Scrolling {
    /// The user scrolls, and arrows on the frame say that there is more.
    case text
    /// The same, but the selected lines and the one above them stay in view.
    case table
    /// The selected row is highlighted, and stays in view.
    case list
    /// The header and the footer say how much more there is.
    case unmarked
  }

  var title: String = ""
  var header: [DialogLine] = []
  /// The part that scrolls. For a prompt, it appears above the footer, which is the prompt's line.
  var body: [DialogLine] = []
  var footer: [DialogLine] = []
  var scrolling: Scrolling = .text
  /// The rows inside the frame and those of the body, if they must not change with the lines.
  var height: Int?
  var bodyHeight: Int?
  /// The hints on the frame, if there is no room for all, or else a note in their place.
  var frameHints: [KeyHintSpec]?
  var frameNote: String?
  /// The labels of the actions that deserve a button, as far as the key hints have them.
  var buttons: [(action: Action, label: String)] = []
  /// If set, these nodes are marked in the pictures, and a click on any node goes to the dialog.
  var chosenNodes: [NodeID]?
}

/// The kind of place that a dialog needs. A width includes the frame, and is cut to the screen's.
enum DialogShape: Equatable {
  /// Text in the middle of the screen.
  case text(width: Int)
  /// A view, which stays open below the board while the run goes on. It needs this many rows.
  case view(ViewSlot, height: Int)
  /// A table that needs this many rows. It brings its own logs if there is no room below the board.
  case table(height: Int)
  /// Lines that are aligned in columns of characters.
  case grid(width: Int)
  /// Rows of options.
  case form(width: Int)
  /// Text without side borders, which the mouse would select with it.
  case copyable
  case list
  /// A list beside its subject.
  case menu(subject: HitArea.Target?)
  /// A long list with headings and summaries.
  case contents(width: Int)
  /// The notice line, and any lines of this width above it.
  case prompt(width: Int)
  /// A prompt for a person's name.
  case name

  var backdrop: Backdrop {
    switch self {
    case .view, .table: .logs
    case .menu, .prompt, .name: .visible
    case .text, .grid, .form, .copyable, .list, .contents: .dimmed
    }
  }
}

/// The places for views, from left to right. A view replaces the one in its slot.
enum ViewSlot: CaseIterable, Hashable, Sendable {
  case actions, life, explanation, inspector
}

/// The part of the main screen that stays readable under a dialog.
enum Backdrop: Hashable, Sendable {
  case dimmed
  /// The logs stay visible, because the dialog refers to them. The dialog occupies the rows below the logs.
  case logs
  /// The whole screen stays visible, because the dialog covers only the bottom lines.
  case visible
}
