import Pictures
import TerminalUI

/// Divides the height of a race between the result bars and as many views of the two clusters as fit.
struct RaceLayout {
  /// The views from top to bottom. Each shows the two clusters side by side.
  private(set) var views: [(view: RaceMode.View, rect: Rect)] = []
  let bars: Rect

  private static let barsHeightMin: Int = 7
  /// The bars take this many spare rows, and then half of the rest, up to as many again.
  private static let barsGrowth: Int = 4
  /// A view that the user did not choose is added only if this many rows stay spare.
  private static let spareAfterView: Int = 2
  /// The logs get blank lines between the nodes only if this many rows stay spare.
  private static let spareAfterSpacing: Int = 10

  /// - Parameter choice: How many times the user has switched to the next view. The chosen view is always shown.
  init(in area: Rect, nodeCount: Int, hasCutLinks: Bool, choice: Int) {
    let possible = RaceMode.View.allCases.filter { area.width / 2 >= Self.widthMin(of: $0, nodeCount: nodeCount) }
    let chosen = possible[choice % possible.count]
    let others = [RaceMode.View.logs, .clusters, .messages].filter { $0 != chosen && possible.contains($0) }
    var heights: [RaceMode.View: Int] = [:]
    var spare = area.height - Self.barsHeightMin
    for view in [chosen] + others {
      let height = Self.heightMin(of: view, nodeCount: nodeCount, hasCutLinks: hasCutLinks)
      guard view == chosen || spare - height >= Self.spareAfterView else { break }
      heights[view] = height
      spare -= height
    }
    let spacing = nodeCount + 2
    if let height = heights[.logs], heights.count > 1, spare - spacing >= Self.spareAfterSpacing {
      heights[.logs] = height + spacing
      spare -= spacing
    }

    var free = area
    bars = free.takeBottom(Self.barsHeight(spare: max(spare, 0)))
    let order = RaceMode.View.allCases.filter { heights[$0] != nil }
    for view in order.dropFirst().reversed() { views.insert((view, free.takeBottom(heights[view] ?? 0)), at: 0) }
    views.insert((order[0], free), at: 0)
  }

  /// The bars keep their share whatever they hold, so that the clusters don't move.
  private static func barsHeight(spare: Int) -> Int {
    let first = min(spare, barsGrowth)
    let second = min((spare - first) / 2, barsGrowth)
    return barsHeightMin + first + second
  }

  private static func widthMin(of view: RaceMode.View, nodeCount: Int) -> Int {
    switch view {
    case .logs: return 0
    case .messages:
      let laneWidth = 3
      let labelWidth = 24
      return nodeCount * laneWidth + labelWidth
    case .clusters:
      let boxesPerRow = max((nodeCount - 1) / 2, 3)
      let boxWidth = 11
      let frameWidth = 2
      return boxesPerRow * boxWidth + frameWidth
    }
  }

  private static func heightMin(of view: RaceMode.View, nodeCount: Int, hasCutLinks: Bool) -> Int {
    let frameAndHeader = 3
    return switch view {
    case .logs: frameAndHeader + nodeCount + (hasCutLinks ? 1 : 0)
    case .clusters: 14
    case .messages: 9
    }
  }
}
