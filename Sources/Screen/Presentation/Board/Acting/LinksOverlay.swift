import Explanations
import Raft
import RaftRecording
import Runs
import Simulation
import TerminalUI

/// The link matrix, with senders as rows and receivers as columns. The user can cut or reconnect a link, or act on all of its messages at once.
struct LinksOverlay: FormDialog {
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
  ) { context, _ in [.open(LinksOverlay(nodeCount: context.source.nodeIDs.count))] }

  private static let cellWidth: Int = 5

  private let nodeCount: Int
  var cursor = ListCursor()
  private var column: Int = 1

  init(nodeCount: Int) { self.nodeCount = nodeCount }

  private var isAlone: Bool { nodeCount < 2 }
  var shape: DialogShape { .grid(width: max(nodeCount * Self.cellWidth + 12, 64)) }
  var keyHints: [KeyHintSpec] { isAlone ? KeyHintSpec.close(openedBy: .links) : Self.allKeyHints }

  func rowCount(_ context: RenderContext) -> Int { context.source.nodeIDs.count }

  mutating func moveColumn(by steps: Int, _ context: RenderContext) { column = max(min(column + steps, rowCount(context) - 1), 0) }

  mutating func pick(column: Int, _ context: RenderContext) -> [ScreenAction] {
    self.column = column
    return selection(context).map { toggle([$0], context) } ?? []
  }

  private func selection(_ context: RenderContext) -> Link? {
    let ids = context.source.nodeIDs
    return max(cursor.selected, column) < ids.count ? Link(from: ids[cursor.selected], to: ids[column]) : nil
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    guard let link = selection(context) else { return [:] }
    let messages = MessageSelector.all(MessagePattern(from: .id(link.from), to: .id(link.to)))
    func holding(_ isHeld: Bool) -> FaultCommand { .links([.init(from: link.from, to: link.to)], .hold(isHeld)) }
    return [
      .cutOneWay: toggle([link], context),
      .cutBothWays: toggle([link, Link(from: link.to, to: link.from)], context),
      .isolate: [.perform(.isolate(.id(link.from)))],
      .heal: [.perform(.heal())],
      .deliverLink: [.perform(.deliver(messages))],
      .drop: [.perform(.drop(messages))],
      .hold: [.perform(.hold(messages), atRealNodes: holding(true))],
      .releaseLink: [.perform(.release(messages), atRealNodes: holding(false))],
    ]
  }

  private func toggle(_ links: [Link], _ context: RenderContext) -> [ScreenAction] {
    guard links[0].from != links[0].to else { return [.problem("A node can always reach itself.")] }
    return [.apply(context.source.run?.cluster.network.cutLinks.contains(links[0]) == true ? .reconnect(links) : .cut(links))]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    guard !isAlone, let run = context.source.run else {
      return DialogContent(title: "Links", header: [.row(StyledText("A single-node cluster has no links.", .explanation))])
    }
    let hints = [Self.cutting, Self.healing + KeyHintSpec.close(), Self.messages + [KeyHintSpec(fixed: "all messages", label: "on it")]]
    let footer = [impairment(in: run.linkView, context)] + hints.map { DialogLine(kind: .hints($0)) }
    return DialogContent(title: "Links", header: matrix(of: run, context), footer: footer, frameNote: "rows send, columns receive")
  }

  private func matrix(of run: Run, _ context: RenderContext) -> [DialogLine] {
    let ids = context.source.nodeIDs
    let view = run.linkView
    let messages = run.messagesInFlight
    let names = ids.map { StyledText(nodeName($0), .heading, .bold) }
    var lines = [Self.line(of: [StyledText()] + names)]
    for (row, from) in ids.enumerated() {
      var line = Self.line(of: [names[row]] + ids.map { Self.text(from, $0, view, messages, context.ui.glyphs) })
      line.links = ids.indices.map { column in
        DialogLine.Link(
          column: (column + 1) * Self.cellWidth, width: Self.cellWidth, target: row == column ? nil : .link(row: row, column: column),
          isSelected: row == cursor.selected && column == self.column)
      }
      lines.append(line)
    }
    return lines
  }

  private static func line(of cells: [StyledText]) -> DialogLine {
    .row(cells.enumerated().reduce(StyledText()) { $0.padded(toColumns: 1 + $1.offset * cellWidth) + $1.element })
  }

  /// Describes the selected link's faults, such as message loss or extra delay. Cuts are omitted because the matrix shows them.
  private func impairment(in view: LinkView, _ context: RenderContext) -> DialogLine {
    guard let link = selection(context), let text = view.impairment(from: link.from, to: link.to) else { return .blank }
    return .row(StyledText(" \(link): \(text)", .warning))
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
