import Raft
import RaftExplanation
import RaftRecording
import RaftSession
import RaftSimulation
import TerminalUI

/// The link matrix, with senders as rows and receivers as columns. The user can cut or reconnect a link, or act on all of its messages at once.
struct LinksOverlay: Component {
  static let place = "the link matrix"
  private static let cutting = [
    KeyHintSpec(.cutBothWays, label: "cut or reconnect", help: "Cut or reconnect the link in both directions."),
    KeyHintSpec(.cutOneWay, label: "one way only", help: "Cut or reconnect this direction only."),
  ]
  private static let moving = [KeyHintSpec.rows("row", place: .bar), KeyHintSpec(.columnLeft, .columnRight, label: "column", place: .bar)]
  private static let healing = [
    KeyHintSpec(.isolate, label: "isolate the row's node", help: "Isolate this row's node from all others."),
    KeyHintSpec(.heal, label: "heal all", help: "Heal all links."),
  ]
  private static let messages = [
    KeyHintSpec(.deliverLink, label: "deliver", help: "Deliver all messages in flight on this link."),
    KeyHintSpec(.drop, label: "drop", help: "Drop all messages on this link."),
    KeyHintSpec(.hold, label: "hold", help: "Hold all messages on this link."),
    KeyHintSpec(.releaseLink, label: "release", help: "Release the held messages on this link."),
  ]
  static let allKeyHints = cutting + moving + healing + messages + KeyHintSpec.close("close", openedBy: .links)
  static let bindings = [
    KeyBinding(onTop: [.enter, .character("b")], .cutBothWays, "In the link matrix: cut or reconnect both directions."),
    KeyBinding(onTop: [.character(" ")], .cutOneWay, "In the link matrix: cut or reconnect one direction."),
    KeyBinding(onTop: [.character("i")], .isolate, "In the link matrix: isolate the selected row's node."),
    KeyBinding(onTop: [.character("e")], .deliverLink, "In the link matrix: deliver all messages on the link."),
    KeyBinding(onTop: [.character("S")], .releaseLink, "In the link matrix: release the link's held messages."),
  ]
  static let openingKey = OpeningKey(
    [.character("c")], .links, .network, "cut",
    "Open the link matrix to cut or reconnect links, or to deliver all messages on a link."
  ) { context, _ in [.open(LinksOverlay(isAlone: context.source.nodeIDs.count < 2))] }

  /// Whether the cluster has a single node, and therefore no links.
  let isAlone: Bool
  private var row = 0
  private var column = 1

  init(isAlone: Bool) { self.isAlone = isAlone }

  var keyHints: [KeyHintSpec] { isAlone ? KeyHintSpec.close(openedBy: .links) : Self.allKeyHints }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let ids = context.source.nodeIDs
    guard !isAlone, ids.indices.contains(row), ids.indices.contains(column) else { return press.closing }
    let (from, to) = (ids[row], ids[column])
    let messages = MessageSelector.all(MessagePattern(from: .id(from), to: .id(to)))
    switch press.action {
    case .rowDown: row = min(row + 1, ids.count - 1)
    case .rowUp: row = max(row - 1, 0)
    case .columnRight: column = min(column + 1, ids.count - 1)
    case .columnLeft: column = max(column - 1, 0)
    case .cutOneWay: return toggle([Link(from: from, to: to)], context)
    case .cutBothWays: return toggle([Link(from: from, to: to), Link(from: to, to: from)], context)
    case .isolate: return [.perform(.isolate(.id(from)))]
    case .heal: return [.perform(.heal())]
    case .deliverLink: return [.perform(.deliver(messages))]
    case .drop: return [.perform(.drop(messages))]
    case .hold: return [.perform(.hold(messages), atRealNodes: .links([.init(from: from, to: to)], .hold(true)))]
    case .releaseLink: return [.perform(.release(messages), atRealNodes: .links([.init(from: from, to: to)], .hold(false)))]
    default: return press.closing
    }
    return []
  }

  private func toggle(_ links: [Link], _ context: RenderContext) -> [ScreenAction] {
    guard links[0].from != links[0].to else { return [.problem("A node can always reach itself.")] }
    return [.apply(context.source.run?.cluster.network.cutLinks.contains(links[0]) == true ? .reconnect(links) : .cut(links))]
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .link(let row, let column) = target, context.source.nodeIDs.indices.contains(max(row, column)) else { return [] }
    (self.row, self.column) = (row, column)
    return toggle([Link(from: context.source.nodeIDs[row], to: context.source.nodeIDs[column])], context)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    if isAlone {
      let room = canvas.box("Links", keyHints, width: 64, height: 3)
      canvas.write(StyledText("A single-node cluster has no links.", .explanation), row: 0, in: room)
      return
    }
    guard let run = context.source.run else { return }
    let (view, messages) = (run.linkView, run.messagesInFlight)
    let ids = context.source.nodeIDs
    let room = canvas.box("Links", note: "rows send, columns receive", width: max(ids.count * 5 + 12, 64), height: ids.count + 7)
    for (column, id) in ids.enumerated() {
      canvas.write(StyledText(nodeName(id), .heading, .bold), row: 0, column: 6 + column * 5, in: room)
    }
    for (row, from) in ids.enumerated() {
      canvas.write(StyledText(nodeName(from), .heading, .bold), row: row + 1, column: 1, in: room)
      for (column, to) in ids.enumerated() {
        canvas.write(Self.text(from, to, view, messages, canvas.glyphs), row: row + 1, column: 6 + column * 5, in: room)
        let place = room.row(row + 1).columns(5 + column * 5, count: 5)
        if from != to { canvas.hit(place, .link(row: row, column: column)) }
        if row == self.row && column == self.column { canvas.buffer.select(place) }
      }
    }
    writeImpairment(from: ids, row: ids.count + 1, in: room, on: &canvas, view)
    for (row, hints) in [
      Self.cutting, Self.healing + KeyHintSpec.close("close"), Self.messages + [KeyHintSpec(fixed: "all messages", label: "on it")],
    ].enumerated() {
      canvas.writeHints(hints, row: ids.count + 2 + row, in: room)
    }
  }

  /// Describes the selected link's faults, such as message loss or extra delay. Cuts are omitted because the matrix shows them.
  private func writeImpairment(from ids: [NodeID], row: Int, in room: Rect, on canvas: inout Canvas, _ view: LinkView) {
    guard ids.indices.contains(self.row), ids.indices.contains(column) else { return }
    let (from, to) = (ids[self.row], ids[column])
    guard let text = view.impairment(from: from, to: to) else { return }
    canvas.write(StyledText(" \(Link(from: from, to: to)): \(text)", .warning), row: row, in: room)
  }

  /// Formats one link of the matrix as `→` and the number of messages in flight. The arrow is `~→` if the link drops, delays or blocks
  /// messages.
  private static func text(_ from: NodeID, _ to: NodeID, _ view: LinkView, _ messages: [InFlightMessage], _ glyphs: GlyphSet) -> StyledText
  {
    if from == to { return StyledText(" " + glyphs.middleDot, .dim) }
    if view.isCut(from: from, to: to) { return StyledText("-/-", .linkCut, .bold) }
    let count = messages.count { $0.sender == from && $0.message.to == to }
    let isImpaired = view.impairment(from: from, to: to) != nil
    return StyledText(isImpaired ? "~" : " ", isImpaired ? .warning : .text) + StyledText(glyphs.arrowRight, .text)
      + StyledText(count == 0 ? "" : "\(count)", .message)
  }
}
