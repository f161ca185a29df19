import ClusterView
import Raft
import TerminalUI

/// One column of a board's messages: a fan with its rivals, or what some nodes did on their own.
struct WaveColumn {
  /// How much the column matters when not all fit. Most important first.
  enum Rank: Comparable {
    case selected
    /// The text is about it, or the subject waits for it.
    case essential
    case news
    /// It cannot change the outcome.
    case aside
  }

  var fans: [Fan] = []
  /// At most one for each node.
  var notes: [BoardNote] = []
  var rank: Rank = .news
  /// Which of a request's delays the column is, counted from 1.
  var delay: Int?
  var isAfterTimer: Bool = false

  /// The event in which the column began.
  var start: Int { fans.first?.first.sentIn ?? notes.first?.event ?? 0 }

  var isInFlight: Bool { fans.contains { $0.has(.inFlight) || $0.has(.held) } }

  var withoutNumber: WaveColumn { WaveColumn(fans: fans, notes: notes, rank: rank, isAfterTimer: isAfterTimer) }

  /// A column for each rival.
  var apart: [WaveColumn] { fans.count > 1 ? fans.map { WaveColumn(fans: [$0], rank: rank) } : [self] }

  /// Puts notes into as few columns as keep each node's in order.
  static func packing(_ notes: [BoardNote]) -> [WaveColumn] {
    var columns: [WaveColumn] = []
    for note in notes {
      let own = columns.last?.notes.first { $0.node == note.node }
      if own?.text == note.text { continue }
      if columns.isEmpty || own != nil { columns.append(WaveColumn()) }
      columns[columns.count - 1].notes.append(note)
    }
    return columns
  }
}

extension [WaveColumn] {
  /// Appends a fan's column, unless it is a proposal or a request for votes that can share that of its rival.
  mutating func add(_ column: WaveColumn) {
    let fan = column.fans[0]
    guard !fan.isReply, let rival = last, !rival.fans.isEmpty, rival.fans.allSatisfy(fan.competes) else { return append(column) }
    self[count - 1].fans.append(fan)
    self[count - 1].rank = Swift.min(rival.rank, column.rank)
  }
}

/// A column's texts, and the width that they need.
struct ColumnShape {
  let column: WaveColumn
  let fans: [FanShape]
  /// Includes the gap to the next column.
  let widthMin: Int
  /// The width at which the labels are whole, and stand apart from the next.
  let widthLegible: Int
  /// The width at which nothing has to be shortened.
  let widthWanted: Int

  /// - Parameter notes: Those of all waves, among which are the timers that sent a fan.
  init(_ column: WaveColumn, notes: [BoardNote], _ style: WaveStyle) {
    self.column = column
    fans = column.fans.map { FanShape($0, openings: Self.openings(of: $0, in: column, notes), style) }
    let notesWidth = column.notes.reduce(0) { max($0, style.text(of: $1).columns + 1) }
    let titleWidth = column.delay.map { WaveStyle.title(ofDelay: $0).columns + 1 } ?? 0
    var fansWidth = fans.first?.widthMin ?? 0
    if fans.count > 1 {
      let share = fans.reduce(0) { max($0, $1.widthMinAmongRivals) }
      fansWidth = max(fans.count * share, fans[0].label.rivalsKind.columns + 1)
    }
    widthMin = max(fansWidth, notesWidth, titleWidth)
    // A delay's number tells where its label begins.
    widthLegible = column.delay == nil && fans.count == 1 ? max(widthMin, fans[0].widthLegible) : widthMin
    widthWanted = max(widthLegible, fans.count * fans.reduce(0) { max($0, $1.widthWanted) })
  }

  /// The ways to say what made a node send a fan, if no message did. Longest first.
  private static func openings(of fan: Fan, in column: WaveColumn, _ notes: [BoardNote]) -> [StyledText] {
    guard !fan.isReply else { return [] }
    let word = notes.first(where: fan.isCaused).map { StyledText($0.text, $0.kind.style) }
    if column.isAfterTimer { return [word ?? StyledText("waits", .dim), StyledText("~", .dim)] }
    return word.map { [$0] } ?? []
  }
}
