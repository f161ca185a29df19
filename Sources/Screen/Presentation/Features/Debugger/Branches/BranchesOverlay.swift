import Runs
import Simulation
import TerminalUI

/// Shows the run's branches as a tree, with the event at which each one forked.
struct BranchesOverlay: ChoiceList {
  static let place = "the branch list"
  static let allKeyHints =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "go there"), KeyHintSpec(.compareBranch, label: "compare ends")]
    + KeyHintSpec.close(openedBy: .branches)
  static let bindings = [
    KeyBinding(onTop: [.character("=")], .compareBranch, "In the branch list: compare the ends of the current branch and the selected one.")
  ]
  static let openingKey = OpeningKey(
    [.character("B")], .branches, .time, "branches",
    HelpText("List the branches, and compare their ends", "If you go back and change the run, a new branch starts and the old one is kept.")
  ) { context in
    if let trace = context.source as? TraceSource { return [.open(TraceRunsOverlay(trace))] }
    let current = tree(context).firstIndex { $0.branch.id == context.source.bookmark.branch }
    return [.open(BranchesOverlay(cursor: ListCursor(selected: current ?? 0)))]
  }

  let title: String = "Branches"
  var cursor: ListCursor

  private static func tree(_ context: RenderContext) -> [BranchTree.Row] { context.source.run.map { BranchTree($0.branches).rows } ?? [] }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    guard let row = Self.tree(context).dropFirst(cursor.selected).first else { return [:] }
    return [.compareBranch: [.close, .compare(row.branch.id)]]
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] {
    let glyphs = context.ui.glyphs
    return Self.tree(context).map { row in
      let isCurrent = row.branch.id == context.source.bookmark.branch
      let origin = row.branch.parent == nil ? "from the start" : "from event \(row.branch.forkEvent)"
      let text =
        StyledText(isCurrent ? "\(glyphs.pointer) " : "  ", .borderFocused, .bold)
        + StyledText(Self.stem(row.follows, glyphs), .dim) + StyledText(row.branch.name, .branch, isCurrent ? .bold : [])
        + StyledText("   \(origin) to event \(row.branch.eventCount)", .dim)
      return ChoiceRow(text: text, actions: [.go(to: Bookmark(branch: row.branch.id, event: .max))])
    }
  }

  private static func stem(_ follows: [Bool], _ glyphs: GlyphSet) -> String {
    guard let own = follows.last else { return "" }
    let through = "\(glyphs.branchThrough) "
    let above = follows.dropLast().reduce(into: "") { $0 += $1 ? through : "  " }
    return above + (own ? glyphs.branchTee : glyphs.branch) + glyphs.timelineLine + " "
  }
}
