import RaftSession
import RaftSimulation
import TerminalUI

/// Shows the run's branches as a tree, with the event at which each one forked.
struct BranchesOverlay: ListComponent {
  static let place = "the branch list"
  static let allOffers =
    [KeyOffer.rows("select", place: .bar), KeyOffer(.choose, label: "go there"), KeyOffer(.compareBranch, label: "compare")]
    + KeyOffer.close(opener: .branches)
  static let bindings = [
    KeyBinding(onTop: [.character("=")], .compareBranch, "In the branch list: compare the current branch with the selected one.")
  ]
  static let opener = Opener(
    [.character("B")], .branches, .time, "branches", "List the branches. Acting in the past starts a new branch and keeps the old one."
  ) { scene in
    let current = BranchTree(scene.run.branches).rows.firstIndex { $0.branch.id == scene.run.branch }
    return [.open(BranchesOverlay(cursor: ListCursor(selected: current ?? 0)))]
  }

  var cursor: ListCursor

  private func branch(_ row: Int, _ scene: Scene) -> Branch { BranchTree(scene.run.branches).rows[row].branch }

  func count(_ scene: Scene) -> Int { scene.run.branches.count }
  func take(_ row: Int, _ scene: Scene) -> [Order] { [.checkout(branch(row, scene).id)] }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    if press.action == .compareBranch { return compare(branch(cursor.selected, scene), scene) }
    return handleRow(press, scene)
  }

  private func compare(_ branch: Branch, _ scene: Scene) -> [Order] {
    if branch.id != scene.run.branch { return [.close, .compare(branch.id)] }
    // If the current branch is selected, compare it with its parent.
    if let parent = branch.parent { return [.close, .compare(parent)] }
    let key = scene.keys.name(of: .compareBranch)
    return [.problem("This is the current branch. Select another one and press \(key) to compare.")]
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let glyphs = canvas.glyphs
    let lines = BranchTree(scene.run.branches).rows.map { row in
      let isCurrent = row.branch.id == scene.run.branch
      let origin = row.branch.parent == nil ? "from the start" : "from event \(row.branch.forkEvent)"
      return StyledText(isCurrent ? "\(glyphs.pointer) " : "  ", .borderFocused, .bold)
        + StyledText(Self.stem(row.follows, glyphs), .dim) + StyledText(row.branch.name, .branch, isCurrent ? .bold : [])
        + StyledText("   \(origin) to \(row.branch.eventCount)", .dim)
    }
    canvas.choice("Branches", lines, cursor, offers)
  }

  private static func stem(_ follows: [Bool], _ glyphs: GlyphSet) -> String {
    guard let own = follows.last else { return "" }
    let above = follows.dropLast().map { $0 ? "\(glyphs.branchThrough) " : "  " }.joined()
    return above + (own ? glyphs.branchTee : glyphs.branch) + glyphs.timelineLine + " "
  }
}
