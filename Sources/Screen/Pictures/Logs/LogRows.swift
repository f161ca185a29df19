import ClusterView
import Raft
import TerminalUI

/// Divides the height of the logs pane. Spare lines go to the legend first, then to spacing between the nodes and to a taller header.
struct LogRows {
  struct Row {
    /// The index into `ClusterView.nodes`.
    var position: Int
    var line: Int
  }

  private(set) var headerHeight: Int = 1
  private(set) var nodes: [Row] = []
  /// The lines that divide the sides of a partition.
  private(set) var wallLines: [Int] = []
  /// The distance from one node's line to the next.
  private(set) var step: Int = 1
  /// The number of lines that a block covers above its text, and again below it.
  private(set) var blockMargin: Int = 0
  private(set) var notes: [StyledText]
  private(set) var hasKey: Bool = false
  /// Whether some nodes do not fit. A one-line notice then replaces the notes and the legend.
  private(set) var isScrolled: Bool = false
  private(set) var footerLine: Int = 0
  private let wallCount: Int

  private static let dividedSideCountMax: Int = 3
  private static let widthForTallBlocks: Int = 70
  /// The spare lines that the legend and a full header take.
  private static let tightReserve: Int = 3
  /// The same, with a blank line above and below the nodes.
  private static let looseReserve: Int = 5

  static func heightMin(for view: ClusterView) -> Int { 1 + view.nodes.count + wallCount(view) + notes(view).count }

  init(_ view: ClusterView, size: Size, selectedNode: NodeID?, glyphs: GlyphSet) {
    wallCount = Self.wallCount(view)
    notes = Self.notes(view)
    var spare = size.height - Self.heightMin(for: view)
    wrapNotes(width: size.width, spare: &spare, glyphs)
    hasKey = spare >= 1
    spread(nodeCount: view.nodes.count, width: size.width, spare: &spare)
    if hasKey { spare -= 1 }
    headerHeight = min(1 + max(spare, 0), Self.headerHeightMax(view))

    let firstLine = headerHeight + blockMargin + (spare >= Self.looseReserve ? 1 : 0)
    let capacity = size.height - firstLine - wallCount
    var shown = view.nodesBySide
    isScrolled = shown.count > capacity
    if isScrolled { shown = Self.window(of: shown, count: max(capacity - 1, 1), including: selectedNode) }
    let endLine = place(shown, of: view, from: firstLine)
    footerLine = max(size.height - footerHeight, endLine)
  }

  /// Whether the line under a node's line is blank.
  func hasBlankLine(below line: Int) -> Bool {
    guard step > 1, blockMargin == 0, wallCount == 0 else { return false }
    return line + 1 < footerLine
  }

  private var footerHeight: Int {
    if isScrolled { return 1 }
    return notes.count + (hasKey ? 1 : 0)
  }

  private mutating func wrapNotes(width: Int, spare: inout Int, _ glyphs: GlyphSet) {
    let wrapped = notes.flatMap { $0.columns > width ? glyphs.show($0).wrapped(toColumns: width, hangingIndent: 3) : [$0] }
    let growth = wrapped.count - notes.count
    guard growth <= spare else { return }
    spare -= growth
    notes = wrapped
  }

  /// Chooses the widest spacing that the spare lines allow.
  private mutating func spread(nodeCount: Int, width: Int, spare: inout Int) {
    let gapCount = nodeCount - 1 - wallCount
    func cost(ofStep step: Int) -> Int { (step - 1) * gapCount }
    let allowsTallBlocks = width >= Self.widthForTallBlocks && nodeCount > 1
    let marginsAtWalls = 2 * wallCount
    if allowsTallBlocks && spare >= cost(ofStep: 4) + marginsAtWalls + Self.looseReserve {
      step = 4
      blockMargin = 1
      spare -= marginsAtWalls + 2 * blockMargin
    } else if spare >= cost(ofStep: 3) + Self.looseReserve {
      step = 3
    } else if spare >= cost(ofStep: 2) + Self.tightReserve {
      step = 2
    }
    spare -= cost(ofStep: step)
  }

  /// Gives each node and each wall its line, and returns the line after the last node.
  private mutating func place(_ shown: [NodeView], of view: ClusterView, from firstLine: Int) -> Int {
    var line = firstLine
    for node in shown {
      guard let position = view.nodes.firstIndex(where: { $0.id == node.id }) else { continue }
      let startsSide = wallCount > 0 && view.network.sides.contains { $0.nodes.first == node.id }
      if !nodes.isEmpty && startsSide {
        wallLines.append(line + blockMargin)
        line += 1 + 2 * blockMargin
      } else if !nodes.isEmpty {
        line += step - 1
      }
      nodes.append(Row(position: position, line: line))
      line += 1
    }
    return line
  }

  private static func window(of nodes: [NodeView], count: Int, including selected: NodeID?) -> [NodeView] {
    let position = nodes.firstIndex { $0.id == selected } ?? 0
    return Array(nodes.dropFirst(max(position + 1 - count, 0)).prefix(count))
  }

  /// An imported trace has no "delays" row in its header, and has a "committed" row only if the cluster runs classic Raft.
  private static func headerHeightMax(_ view: ClusterView) -> Int {
    if view.isComplete { return 3 }
    return view.fastTrack == .unsupported ? 2 : 1
  }

  /// Returns the number of divider lines between the sides of a partition. If there are many sides, no dividers are drawn,
  /// because they would push nodes off the screen. The status line still lists the sides.
  private static func wallCount(_ view: ClusterView) -> Int {
    view.network.sides.count > dividedSideCountMax ? 0 : max(view.network.sides.count - 1, 0)
  }

  private static func notes(_ view: ClusterView) -> [StyledText] {
    var notes: [StyledText] = view.membership.map { [StyledText(" " + $0, .milestone)] } ?? []
    var faults: [String] = view.network.cuts.isEmpty ? [] : ["Cut: " + view.network.cuts.map { $0.text(in: view) }.joined(separator: ", ")]
    if view.network.impairedLinkCount > 0 { faults.append("Slow, lossy or filtered links: \(view.network.impairedLinkCount)") }
    if !faults.isEmpty { notes.append(StyledText(" " + faults.joined(separator: "   "), .linkCut)) }
    return notes
  }
}
