import ClusterView
import Explanations
import Narration
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// The indexes that the board shows. Only the web page paints the logs as a picture of their own.
struct LogsPane: PaneContent {
  static let keyHints: [KeyHintSpec] = [KeyHintSpec(.olderIndexes, .newerIndexes, label: "indexes", place: .help).listedInKeyTable]

  /// The keys while the logs have the board's whole width.
  static let focusedKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.follow, label: "follow the last entry", help: "Follow the last entry that is shown of the selected node's log."),
    KeyHintSpec(.olderIndexes, .newerIndexes, label: "indexes").listedInKeyTable,
  ]

  private static let columnCountMin: LogIndex = 3

  /// The last index that is shown, or nil to follow the end of the logs.
  private(set) var lastShown: LogIndex?

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard press.action == .olderIndexes || press.action == .newerIndexes else { return nil }
    let last: LogIndex = context.source.lastIndex
    let shown = lastShown ?? context.lastDrawnIndex ?? last
    let target = max(Int(min(shown, last)) + (press.count ?? 1) * (press.action == .olderIndexes ? -1 : 1), 1)
    let before = lastShown
    // Left to itself, the board would go back to the oldest open index.
    let openCount = last - min(context.source.run?.cluster.commits.lastIndex ?? last, last)
    let staysAtEnd = shown < last && openCount >= Self.columnCountMin
    lastShown = target < Int(last) || staysAtEnd ? min(LogIndex(target), last) : nil
    guard lastShown == before else { return [] }
    return [.inform("The logs have no \(press.action == .olderIndexes ? "lower" : "higher") index.")]
  }

  func followLastEntry(_ context: RenderContext) -> [ScreenAction] {
    let node = context.ui.selectedNode
    let last = min(lastShown ?? .max, context.source.lastIndex)
    let holder = context.source.run?.cluster.node(node)
    let index = holder?.slotEntries.last { $0.index <= last }?.index ?? min(holder?.lastLogIndex ?? 0, last)
    guard index > 0, let id = context.source.run?.requestID(at: index, of: node) else {
      return [.problem("The last entry that is shown of \(nodeName(node)) belongs to no request.")]
    }
    return [.followRequest(id)]
  }

  /// Scrolls so that `index` is visible. If `index` is nil, scrolls to the end of the logs.
  mutating func show(_ index: LogIndex?) { lastShown = index.map { $0 + 1 } }

  /// The range of log indexes that fits in `width` columns at the minimum cell width.
  ///
  /// - Parameter committed: The last committed index. The range includes it, unless the user has scrolled away.
  func window(width: Int, lastIndex: LogIndex, committed: LogIndex?) -> ClosedRange<LogIndex> {
    let count = LogIndex(max((width - 20) / 4, 4))
    let wanted = lastShown ?? committed.map { $0 + count - 1 } ?? lastIndex
    let last = max(min(max(wanted, count), lastIndex), 1)
    return (last > count ? last - count + 1 : 1)...last
  }

  /// The range of log indexes that a lesson's stage may show: the latest ones, unless the page points at an earlier one.
  static func stageWindow(lastIndex: LogIndex, highlights: Set<Highlight>) -> ClosedRange<LogIndex> {
    let count: LogIndex = 24
    var last = max(lastIndex, 1)
    for case .cell(_, let index) in highlights where index < last { last = min(last, index + count - 1) }
    return (last > count ? last - count + 1 : 1)...last
  }

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    var scene = TableScene(nodes: context.cluster.nodes, stage: context.ui.stage ?? .presenting, highlights: context.ui.highlights)
    scene.stepStart = context.ui.changesStart
    canvas.place(scene.picture(ofLogsIn: context.cluster), in: rect)
  }

  /// Describes in one sentence what a node has at a log index.
  static func describe(_ id: NodeID, _ index: LogIndex, in view: ClusterView) -> String {
    guard let node = view.nodes.first(where: { $0.id == id }), let position = view.columns.firstIndex(where: { $0.index == index }) else {
      return ""
    }
    let cell: LogCell = node.cells[position]
    let entry: String = "\(node.name) has ‘\(cell.value)’ at index \(index)" + (cell.term.map { ", term \($0)" } ?? "")
    return switch cell.state {
    case .empty where !cell.isKnown: "The trace does not report what \(node.name) has at index \(index)."
    case .empty: "\(node.name) has no entry at index \(index)."
    case .compacted: "\(node.name) has compacted index \(index) into its snapshot."
    case .selfApproved: entry + ", self-approved."
    case .leaderApproved: entry + ", not known to be committed."
    case .committed: entry + ", committed."
    case .conflict: entry + ". It conflicts with the \(view.columns[position].track == nil ? "latest leader's" : "committed") entry."
    }
  }
}
