import ClusterView
import ClusterViewBuilder
import Explanations
import Pictures
import Raft
import Runs
import TerminalUI

/// Shows a node's state and what the last step changed in it, and the fields of the selected message.
struct InspectorOverlay: ListDialog {
  /// A node's fields after one event.
  private struct Reading: Sendable {
    let node: NodeID
    let place: Bookmark
    let fields: [InspectorView.Section]
  }

  static let place = "the inspector"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.nextPane, label: "next node", place: .frame), KeyHintSpec.rows("select a field", place: .frame),
      KeyHintSpec(.searchNext, label: "next change", help: "Run until the selected field changes.", place: .bar),
      KeyHintSpec(.searchPrevious, label: "previous", help: "Go back to the selected field's previous change.", place: .bar),
      KeyHintSpec(.previousPane, label: "previous node", place: .help), KeyHintSpec(.start, label: "go to the top", place: .help),
    ] + KeyHintSpec.view(openedBy: .inspect) + [KeyHintSpec(.choose, label: "close", place: .help)]
  static let openingKey = OpeningKey(
    [.character("i"), .enter], .inspect, .view, "inspect", .about { "Inspect \($0), and watch its state change" }
  ) { context in
    let message = context.ui.marksMessage && !context.isNodeNamed ? context.ui.selectedMessage : nil
    guard let receiver = message.flatMap({ context.source.run?.details(ofMessage: $0)?.to }) else {
      return [.open(InspectorOverlay(node: context.ui.selectedNode))]
    }
    var inspector = InspectorOverlay(node: receiver)
    inspector.ignoredSelection = context.ui.selectedNode
    return [.open(inspector)]
  }

  private static let roomySize = Size(width: 72, height: 12)

  let shape: DialogShape = .view(.inspector, height: 11)
  var cursor = ListCursor()
  /// A message in flight to show with its receiver, in place of the selection.
  private let message: Int?
  private var node: NodeID?
  /// A message's receiver is shown until the selection moves away from this node.
  private var ignoredSelection: NodeID?
  /// The name of the selected field, which keeps the selection while other rows come and go.
  private var watched: String?
  private var now: Reading?
  private var earlier: Reading?
  private var isRoomy: Bool = true
  private var drawing = InspectorDrawing()

  init(node: NodeID? = nil, message: Int? = nil) {
    self.node = node
    self.message = message
    watched = message == nil ? NodeField.role.rawValue : nil
  }

  var keyHints: [KeyHintSpec] {
    var hints = Self.allKeyHints
    if let watched, let position = hints.firstIndex(where: { $0.actions == [.searchNext] }) {
      hints[position].label = "next change of ‘\(watched)’"
    }
    let nodeActions: [Action] = [.nextPane, .previousPane, .searchNext, .searchPrevious]
    let hasNode = message == nil && now?.fields.isEmpty != true
    return hasNode ? hints : hints.filter { !$0.actions.contains(where: nodeActions.contains) }
  }

  mutating func inherit(from replaced: InspectorOverlay) { watched = replaced.watched }

  mutating func follow(_ context: RenderContext) {
    let source = context.source
    let selected = message ?? (context.ui.marksMessage ? context.ui.selectedMessage : nil)
    var details = source.details(message: selected, in: context.cluster)
    drawing = InspectorDrawing()
    if source.traits.isSimulated && details.count > 1 {
      drawing.add(details: [details.removeFirst()])
      if now == nil { watched = nil }
    }
    if message != nil && drawing.rows.isEmpty { return }
    read(context)
    drawing.add(fields: now?.fields ?? [], earlier: earlier?.fields ?? [], watched: watched)
    // A plain configuration is not worth scrolling for.
    if isRoomy || !source.traits.isSimulated || context.cluster.membership != nil { drawing.add(details: details) }
    let row = drawing.rows.firstIndex { $0.isField && $0.name == watched }
    _ = select(row ?? min(cursor.selected, max(drawing.rows.count - 1, 0)), context)
  }

  mutating func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext) {
    guard isRoomy != room.holds(Self.roomySize) else { return }
    isRoomy.toggle()
    follow(context)
  }

  private mutating func read(_ context: RenderContext) {
    let source = context.source
    let place = source.bookmark
    if ignoredSelection != context.ui.selectedNode { ignoredSelection = nil }
    // A trace's selection moves to the node of each event, and the inspector must not.
    let followsSelection = source.traits.isSimulated && message == nil && ignoredSelection == nil
    let node = followsSelection ? context.ui.selectedNode : node ?? context.ui.selectedNode
    let last = now?.place == place ? earlier?.place : now?.place
    let lastEvent = last.flatMap { $0.branch == place.branch && $0.event < place.event ? $0.event : nil }
    let start = Bookmark(branch: place.branch, event: max(context.stepStart ?? lastEvent ?? place.event - 1, 0))
    let known = [now, earlier].compactMap { $0 }.filter { $0.node == node }
    func reading(at place: Bookmark) -> Reading {
      known.first { $0.place == place } ?? Reading(node: node, place: place, fields: source.fields(of: node, after: place.event))
    }
    self.node = node
    earlier = reading(at: start)
    now = reading(at: place)
  }

  func rowCount(_ context: RenderContext) -> Int { drawing.rows.count }
  func isChosenByClick(_ row: Int) -> Bool { false }
  func choose(_ context: RenderContext) -> [ScreenAction] { [.close] }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.selected = row
    watched = drawing.rows.dropFirst(row).first.flatMap { $0.isField ? $0.name : nil }
    return []
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [
      .nextPane: turn(by: 1, context), .previousPane: turn(by: -1, context),
      .searchNext: [search(isForward: true, context)], .searchPrevious: [search(isForward: false, context)],
    ]
  }

  private func turn(by steps: Int, _ context: RenderContext) -> [ScreenAction] {
    let nodes = context.source.nodeIDs
    guard let position = nodes.firstIndex(where: { $0 == node }) else { return [] }
    let next = nodes[(position + steps + nodes.count) % nodes.count]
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
    var content = DialogContent(title: title(context), scrolling: .table)
    content.body = context.ui.paintsVectors ? table : lines(width: room.width, context.ui.glyphs)
    if message != nil && drawing.rows.isEmpty { content.body = [.paragraph("The message is no longer in flight.")] }
    content.buttons = [(.searchPrevious, "Previous change"), (.searchNext, "Next change"), (.nextPane, "Next node")]
    return content
  }

  private func title(_ context: RenderContext) -> String {
    guard let earlier, !earlier.fields.isEmpty else { return "Inspector" }
    let change = earlier.fields == now?.fields ? "no change" : "changes"
    return
      "Inspector: \(context.cluster.name(of: earlier.node)) \(context.ui.glyphs.middleDot) \(change) since event \(earlier.place.event)"
  }

  private func lines(width: Int, _ glyphs: GlyphSet) -> [DialogLine] {
    drawing.lines(width: width, selected: cursor.selected, glyphs).map { pieces in
      var line = DialogLine(kind: .row, isSelected: pieces.contains { $0.row == cursor.selected })
      for piece in pieces { line.append(link: piece.text, to: piece.row.map { .choice($0) }) }
      return line
    }
  }

  private var table: [DialogLine] {
    drawing.groups.flatMap { group in
      let lines = group.rows.map { position in
        let row = drawing.rows[position]
        let line = DialogLine(kind: .tableRow, cells: [StyledText(row.name + " ", .dim), row.value])
        return line.choosing(position, selected: cursor.selected)
      }
      return [DialogLine(kind: .tableHeader, cells: [group.title, StyledText()])] + lines
    }
  }
}
