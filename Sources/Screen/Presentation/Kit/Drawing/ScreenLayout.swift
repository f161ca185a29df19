import Pictures
import TerminalUI

/// Where each part of the screen goes. A part that is not shown has an empty rectangle.
struct ScreenLayout: Hashable, Sendable {
  enum Kind: Hashable, Sendable {
    /// Shows only the board, for terminals smaller than ``ScreenLayout/sizeMin``.
    case tiny
    /// Shows the board above one other pane at most.
    case compact
    /// Shows all the panes.
    case wide
    /// A lesson or presenter mode: a few large pictures.
    case stage
    /// Shows the only pane of a source that has just one, at any size.
    case single

    init(_ size: Size, prefersLargePictures: Bool) {
      if !size.holds(ScreenLayout.sizeMin) {
        self = .tiny
      } else if prefersLargePictures {
        self = .stage
      } else if size.holds(Size(width: 160, height: 44)) {
        self = .wide
      } else {
        self = .compact
      }
    }
  }

  /// What is left of 80×24 beside tmux's status lines or a pane's border.
  static let sizeMin = Size(width: 79, height: 22)
  /// A smaller screen has no footer, and its last line is the notice line.
  static let sizeForFooter = Size(width: 40, height: 12)

  var kind: Kind = .tiny
  private var panes: [Rect] = Pane.allCases.map { _ in .empty }
  /// What the pane `.cluster` shows in cells.
  var board = BoardContents()
  /// Whether the selected message takes the place of the headline, because there is no list of messages.
  var hasMessageCard: Bool = false
  /// The line that names the panes that are a Tab away.
  var tabs: Rect = .empty
  var status: Rect = .empty
  var banner: Rect = .empty
  /// The place that the open views share.
  var views: Rect = .empty
  var headline: Rect = .empty
  var timeline: Rect = .empty
  var notice: Rect = .empty
  var hints: Rect = .empty
  /// The area between the board and the notice line. The welcome panel and the forecast are drawn over this area.
  var lower: Rect = .empty

  /// Whether only the notice line is left for the headline.
  var lacksNews: Bool { hasMessageCard || (!views.isEmpty && headline.isEmpty && banner.isEmpty) }

  subscript(pane: Pane) -> Rect {
    get { panes[pane.rawValue] }
    set { panes[pane.rawValue] = newValue }
  }
}
