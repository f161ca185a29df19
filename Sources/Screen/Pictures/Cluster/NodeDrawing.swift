import ClusterView
import Raft
import TerminalUI

/// Draws one node of the cluster, as a box or as a label of one row.
struct NodeDrawing {
  let node: NodeView
  let look: ClusterLook

  /// The width of a timer's bar and number.
  static let timerWidth: Int = 9
  private static let timerWidthMin: Int = 4

  static func timerWidth(inLabelOf width: Int) -> Int { min(max(width / 3, timerWidthMin), timerWidth) }

  private var isSelected: Bool { node.id == look.selectedNode }
  private var isPointedAt: Bool { look.highlights.contains(.node(node.id)) }

  private var roleStyle: Style {
    switch node.role {
    case .leader: Style(.leader, [.bold, .reverse])
    case .crashed: Style(.fault, .bold)
    default: node.role.style
    }
  }

  /// Every label has a background, which stands in for the box. Only the leader's is bright, so that nodes don't look like tokens.
  private var labelStyle: Style { node.role == .leader ? roleStyle : Style(roleStyle.role, .bold, on: .statusBar) }

  func drawBox(in box: Rect, on canvas: inout PictureCanvas) {
    let actsAsLeader = node.role == .leader || node.role == .staleLeader
    let frameStyle = node.role == .follower ? Style(.dim) : node.role.style
    canvas.buffer.frame(box, actsAsLeader ? canvas.glyphs.doubleBorder : canvas.glyphs.border, frameStyle)
    let inside = box.inset()
    let top = box.row(0).columns(1, count: inside.width)
    canvas.write(title(width: top.width, canvas.glyphs), row: 0, in: top)
    if isSelected && look.isOnStage { canvas.buffer.select(top.columns(0, count: node.name.columns + 2)) }

    let word = node.role.words.first { $0.count <= inside.width } ?? ""
    canvas.write(StyledText(word.padded(toColumns: inside.width, .center), roleStyle), row: 0, in: inside)
    if isPointedAt { canvas.point(at: 1..<box.width - 1, in: box.row(1)) }
    if look.showsTimers, let timer = node.timerBar(width: inside.width, emptyRole: .dim) { canvas.write(timer, row: 2, column: 1, in: box) }
  }

  private func title(width: Int, _ glyphs: GlyphSet) -> StyledText {
    var title = StyledText(isSelected ? glyphs.pointer : " ", .borderFocused, .bold)
    let hasRoleColour = node.role == .leader || !node.isRunning
    title.append(node.name, hasRoleColour ? node.role.style : Style(.text, .bold))
    guard look.showsTerms else { return title + " " }
    let term = " term \(node.termText) "
    title.append(title.columns + term.count <= width ? term : " t\(node.termText) ", look.isOnStage ? .text : .dim)
    return title
  }

  func drawLabel(_ label: StyledText, in rect: Rect, on canvas: inout PictureCanvas) {
    let place = rect.row(0).centered(Size(width: label.columns, height: 1))
    canvas.buffer.write(label, row: 0, in: place)
    if isSelected && look.isOnStage { canvas.buffer.select(place) }
    // Narrow logs mark no selection, so a screen reader has to follow it here.
    if isSelected && look.stage?.isLesson == false { canvas.buffer.select(place.columns(0, count: 1)) }
    if isPointedAt { canvas.point(at: place.x..<place.maxX, in: canvas.bounds.row(place.y)) }
    if rect.height > 1, let timer = node.timerBar(width: Self.timerWidth, emptyRole: .dim) {
      canvas.buffer.write(canvas.glyphs.show(timer), row: 1, aligned: .center, in: rect)
    }
  }

  /// Formats the node in one row. To fit, it shortens the role, and then leaves out the timer, the term and the role.
  ///
  /// - Parameter timerWidth: 0 for no timer.
  func label(width: Int, timerWidth: Int, _ glyphs: GlyphSet) -> StyledText {
    let name = (isSelected ? glyphs.pointer : " ") + glyphs.show(node.name)
    let followerRoles = look.stage?.namesFollowers == true ? [" follower", ""] : [""]
    let roles = node.role == .follower ? followerRoles : node.role.words.map { " " + $0 }
    let term = look.showsTerms ? " t\(node.termText)" : ""
    let full = roles.map { name + $0 + term + " " }
    if timerWidth > 0, let timer = node.timerBar(width: timerWidth, emptyRole: .dim),
      let text = full.first(where: { $0.columns + timer.columns <= width })
    {
      return StyledText(text, labelStyle) + glyphs.show(timer).restyled { $0.on(.statusBar) }
    }
    let forms = full + roles.map { name + $0 + term } + roles.map { name + $0 } + [name + " "]
    let text = forms.first { $0.columns <= width } ?? name.cut(toColumns: width, ellipsis: glyphs.ellipsis)
    return StyledText(text, labelStyle)
  }
}
