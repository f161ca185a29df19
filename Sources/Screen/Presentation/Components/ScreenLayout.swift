import Pictures
import TerminalUI

/// Where each part of the screen goes. A part that is not shown has an empty rectangle.
struct ScreenLayout: Hashable, Sendable {
  enum Kind: Hashable, Sendable {
    /// Shows only the logs, for terminals smaller than 80×24.
    case tiny
    /// Shows the logs above one other pane.
    case compact
    /// Shows the cluster and logs panes above the messages and votes panes.
    case medium
    /// Shows the event list in addition to the panes of the medium layout.
    case wide
    /// A lesson or presenter mode: a few large pictures.
    case stage
    /// Shows the only pane of a source that has just one, at any size.
    case single

    init(_ size: Size, isPresenting: Bool) {
      if !size.holds(Size(width: 80, height: 24)) {
        self = .tiny
      } else if isPresenting {
        self = .stage
      } else if size.holds(Size(width: 160, height: 44)) {
        self = .wide
      } else {
        self = size.holds(Size(width: 108, height: 30)) ? .medium : .compact
      }
    }
  }

  var kind: Kind = .tiny
  private var panes: [Rect] = Pane.allCases.map { _ in .empty }
  /// Whether a compact screen shows the cluster, the logs, the tally and the results, all drawn sparsely.
  var isOverview: Bool = false
  /// The panes that take turns in the lower part of a compact screen.
  var lowerPanes: [Pane] = []
  var status: Rect = .empty
  var banner: Rect = .empty
  /// The one-line summary of the votes.
  var votesLine: Rect = .empty
  var inspector: Rect = .empty
  var headline: Rect = .empty
  var timeline: Rect = .empty
  var notice: Rect = .empty
  var hints: Rect = .empty
  /// The area between the logs pane and the notice line. The welcome panel and explanation dialogs are drawn over this area.
  var lower: Rect = .empty

  subscript(pane: Pane) -> Rect {
    get { panes[pane.rawValue] }
    set { panes[pane.rawValue] = newValue }
  }
}
