import ClusterView
import Raft
import TerminalUI

/// Draws the nodes as they are now: a label for each, with its badges below or after it.
struct NodeColumn {
  private let view: ClusterView
  private let look: ClusterLook
  private let rows: NodeRows
  private let badges: [[NodeBadges.Badge]]
  private let roleWidth: Int
  let hasTimers: Bool
  let nameWidth: Int
  let labelWidth: Int
  /// The room for the letter of a partition's side, if no walls divide the sides.
  let letterWidth: Int
  /// The room for badges after the label, if there is no line for them below it.
  private let inlineWidth: Int

  private static let nameWidthMax: Int = 12
  /// The share of the board's width that badges may take from a row.
  private static let inlineShare: Int = 5

  /// - Parameter isShort: Whether roles are abbreviated, and followers have none.
  init(_ source: NodeBadges, _ rows: NodeRows, isShort: Bool) {
    view = source.view
    look = source.look
    self.rows = rows
    let nodes = source.view.nodes[rows.positions]
    let isInline = rows.step == 1
    hasTimers = source.showsTimers(isRoomy: rows.step > 2)
    badges = nodes.map { [hasTimers] in source.badges(of: $0, withTimer: hasTimers, isInline: isInline) }
    nameWidth = min(nodes.reduce(0) { max($0, $1.name.columns) }, Self.nameWidthMax)
    roleWidth = isShort ? "STALE".count : "candidate".count
    let termWidth = nodes.reduce(0) { max($0, " t\($1.termText)".count) }
    labelWidth = 1 + nameWidth + 1 + roleWidth + termWidth
    letterWidth = rows.needsLetters ? 1 : 0
    let widthMax = rows.header.width / Self.inlineShare
    let shortest = badges.compactMap { $0.first?.forms.last?.columns }.filter { $0 <= widthMax }
    inlineWidth = rows.step == 1 ? shortest.reduce(0) { max($0, $1 + 1) } : 0
  }

  var width: Int { letterWidth + labelWidth + inlineWidth }

  var lastBadgesWidth: Int { (badges.last ?? []).reduce(0) { $0 + $1.forms[0].columns + 2 } }

  /// Draws only the names, at the start of the lifelines.
  func drawNames(x: Int, on canvas: inout PictureCanvas) {
    for (node, y) in zip(view.nodes[rows.positions], rows.lines) {
      let place = Rect(x: x, y: y, width: nameWidth, height: 1)
      canvas.write(StyledText(node.name, node.role == .follower ? Style(.dim) : node.role.style), row: 0, in: place)
      canvas.hit(place, .node(node.id))
    }
  }

  /// Returns the essential badges that found no room, each after its node's name.
  ///
  /// - Parameter badgeEnd: The screen column at which the badges on a screen row must end.
  func draw(x: Int, badgeEnd: (Int) -> Int, on canvas: inout PictureCanvas) -> [StyledText] {
    var overflow: [StyledText] = []
    for (row, node) in view.nodes[rows.positions].enumerated() {
      let y = rows.lines[row]
      let label = Rect(x: x + letterWidth, y: y, width: labelWidth, height: 1)
      if letterWidth > 0 { canvas.write(StyledText(view.sideLetter(of: node.id), .linkCut, .bold), at: Point(x: x, y: y)) }
      drawLabel(of: node, in: label, on: &canvas)
      let inline = Rect(x: label.maxX + 1, y: y, width: inlineWidth - 1, height: 1)
      let below = Rect(x: label.x + 1, y: y + 1, width: badgeEnd(y + 1) - label.x - 1, height: 1)
      if rows.step > 1 && !badges[row].isEmpty && rows.walls.contains(y + 1) {
        canvas.buffer.fill(Rect(x: label.x, y: y + 1, width: label.width, height: 1))
      }
      let unplaced = draw(badges[row], in: rows.step == 1 ? inline : below, on: &canvas)
      overflow += unplaced.map { StyledText(node.name + ": ") + $0.forms[0] }
    }
    return overflow
  }

  /// Draws the nodes as blocks that fill `area`, with their badges to the right. Returns the same as `draw`.
  func drawLarge(in area: Rect, on canvas: inout PictureCanvas) -> [StyledText] {
    let margin = rows.step > 3 || rows.ids.count == 1 ? 1 : 0
    var overflow: [StyledText] = []
    for (row, node) in view.nodes[rows.positions].enumerated() {
      let y = rows.lines[row]
      drawLabel(of: node, in: area.rows(y - margin - area.y, count: 1 + 2 * margin), on: &canvas)
      let beside = Rect(x: area.maxX + 2, y: y, width: rows.header.maxX - area.maxX - 2, height: 1)
      overflow += draw(badges[row], in: beside, on: &canvas).map { StyledText(node.name + ": ") + $0.forms[0] }
    }
    return overflow
  }

  /// Draws a node's label in the middle row of a block.
  private func drawLabel(of node: NodeView, in block: Rect, on canvas: inout PictureCanvas) {
    let style = node.role.labelStyle
    let row = block.row(block.height / 2)
    canvas.buffer.fill(block, style)
    let isSelected = node.id == look.selectedNode
    let name = canvas.glyphs.show(node.name).padded(toColumns: nameWidth, ellipsis: canvas.glyphs.ellipsis)
    let text = (isSelected ? canvas.glyphs.pointer : " ") + name + " " + role(of: node).padded(toColumns: roleWidth)
    canvas.buffer.write(text + (look.showsTerms ? " t" + node.termText : ""), style, row: 0, in: row)
    if isSelected { canvas.buffer.select(row.columns(0, count: 1 + nameWidth)) }
    if look.highlights.contains(.node(node.id)) { canvas.point(at: row.x..<row.maxX, in: canvas.bounds.row(row.y)) }
    canvas.hit(block, .node(node.id))
  }

  private func role(of node: NodeView) -> String {
    // A lesson introduces the word.
    let isUnexplained = look.isOnStage && look.stage?.namesFollowers == false && view.term == 0
    if node.role == .follower && isUnexplained { return "" }
    return node.role.words.first { $0.count <= roleWidth } ?? ""
  }

  private func draw(_ badges: [NodeBadges.Badge], in place: Rect, on canvas: inout PictureCanvas) -> [NodeBadges.Badge] {
    var unplaced: [NodeBadges.Badge] = []
    var free = place
    for badge in badges {
      guard let text = badge.forms.first(where: { $0.columns <= free.width }) else {
        if badge.isEssential { unplaced.append(badge) }
        continue
      }
      // The spaces keep a wall away from the text.
      canvas.buffer.write(text + "  ", row: 0, in: free)
      free = free.columns(text.columns + 2)
    }
    return unplaced
  }
}

extension NodeView.Role {
  /// Only the leader's label is bright, so that nodes don't look like entries.
  var labelStyle: Style {
    switch self {
    case .leader: Style(.leader, [.bold, .reverse])
    case .crashed: Style(.fault, .bold, on: .statusBar)
    default: style.on(.statusBar)
    }
  }
}
