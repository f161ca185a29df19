import ClusterView
import Raft
import TerminalUI

/// Draws the wires of one fan.
struct FanDrawing {
  let shape: FanShape
  let rows: NodeRows
  /// The screen column of the fan's left edge.
  let x: Int
  /// Added to every style: bold for what is in flight, and dim for earlier waves.
  let weight: Attributes

  private var trunkX: Int { x + shape.trunk }

  func draw(selectedMessage: Int?, on canvas: inout PictureCanvas) {
    drawTrunk(on: &canvas)
    for end in shape.senders {
      guard let y = rows.line(of: end.node) else { continue }
      let wire = String(repeating: "─", count: shape.trunk - end.text.columns)
      // Only the wires recede, so that the words stay legible.
      let answer = weight == .dim ? end.text : weighted(end.text)
      canvas.write(answer + weighted(StyledText(wire, shape.role)), at: Point(x: x, y: y))
    }
    for end in shape.receivers {
      guard let y = rows.line(of: end.node) else { continue }
      canvas.write(weighted(end.text) + emphasized(end.remark), at: Point(x: trunkX + 1, y: y))
      canvas.write(emphasized(end.deed), at: Point(x: trunkX + 1, y: y + 1))
    }
    for end in shape.fan.isReply ? shape.senders : shape.receivers {
      guard let y = rows.line(of: end.node) else { continue }
      let width = shape.fan.isReply ? shape.trunk : end.text.columns
      let arm = Rect(x: shape.fan.isReply ? x : trunkX, y: y, width: width + 1, height: 1)
      if end.message.status.isPending { canvas.hit(arm, .message(end.message.number)) }
      if end.message.number == selectedMessage { canvas.buffer.select(arm) }
    }
  }

  var tokens: FanTokens {
    let moving = shape.fan.wires.map { $0.message }.filter { $0.status == .inFlight }
    return FanTokens(tracks: moving.map { FanTokens.Track(message: $0, path: path(of: $0)) })
  }

  private func path(of message: MessageView) -> [Point] {
    guard let from = rows.line(of: message.from), let to = rows.line(of: message.to),
      let sender = shape.senders.first(where: { $0.node == message.from }),
      let receiver = shape.receivers.first(where: { $0.node == message.to })
    else { return [] }
    var path = (x + max(sender.text.columns, 1)..<trunkX).map { Point(x: $0, y: from) }
    path += stride(from: from, through: to, by: to > from ? 1 : -1).map { Point(x: trunkX, y: $0) }
    path += (1..<receiver.text.columns).map { Point(x: trunkX + $0, y: to) }
    return path
  }

  private func drawTrunk(on canvas: inout PictureCanvas) {
    let left = shape.senders.compactMap { rows.line(of: $0.node) }
    let right = shape.receivers.compactMap { rows.line(of: $0.node) }
    guard let top = (left + right).min(), let bottom = (left + right).max() else { return }
    guard canvas.bounds.contains(Point(x: trunkX, y: bottom)) else { return }
    let reached = reachedLines
    for y in top...bottom {
      let isReached = reached?.contains(y) ?? true
      // A wall cuts the wires that do not get through it.
      let isCut = !isReached && rows.walls.contains(y) && canvas.buffer[trunkX, y].style.role == .linkCut
      if isCut { continue }
      let joinsLeft = left.contains(y)
      let symbol: String =
        switch y {
        case top: joinsLeft ? "╮" : "╭"
        case bottom: joinsLeft ? "╯" : "╰"
        case _ where joinsLeft: "┤"
        default: right.contains(y) ? "├" : "│"
        }
      canvas.put(symbol, isReached ? Style(shape.role, weight) : Style(.dim), column: trunkX, in: canvas.bounds.row(y))
    }
  }

  /// The part of a broadcast's trunk that some message gets through. Nil for replies.
  private var reachedLines: ClosedRange<Int>? {
    guard !shape.fan.isReply, let source = rows.line(of: shape.senders[0].node) else { return nil }
    let lines = shape.receivers.filter { !$0.message.status.isStopped }.compactMap { rows.line(of: $0.node) }
    return lines.reduce(source, min)...lines.reduce(source, max)
  }

  /// A win, a commit or an answer is a filled block for as long as it is news.
  private func emphasized(_ deed: StyledText) -> StyledText {
    guard weight != .dim, !deed.isEmpty else { return deed }
    let outcomes = [BoardNote.Kind.election, .commit, .answer].map { $0.style }
    return deed.restyled { outcomes.contains($0) ? Style($0.role, [.bold, .reverse]) : $0 }
  }

  private func weighted(_ text: StyledText) -> StyledText {
    if weight.isEmpty { return text }
    return text.restyled { $0.role == .linkCut || $0.role == .dim ? $0 : Style($0.role, $0.attributes.union(weight)) }
  }
}
