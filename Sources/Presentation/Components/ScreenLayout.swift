import TerminalUI

/// Where each part of the screen goes, by the size of the terminal.
struct ScreenLayout: Hashable, Sendable {
  /// How much there is room for.
  enum Kind: Hashable, Sendable {
    /// Smaller than 80×24: the matrix and a word on the size wanted.
    case tiny
    /// From 80×24: the matrix above one tabbed pane.
    case compact
    /// From 110×32: votes beside messages, above the events.
    case medium
    /// From 180×50: an inspector beside them.
    case wide
    /// Presenter mode, from 80×24.
    case stage
  }

  var kind = Kind.tiny
  private var panes = Pane.allCases.map { _ in Rect(x: 0, y: 0, width: 0, height: 0) }
  var status = Rect(x: 0, y: 0, width: 0, height: 0)
  var membership = Rect(x: 0, y: 0, width: 0, height: 0)
  var legend = Rect(x: 0, y: 0, width: 0, height: 0)
  var tabs = Rect(x: 0, y: 0, width: 0, height: 0)
  var sequence = Rect(x: 0, y: 0, width: 0, height: 0)
  var inspector = Rect(x: 0, y: 0, width: 0, height: 0)
  var explanation = Rect(x: 0, y: 0, width: 0, height: 0)
  var timeline = Rect(x: 0, y: 0, width: 0, height: 0)
  var notice = Rect(x: 0, y: 0, width: 0, height: 0)
  var hints = Rect(x: 0, y: 0, width: 0, height: 0)
  var banner = Rect(x: 0, y: 0, width: 0, height: 0)
  /// The rows from one node of the matrix to the next.
  var rowStep = 1
  /// The columns between two cells of the matrix, and how many there may be where the logs are short.
  var cellGaps = 1...1

  /// Where a pane goes; empty where it does not show.
  subscript(pane: Pane) -> Rect {
    get { panes[pane.rawValue] }
    set { panes[pane.rawValue] = newValue }
  }
}
