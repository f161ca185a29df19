import ClusterView
import Explanations
import Pictures
import Raft
import Simulation
import TerminalUI

/// Draws rows with one cell for each node, which show what the nodes hold or report at an open index.
struct HoldingCells {
  private static let labelLengthMax: Int = 12
  private static let labelLengthMin: Int = 4
  /// The brackets of a cell, and the gap after it.
  private static let marginColumns: Int = 3

  private let open: OpenIndex
  private let nodes: [NodeID]
  private let labels: [String]
  private let roles: [StyleRole]
  private let hasBrackets: Bool
  /// The width of a cell, without the gap after it.
  let cellWidth: Int

  /// - Parameter width: The room for all cells. Labels are shortened and brackets dropped to fit it.
  init(_ open: OpenIndex, nodes: [NodeID], width: Int, view: ClusterView) {
    self.open = open
    self.nodes = nodes
    let room = width / max(nodes.count, 1) - Self.marginColumns
    let texts = open.values.map { $0.label }
    let short = ValueLabels(texts, length: min(max(room, Self.labelLengthMin), Self.labelLengthMax))
    labels = texts.map { short[$0] }
    let labelWidth = labels.map { $0.columns }.max() ?? 1
    hasBrackets = labelWidth <= max(room, 1)
    let padding = labelWidth + 2 <= room ? 2 : 0
    cellWidth = hasBrackets ? labelWidth + 2 + padding : max(labelWidth, Self.marginColumns)
    roles = open.values.indices.map { Self.role(of: $0, at: open, in: view) }
  }

  /// A value has the colour that it has in the logs.
  private static func role(of value: Int, at open: OpenIndex, in view: ClusterView) -> StyleRole {
    let holders = open.values[value].holders.filter { open.holdings[$0]?.isSelfApproved == true }
    if holders.isEmpty { return .leaderApproved }
    let column = view.columns.firstIndex { $0.index == open.index }
    let cells = view.nodes.filter { holders.contains($0.id) }.compactMap { node in column.map { node.cells[$0] } }
    return MessageView.Purpose.fastTrack.role(colourNumber: cells.first { $0.state == .selfApproved }?.colourNumber ?? value)
  }

  var width: Int { nodes.count * (cellWidth + 1) }
  var labelWidth: Int { labels.map { $0.columns }.max() ?? 1 }

  var names: [StyledText] { row { StyledText(nodeName($0).padded(toColumns: cellWidth, .center), .dim) } }

  func label(of value: Int) -> StyledText { StyledText(labels[value], roles[value], .bold) }

  /// What these nodes hold. The other cells are blank.
  func holdings(of shown: [NodeID]) -> [StyledText] { row { shown.contains($0) ? cell(open.holdings[$0]?.value, at: $0) : StyledText() } }

  /// What the voters report or, where votes carry nothing, what they hold.
  func reports(of voters: [NodeID], in choice: ElectionOutcome.Choice) -> [StyledText] {
    guard choice.usesReports else { return holdings(of: voters) }
    return row { voters.contains($0) ? cell(choice.reports[$0], at: $0) : StyledText() }
  }

  private func row(_ cell: (NodeID) -> StyledText) -> [StyledText] {
    nodes.map { cell($0).padded(toColumns: cellWidth + 1) }
  }

  private func cell(_ value: Int?, at node: NodeID) -> StyledText {
    guard let value else { return StyledText("·".padded(toColumns: cellWidth, .center), .text) }
    let isSelfApproved = open.holdings[node]?.isSelfApproved ?? true
    let style = isSelfApproved ? Style(roles[value], .bold, on: .slot) : Style(.leaderApproved, .reverse)
    guard hasBrackets else { return StyledText(labels[value].padded(toColumns: cellWidth, .center), style) }
    let core = labels[value].padded(toColumns: cellWidth - 2, .center)
    return StyledText(isSelfApproved ? "(\(core))" : "[\(core)]", style)
  }
}
