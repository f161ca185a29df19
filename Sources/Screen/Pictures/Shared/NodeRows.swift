import ClusterView
import Raft
import TerminalUI

/// Divides a board's height between its header, a row for each node, and its footer.
struct NodeRows {
  /// The positions in `ClusterView.nodes` of the nodes that fit.
  let positions: Range<Int>
  let ids: [NodeID]
  /// The screen row of each of those nodes.
  private(set) var lines: [Int] = []
  /// The distance from one node to the next.
  let step: Int
  /// The screen rows that divide the sides of a partition. Empty if walls cannot divide them.
  private(set) var walls: [Int] = []
  /// Whether the sides of a partition need letters, because walls alone do not tell them apart.
  let needsLetters: Bool
  /// Whether one side of a partition lies in the middle of the other.
  private let isEnclosure: Bool
  let header: Rect
  let footer: Rect

  /// A wave's title, and the two lines of a fan's label.
  static let fullHeaderHeight: Int = 3
  private static let fewNodesCount: Int = 5
  private static let stepMax: Int = 4
  /// What the header and the footer keep before the nodes are spread beyond every second row.
  private static let roomyReserve: Int = 6

  /// - Parameters:
  ///   - footerMin: The rows that the footer keeps before the nodes are spread at all.
  ///   - selected: The node that stays in view if not all fit.
  init(
    _ view: ClusterView, in room: Rect, headerMax: Int = fullHeaderHeight, footerMin: Int, selected: NodeID?
  ) {
    let count = min(view.nodes.count, max(room.height - 1, 0))
    let selectedPosition = view.nodes.firstIndex { $0.id == selected } ?? 0
    let first = min(max(selectedPosition + 1 - count, 0), view.nodes.count - count)
    positions = first..<first + count
    ids = view.nodes[positions].map { $0.id }

    let gapCount = max(count - 1, 0)
    // A few nodes are worth spreading even at the cost of the titles.
    let reserve = (count > Self.fewNodesCount ? headerMax + 1 : min(headerMax, 2)) + footerMin
    var spare = room.height - count
    step = Self.step(spare: spare, gapCount: gapCount, reserve: reserve)
    spare -= (step - 1) * gapCount

    var borders = Self.borders(between: ids, in: view.network)
    let wallHeight = step == 1 ? 1 : 0
    if spare - reserve < wallHeight * borders.count { borders = [] }
    spare -= wallHeight * borders.count
    isEnclosure = view.network.sides.count == 2 && borders.count == 2
    needsLetters = !view.network.sides.isEmpty && !isEnclosure && borders.count != view.network.sides.count - 1

    header = room.rows(0, count: min(max(spare - footerMin, 1), headerMax))
    var line = header.maxY
    for row in ids.indices {
      if borders.contains(row) {
        line += wallHeight
        walls.append(line - max(step / 2, 1))
      }
      lines.append(line)
      line += step
    }
    footer = room.rows((lines.last ?? room.y) + 1 - room.y)
  }

  /// The screen rows of a box around one side, from wall to wall.
  var enclosedLines: ClosedRange<Int>? { isEnclosure ? walls[0]...walls[1] : nil }

  func line(of node: NodeID) -> Int? { ids.firstIndex(of: node).map { lines[$0] } }

  private static func step(spare: Int, gapCount: Int, reserve: Int) -> Int {
    guard spare - reserve >= gapCount else { return 1 }
    let roomyStep = 1 + (spare - roomyReserve) / max(gapCount, 1)
    return min(max(roomyStep, 2), stepMax)
  }

  /// The rows at which a new side begins. Empty if the sides are too mixed for walls.
  private static func borders(between ids: [NodeID], in network: NetworkView) -> [Int] {
    let borders = ids.indices.dropFirst().filter { network.isPartitioned(between: ids[$0 - 1], and: ids[$0]) }
    return borders.count <= network.sides.count ? borders : []
  }
}
