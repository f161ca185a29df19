import ClusterView
import Raft
import TerminalUI

/// Draws the nodes as they are now: a label for each, with its badges below it.
struct NodeColumn {
  let badges: NodeBadges
  let layout: BoardLayout

  private var view: ClusterView { badges.view }
  private var look: ClusterLook { badges.look }
  private var rows: NodeRows { layout.rows }
  /// The pointer, the name and a space come before the role.
  private var roleOffset: Int { layout.nameWidth + 2 }

  /// Draws only the names, at the start of the lifelines.
  func drawNames(on canvas: inout PictureCanvas) {
    for (node, y) in zip(view.nodes[rows.positions], rows.lines) {
      let place = Rect(x: rows.header.x + 1, y: y, width: layout.nameWidth, height: 1)
      canvas.write(StyledText(node.name, node.role == .follower ? Style(.dim) : node.role.style), row: 0, in: place)
      canvas.hit(place, .node(node.id))
    }
  }

  /// Returns the essential badges that found no room, each after its node's name.
  func draw(on canvas: inout PictureCanvas) -> [StyledText] {
    var overflow: [StyledText] = []
    for (node, y) in zip(view.nodes[rows.positions], rows.lines) {
      let label = Rect(x: layout.nodes.x, y: y, width: layout.nodes.width, height: 1)
      if rows.needsLetters { canvas.write(StyledText(view.sideLetter(of: node.id), .linkCut, .bold), at: Point(x: label.x - 1, y: y)) }
      let rolePlace = drawLabel(of: node, in: rows.block(around: label), on: &canvas)
      var own = badges.badges(of: node)
      for place in badgeLines(below: y, on: canvas) { draw(&own, in: place, on: &canvas) }
      let isAboveWall = rows.step == 2 && rows.walls.contains(y + 1)
      if rows.step == 1 || isAboveWall { replaceRole(of: node, in: rolePlace, with: &own, on: &canvas) }
      drawHalf(of: node, before: label, on: &canvas)
      overflow += own.filter { $0.isEssential || (isAboveWall && $0.isOfClient) }.map { StyledText(node.name + ": ") + $0.forms[0] }
    }
    return overflow
  }

  /// Says at the end of a node's lifeline to which voters of a joint configuration it belongs.
  private func drawHalf(of node: NodeView, before label: Rect, on canvas: inout PictureCanvas) {
    guard !view.outgoingVoters.isEmpty, !layout.waves.isEmpty else { return }
    let halves = [("old", view.outgoingVoters), ("new", view.voters ?? [])].filter { $0.1.contains(node.id) }
    guard let word = halves.count == 2 ? "both" : halves.first?.0 else { return }
    let end = label.x - (rows.needsLetters ? 1 : 0)
    let place = canvas.vacancy(from: Point(x: end - word.count - 1, y: label.y), upTo: end)
    if place.width > word.count { canvas.write(StyledText(" " + word, .milestone), row: 0, in: place) }
  }

  private func badgeLines(below y: Int, on canvas: PictureCanvas) -> [Rect] {
    guard rows.step > 1 else { return [] }
    let first = y + rows.margin + 1
    let end = y == rows.lines.last ? min(first + 1, rows.footer.maxY) : y + rows.step - rows.margin
    // A word under the last wave may reach below the name.
    let underName = Rect(x: layout.nodes.x - 1, y: first, width: roleOffset, height: 1)
    let isShort = layout.nodes.width - roleOffset < "candidate t1".count
    let x = layout.nodes.x + (isShort && canvas.isFree(underName) ? 1 : roleOffset)
    return (first..<max(end, first)).filter { !rows.walls.contains($0) }.map { Rect(x: x, y: $0, width: layout.textEnd - x, height: 1) }
  }

  /// Draws a node's label in the middle row of a block, and returns the place of its role.
  private func drawLabel(of node: NodeView, in block: Rect, on canvas: inout PictureCanvas) -> Rect {
    let style = node.role.labelStyle
    let row = block.row(block.height / 2)
    let isSelected = node.id == look.selectedNode
    let name = canvas.glyphs.show(node.name).padded(toColumns: layout.nameWidth, ellipsis: canvas.glyphs.ellipsis)
    let term = look.showsTerms ? " t" + node.termText : ""
    let rolePlace = row.columns(roleOffset, count: row.width - roleOffset - term.count)
    canvas.buffer.fill(block, style)
    canvas.buffer.write((isSelected ? canvas.glyphs.pointer : " ") + name, style, row: 0, in: row)
    canvas.write(firstOf: roles(of: node).map { StyledText($0, node.role == .leader ? .leaderWord : style) }, in: rolePlace)
    canvas.buffer.write(StyledText(term, style), row: 0, aligned: .right, in: row)
    if isSelected { canvas.buffer.select(row.columns(0, count: 1 + layout.nameWidth)) }
    if look.highlights.contains(.node(node.id)) { canvas.point(at: row.x..<row.maxX, in: canvas.bounds.row(row.y)) }
    canvas.hit(block, .node(node.id))
    return rolePlace
  }

  private func roles(of node: NodeView) -> [String] {
    // A lesson introduces the word.
    let isUnexplained = !look.traits.choosesDetails && look.stage?.namesFollowers == false && view.term == 0
    return node.role == .follower && isUnexplained ? [] : node.role.words
  }

  /// Without a line of its own, a badge says more than "follower" does. A candidate's badge names the role itself.
  private func replaceRole(of node: NodeView, in place: Rect, with own: inout [NodeBadges.Badge], on canvas: inout PictureCanvas) {
    guard [.follower, .candidate, .preCandidate].contains(node.role) else { return }
    guard let text = own.first?.inPlaceOfRole.map(canvas.glyphs.show), text.columns <= place.width else { return }
    canvas.buffer.fill(place, node.role.labelStyle)
    canvas.buffer.write(text, row: 0, in: place)
    own.removeFirst()
  }

  /// Removes the badges that it draws.
  private func draw(_ own: inout [NodeBadges.Badge], in place: Rect, on canvas: inout PictureCanvas) {
    var free = place
    own.removeAll { badge in
      guard let text = badge.forms.map(canvas.glyphs.show).first(where: { $0.columns <= free.width }) else { return false }
      // The spaces keep a wall away from the text.
      canvas.buffer.write(" " + text + " ", row: 0, in: Rect(x: free.x - 1, y: free.y, width: free.width + 1, height: 1))
      free = free.columns(text.columns + 2)
      return true
    }
  }
}

extension Style {
  fileprivate static let leaderWord = Style(.leader, [.bold, .reverse])
}

extension NodeView.Role {
  /// No label is filled, so that nodes don't look like entries.
  var labelStyle: Style { self == .crashed ? Style(.fault, .bold, on: .statusBar) : style.on(.statusBar) }
}
