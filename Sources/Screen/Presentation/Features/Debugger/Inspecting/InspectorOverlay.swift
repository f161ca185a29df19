import ClusterView
import ClusterViewBuilder
import Explanations
import Pictures
import Raft
import Runs
import TerminalUI
import TextFormats

/// Shows every node's state and what the last step changed in it, and the fields of the selected message.
struct InspectorOverlay: ListDialog {
  /// The nodes' fields after one event.
  private struct Reading: Sendable {
    let place: Bookmark
    let table: NodeTable
  }

  static let place = "the inspector"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.nextPane, label: "next node", place: .frame), KeyHintSpec.rows("select a field", place: .frame),
      KeyHintSpec(.searchNext, label: "next change", help: "Run until the selected node's field changes.", place: .bar),
      KeyHintSpec(.searchPrevious, label: "previous", help: "Go back to the selected field's previous change.", place: .bar),
      KeyHintSpec(.previousPane, label: "previous node", place: .help), KeyHintSpec(.start, label: "go to the top", place: .help),
    ] + KeyHintSpec.view(openedBy: .inspect) + [KeyHintSpec(.choose, label: "close", place: .help)]
  static let openingKey = OpeningKey(
    [.character("i"), .enter], .inspect, .view, "inspect", .about { "Inspect \($0) beside the other nodes, and watch their state change" }
  ) { context in
    let message = context.ui.marksMessage && !context.isNodeNamed ? context.ui.selectedMessage : nil
    guard let receiver = message.flatMap({ context.source.run?.details(ofMessage: $0)?.to }) else {
      return [.open(InspectorOverlay(node: context.ui.selectedNode))]
    }
    var inspector = InspectorOverlay(node: receiver)
    inspector.ignoredSelection = context.ui.selectedNode
    return [.open(inspector)]
  }

  /// Fits the longest name of a message's field.
  private static let detailNameWidth: Int = 18

  let shape: DialogShape = .view(.inspector, height: 11)
  var cursor = ListCursor()
  /// A message in flight to show, in place of the selected one.
  private let message: Int?
  /// The node whose column is selected.
  private var node: NodeID?
  /// A message's receiver is selected until the screen's selection moves away from this node.
  private var ignoredSelection: NodeID?
  /// The name of the selected field, which keeps the selection while other rows come and go.
  private var watched: String?
  private var now: Reading?
  private var earlier: Reading?
  /// The rows that can be selected are those of these three, in this order.
  private var sectionsAbove: [InspectorSection] = []
  private var fields: [NodeTable.Row] = []
  private var sectionsBelow: [InspectorSection] = []

  init(node: NodeID? = nil, message: Int? = nil) {
    self.node = node
    self.message = message
    watched = message == nil ? NodeField.role.rawValue : nil
  }

  private var nodes: [NodeID] { now?.table.nodes ?? [] }
  private var firstFieldRow: Int { Self.rowCount(of: sectionsAbove) }
  private var isMessageGone: Bool { message != nil && sectionsAbove.isEmpty }

  private static func rowCount(of sections: [InspectorSection]) -> Int { sections.reduce(0) { $0 + $1.rows.count } }

  var keyHints: [KeyHintSpec] {
    var hints = Self.allKeyHints
    if let watched, let position = hints.firstIndex(where: { $0.actions == [.searchNext] }) {
      hints[position].label = "next change of ‘\(watched)’"
    }
    let nodeActions: [Action] = [.nextPane, .previousPane, .searchNext, .searchPrevious]
    let hasNode = message == nil && now?.table.nodes.isEmpty != true
    return hasNode ? hints : hints.filter { !$0.actions.contains(where: nodeActions.contains) }
  }

  mutating func inherit(from replaced: InspectorOverlay) { watched = replaced.watched }

  mutating func follow(_ context: RenderContext) {
    let source = context.source
    let selected = message ?? (context.ui.marksMessage ? context.ui.selectedMessage : nil)
    sectionsBelow = source.details(message: selected, in: context.cluster)
    let hasMessage = source.traits.isSimulated && sectionsBelow.count > 1
    sectionsAbove = hasMessage ? [sectionsBelow.removeFirst()] : []
    if hasMessage && now == nil { watched = nil }
    followSelection(context)
    read(context)
    let row = fields.firstIndex { $0.name == watched }.map { firstFieldRow + $0 }
    _ = select(row ?? min(cursor.selected, max(rowCount(context) - 1, 0)), context)
  }

  private mutating func followSelection(_ context: RenderContext) {
    if ignoredSelection != context.ui.selectedNode { ignoredSelection = nil }
    // A trace's selection moves to the node of each event, and the inspector's must not.
    let followsSelection = context.source.traits.isSimulated && message == nil && ignoredSelection == nil
    if followsSelection || node == nil { node = context.ui.selectedNode }
  }

  private mutating func read(_ context: RenderContext) {
    let source = context.source
    let place = source.bookmark
    let last = now?.place == place ? earlier?.place : now?.place
    let lastEvent = last.flatMap { $0.branch == place.branch && $0.event < place.event ? $0.event : nil }
    let start = Bookmark(branch: place.branch, event: max(context.stepStart ?? lastEvent ?? place.event - 1, 0))
    let known = [now, earlier].compactMap { $0 }
    func reading(at place: Bookmark) -> Reading {
      known.first { $0.place == place } ?? Reading(place: place, table: source.nodeTable(after: place.event))
    }
    let before = reading(at: start)
    let after = reading(at: place)
    earlier = before
    now = after
    let rows = after.table.nodes.isEmpty ? [] : after.table.rows(since: before.table)
    fields = rows.filter { [watched] in !$0.isEmpty || $0.name == watched }
  }

  func rowCount(_ context: RenderContext) -> Int { firstFieldRow + fields.count + Self.rowCount(of: sectionsBelow) }
  func isChosenByClick(_ row: Int) -> Bool { false }
  func choose(_ context: RenderContext) -> [ScreenAction] { [.close] }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.selected = row
    watched = fields.indices.contains(row - firstFieldRow) ? fields[row - firstFieldRow].name : nil
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .node(let clicked) = target { return turn(to: clicked) }
    return clickRow(target, context)
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [
      .nextPane: turn(by: 1), .previousPane: turn(by: -1),
      .searchNext: [search(isForward: true, context)], .searchPrevious: [search(isForward: false, context)],
    ]
  }

  private func turn(by steps: Int) -> [ScreenAction] {
    guard let position = nodes.firstIndex(where: { $0 == node }) else { return [] }
    return turn(to: nodes[(position + steps + nodes.count) % nodes.count])
  }

  private func turn(to next: NodeID) -> [ScreenAction] {
    var turned = self
    turned.node = next
    turned.ignoredSelection = nil
    return [.select(next), .open(turned)]
  }

  private func search(isForward: Bool, _ context: RenderContext) -> ScreenAction {
    guard let node, let watched else { return .problem("That row is not a part of the node's state. Select one that is.") }
    return .findChange(Watch(node: node, nodeName: context.cluster.name(of: node), field: watched, isForward: isForward))
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    if isMessageGone { return DialogContent(title: "Inspector", body: [.paragraph("The message is no longer in flight.")]) }
    var content = DialogContent(title: "Inspector", scrolling: .table)
    content.body = lines(of: sectionsAbove, from: 0)
    if !nodes.isEmpty { addTable(to: &content, in: room, context) }
    content.body += lines(of: sectionsBelow, from: firstFieldRow + fields.count)
    content.buttons = [(.searchPrevious, "Previous change"), (.searchNext, "Next change"), (.nextPane, "Next node")]
    return content
  }

  private func addTable(to content: inout DialogContent, in room: Size, _ context: RenderContext) {
    let glyphs = context.ui.glyphs
    let view = context.cluster
    let names = nodes.map { view.name(of: $0) }
    let column = nodes.firstIndex { $0 == node } ?? 0
    let drawing = NodeTableDrawing(fields, names: names, selectedNode: column, width: room.width, glyphs: glyphs)
    let share = drawing.shownNodes.count < nodes.count ? ["\(drawing.shownNodes.count) of \(nodes.count) nodes"] : []
    content.title = ([content.title] + share + [changesText]).joined(separator: " \(glyphs.middleDot) ")

    var header = DialogLine(kind: .tableHeader)
    header.append(link: drawing.legend, to: nil)
    for position in drawing.shownNodes { header.append(link: drawing.heading(ofNode: position), to: .node(nodes[position])) }
    // The names stay in view while the rows scroll, unless a message comes first.
    if sectionsAbove.isEmpty { content.header = [header] } else { content.body.append(header) }

    let isOnPage = context.ui.paintsVectors
    for (position, field) in fields.enumerated() {
      let isSelected = field.name == watched
      let cells = isOnPage ? drawing.wholeCells(of: field, isSelected: isSelected) : drawing.cells(of: field, isSelected: isSelected)
      content.body.append(DialogLine(kind: .tableRow, cells: cells).choosing(firstFieldRow + position, selected: cursor.selected))
      guard isSelected, !isOnPage, let overflow = drawing.overflow(of: field) else { continue }
      let texts = overflow.wrapped(toColumns: room.width, hangingIndent: 2)
      content.footer = texts.prefix(room.height / 3).map { .row($0) }
    }
  }

  private var changesText: String {
    let count = fields.flatMap { $0.cells }.count { $0.isChanged }
    return "\(count == 0 ? "no change" : counted(count, "change")) since event \(earlier?.place.event ?? 0)"
  }

  private func lines(of sections: [InspectorSection], from firstRow: Int) -> [DialogLine] {
    var lines: [DialogLine] = []
    var number = firstRow
    for section in sections {
      let subtitle = StyledText(section.subtitle.isEmpty ? "" : "  " + section.subtitle)
      lines.append(.paragraph(StyledText(" " + section.title, .heading, .bold) + subtitle, hangingIndent: 2))
      for row in section.rows {
        lines.append(line(of: row, isSelected: number == cursor.selected).choosing(number, selected: cursor.selected))
        number += 1
      }
    }
    return lines
  }

  private func line(of row: InspectorSection.Row, isSelected: Bool) -> DialogLine {
    let margin = StyledText(isSelected ? "▸ " : "  ", .borderFocused, .bold)
    switch row {
    case .field(let name, let value):
      let label = StyledText(name + " ", isSelected ? .text : .dim).padded(toColumns: Self.detailNameWidth)
      return .paragraph(margin + label + StyledText(value), hangingIndent: margin.columns + Self.detailNameWidth)
    case .remark(let text, let tone): return .paragraph(margin + StyledText(text, tone.role), hangingIndent: margin.columns)
    }
  }
}
