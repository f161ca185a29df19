import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// How an entry is written in a log matrix.
struct MatrixText {
  /// The columns of value and term.
  var valueWidth: Int
  /// The characters that are drawn with.
  var glyphs: GlyphSet

  /// What a cell shows.
  func text(of cell: CellView, isDown: Bool) -> StyledText {
    switch cell {
    case .missing: StyledText(" ..", .missing)
    case .compacted: StyledText(" --", .missing)
    case .entry(let entry): text(of: entry, isDown: isDown)
    }
  }

  /// `(a₃)` self-approved, `[a₃]` leader-approved, `{a₃)` and `{a₃}` the same in memory only; `!` committed fast, `=` committed classically,
  /// `~` differs from the leader's.
  private func text(of entry: EntryView, isDown: Bool) -> StyledText {
    let term = Self.term(entry.term, glyphs)
    let room = valueWidth - term.columns
    let tag = entry.value.cellTag.cut(toColumns: room, ellipsis: room > 2 ? glyphs.ellipsis : "")
    var suffix = ""
    if entry.isCommitted, let track = entry.track { suffix = track == .fast ? "!" : "=" }
    if entry.differsFromLeader { suffix = "~" }
    var attributes: Attributes = []
    if entry.isCommitted { attributes.insert(.bold) }
    if entry.changedByEvent { attributes.insert(.underline) }
    let brackets = Self.brackets(of: entry)
    // A character that is wider than the column leaves a sign that there is something.
    let text = brackets.open + (tag.isEmpty ? glyphs.ellipsis : tag) + term + brackets.close + suffix
    return StyledText(text, isDown ? .crashed : paint(of: entry), attributes)
  }

  /// The shape tells who approved an entry, and whether it would outlive a crash.
  private static func brackets(of entry: EntryView) -> (open: String, close: String) {
    switch (entry.approval, entry.isDurable) {
    case (.selfApproved, true): ("(", ")")
    case (.leaderApproved, true): ("[", "]")
    case (.selfApproved, false): ("{", ")")
    case (.leaderApproved, false): ("{", "}")
    }
  }

  /// The whole value with its term.
  static func value(of entry: EntryView, _ glyphs: GlyphSet) -> String { glyphs.show(entry.value.cellTag) + term(entry.term, glyphs) }

  /// A term in low digits, so that it never runs into the value: `₃`; `:3` where there are none.
  static func term(_ term: Term, _ glyphs: GlyphSet) -> String { glyphs.low(term.value) }

  private func paint(of entry: EntryView) -> StyleRole {
    if entry.differsFromLeader { return .conflict }
    if entry.isCommitted { return entry.track == .fast ? .committedFast : .committedClassic }
    return entry.approval == .selfApproved ? .selfApproved : .leaderApproved
  }
}
