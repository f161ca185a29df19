import ClusterView
import Raft
import TerminalUI

/// How the fans of one board are written.
struct WaveStyle {
  let glyphs: GlyphSet
  var values: BoardValues
  /// The width of the area for the waves.
  let width: Int
  let hasTwoLabelLines: Bool
  /// The nodes under which a line is free for what they did.
  var nodesWithSpareLine: [NodeID] = []
  var hasTitles: Bool = true
  /// Whether messages have the names of the Raft paper.
  var usesPaperNames: Bool = false
  /// Set if the user has chosen how the kinds of messages are named.
  var nameOfKind: ((MessageKind) -> String)?

  static let titleWidth: Int = "delay 1".count
  /// In less, a classic commit fits only if every wave is as narrow as its title.
  private static let roomyWidth: Int = 50
  private static let widthForLongArms: Int = 70
  private static let widthForLongestArms: Int = 100
  /// A page has few fans.
  private static let lessonWidthForLongestArms: Int = 50
  private static let wordWidthMax: Int = 20

  var isNarrow: Bool { width < Self.roomyWidth }
  /// Whether the subjects would take the room of a whole commit.
  var namesOnlyKinds: Bool { !hasTwoLabelLines && width < Self.widthForLongArms }
  var labelGap: Int { isNarrow ? 1 : 2 }

  /// The length of the wire on each side of a trunk.
  var armLength: Int {
    if width >= (usesPaperNames ? Self.lessonWidthForLongestArms : Self.widthForLongestArms) { return 3 }
    return width >= Self.widthForLongArms ? 2 : 1
  }

  /// Shortens a piece of a label, so that a fan fits even if it is the only one.
  func word(_ text: String) -> String {
    glyphs.show(text).cut(toColumns: max(min(Self.wordWidthMax, width), 1), ellipsis: glyphs.ellipsis)
  }

  func text(of note: BoardNote) -> StyledText { StyledText(word(note.text + (note.value.map { " " + values[$0] } ?? "")), note.kind.style) }

  /// The lines of a label, joined if the header has only one.
  func label(_ first: String, _ second: String) -> [String] {
    if second.isEmpty { return [word(first)] }
    return hasTwoLabelLines ? [word(first), word(second)] : [word(first) + " " + word(second)]
  }
}

extension BoardNote.Kind {
  var style: Style {
    switch self {
    case .timeout: Style(.candidate)
    case .crash, .cut: Style(.fault)
    case .refusal, .earlierRival: Style(.warning)
    case .restart, .heal, .stepDown, .other: Style(.text)
    case .election: Style(.leader, .bold)
    case .commit: Style(.committedFast, .bold)
    case .answer: Style(.text, .bold)
    case .violation: Style(.error, [.bold, .reverse])
    }
  }
}
