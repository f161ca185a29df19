import RaftSession
import RaftSimulation
import TerminalUI

/// Shows the run's branches as a tree, with the event at which each one forked.
struct BranchesOverlay: ListComponent {
  static let place = "the branch list"
  static let allKeyHints =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "go there"), KeyHintSpec(.compareBranch, label: "compare")]
    + KeyHintSpec.close(openedBy: .branches)
  static let bindings = [
    KeyBinding(onTop: [.character("=")], .compareBranch, "In the branch list: compare the current branch with the selected one.")
  ]
  static let openingKey = OpeningKey(
    [.character("B")], .branches, .time, "branches",
    "List the branches. If you go back and change the run, a new branch starts and the old one is kept."
  ) { context in
    if let trace = context.source as? TraceSource { return [.open(TraceRunsOverlay(trace))] }
    let current = rows(context).firstIndex { $0.branch.id == context.source.bookmark.branch }
    return [.open(BranchesOverlay(cursor: ListCursor(selected: current ?? 0)))]
  }

  var cursor: ListCursor

  private static func rows(_ context: RenderContext) -> [BranchTree.Row] { context.source.run.map { BranchTree($0.branches).rows } ?? [] }

  private func branch(_ row: Int, _ context: RenderContext) -> Branch { Self.rows(context)[row].branch }

  func count(_ context: RenderContext) -> Int { Self.rows(context).count }
  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [.go(to: Bookmark(branch: branch(row, context).id, event: .max))] }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if press.action == .compareBranch { return compare(branch(cursor.selected, context), context) }
    return handleRow(press, context)
  }

  private func compare(_ branch: Branch, _ context: RenderContext) -> [ScreenAction] {
    if branch.id != context.source.bookmark.branch { return [.close, .compare(branch.id)] }
    // If the current branch is selected, compare it with its parent.
    if let parent = branch.parent { return [.close, .compare(parent)] }
    let key = context.keys.name(of: .compareBranch)
    return [.problem("This is the current branch. Select another one and press \(key) to compare.")]
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let glyphs = canvas.glyphs
    let lines = Self.rows(context).map { row in
      let isCurrent = row.branch.id == context.source.bookmark.branch
      let origin = row.branch.parent == nil ? "from the start" : "from event \(row.branch.forkEvent)"
      return StyledText(isCurrent ? "\(glyphs.pointer) " : "  ", .borderFocused, .bold)
        + StyledText(Self.stem(row.follows, glyphs), .dim) + StyledText(row.branch.name, .branch, isCurrent ? .bold : [])
        + StyledText("   \(origin) to event \(row.branch.eventCount)", .dim)
    }
    canvas.choice("Branches", lines, cursor, keyHints)
  }

  private static func stem(_ follows: [Bool], _ glyphs: GlyphSet) -> String {
    guard let own = follows.last else { return "" }
    let above = follows.dropLast().map { $0 ? "\(glyphs.branchThrough) " : "  " }.joined()
    return above + (own ? glyphs.branchTee : glyphs.branch) + glyphs.timelineLine + " "
  }
}
