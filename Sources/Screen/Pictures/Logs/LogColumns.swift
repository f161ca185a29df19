import ClusterView
import Raft
import TerminalUI

/// Fits the logs into a width. It gives up padding, terms and the ends of long values, oldest index first, before it leaves out any index.
struct LogColumns {
  /// How the entries of one column are written.
  struct Form: Equatable {
    /// The least width, if the entries are padded.
    var paddedWidth: Int?
    var showsTerm: Bool
    var valueLength: Int = LogColumns.longValueLength
    /// Whether a no-op is written as ``LogColumns/noOpMark``.
    var abbreviatesNoOp: Bool = false
    /// If set, an entry is only its term, in a block this wide, as in the Raft paper's figures.
    var figureWidth: Int?
  }

  struct Column {
    /// The index into `ClusterView.columns`.
    let position: Int
    let form: Form
    var width: Int
    /// One block per node, in the order of `ClusterView.nodes`.
    var blocks: [LogBlock] = []
  }

  private(set) var columns: [Column] = []
  private let view: ClusterView
  private let needs: LogNeeds
  private let width: Int
  private let glyphs: GlyphSet
  /// The positions of the columns that the text points at.
  private let pointed: [Int]
  /// The values' labels at each length that has been tried.
  private var labelsByLength: [Int: ValueLabels] = [:]

  static let noOpMark: String = "-"
  static let widthMin: Int = 2
  /// The width of a term with its mark, such as `t4≠`.
  static let markedFigureWidth: Int = 3
  private static let longValueLength: Int = 32
  private static let shortValueLength: Int = 12
  private static let shortestValueLength: Int = 7

  init(_ view: ClusterView, _ needs: LogNeeds, width: Int, glyphs: GlyphSet) {
    self.view = view
    self.needs = needs
    self.width = width
    self.glyphs = glyphs

    pointed = view.columns.indices.filter { position in
      !needs.highlights.isEmpty && view.nodes.contains { needs.highlights.contains(.cell($0.id, view.columns[position].index)) }
    }
    if view.columns.count * (LogNeeds.paddedWidth + 1) - 1 <= width {
      layOut(paddedWidth: LogNeeds.paddedWidth)
      if spareWidth >= 0 { return }
    }
    layOut(paddedWidth: nil)
    if isFigure { fitFigure() } else { fitValues() }
    scroll()
    restore { $0 = Form(showsTerm: $0.showsTerm, abbreviatesNoOp: $0.abbreviatesNoOp) }
    restoreNoOps()
    if !needs.isOnStage { restore { $0.showsTerm = true } }
  }

  private var spareWidth: Int { width - Self.width(of: columns) }

  private static func width(of columns: [Column]) -> Int { columns.reduce(-1) { $0 + $1.width + 1 } }

  /// Whether an index is under discussion, and so is abbreviated last.
  private func isSubject(_ position: Int) -> Bool { pointed.contains(position) || position >= view.columns.count - needs.recentCount }

  private func mayOmitTerm(at position: Int) -> Bool {
    switch needs.termRule {
    case .nowhere: !view.hasSeveralTerms(at: position)
    case .untilSettled: isBackground(position)
    case .atEndOfTerm: !isSubject(position) && view.continuesTerm(at: position)
    }
  }

  private func isBackground(_ position: Int) -> Bool {
    !isSubject(position) && view.isSettled(at: position) && !view.hasSeveralTerms(at: position)
  }
}

// MARK: Giving up detail

extension LogColumns {
  private mutating func layOut(paddedWidth: Int?) {
    let overflowCount = overflowCount
    columns = []
    for position in view.columns.indices.dropFirst(overflowCount) {
      var form = Form(paddedWidth: paddedWidth, showsTerm: needs.spellsTerms || view.hasSeveralTerms(at: position))
      // If some index cannot fit, fitting would take every step of narrowing, so start at the last step.
      form.abbreviatesNoOp = overflowCount > 0 && needs.isOnStage
      if overflowCount > 0 && !isSubject(position) {
        form.valueLength = Self.shortestValueLength
        if mayOmitTerm(at: position) { form.showsTerm = false }
      }
      columns.append(column(position, form))
    }
  }

  /// How many of the oldest indexes would be left out even if each column were only as wide as its number. Measuring those is slow.
  private var overflowCount: Int {
    var needed = -1
    for position in view.columns.indices.reversed() {
      needed += "\(view.columns[position].index)".utf8.count + 1
      if needed > width { return min(position, pointed.first ?? position) }
    }
    return 0
  }

  /// Whether most indexes hold entries that were given by their terms alone.
  private var isFigure: Bool { needs.isOnStage && 2 * columns.count { view.hasBareTerm(at: $0.position) } > columns.count }

  private mutating func fitFigure() {
    for figureWidth in [Self.markedFigureWidth, 2, 1] where spareWidth < 0 {
      for place in columns.indices { reform(at: place) { $0.figureWidth = figureWidth } }
    }
  }

  private mutating func fitValues() {
    guard spareWidth < 0 else { return }
    let all = columns.map { $0.position }
    narrow(all.filter(mayOmitTerm)) { $0.showsTerm = false }
    if needs.isOnStage { abbreviateNoOps() }
    shorten(all.filter { !pointed.contains($0) }, to: Self.shortValueLength)
    shorten(all.filter { !isSubject($0) }, to: Self.shortestValueLength)
    let subjects = columns.filter { isSubject($0.position) }
    if Self.width(of: subjects) > width { shorten(subjects.map { $0.position }, to: Self.shortestValueLength) }
  }

  /// Abbreviates all no-ops or none, so that a picture spells them in one way.
  private mutating func abbreviateNoOps() {
    guard spareWidth < 0 else { return }
    let whole = columns
    // A text that points at a no-op calls it by its name, which is worth the no-ops of earlier leaders.
    let pointsAtNoOp = columns.contains { pointed.contains($0.position) && $0.blocks.contains { $0.cell.isNoOp } }
    while pointsAtNoOp && spareWidth < 0 && startsWithDispensableNoOp { columns.removeFirst() }
    guard spareWidth < 0 else { return }
    columns = whole
    setAbbreviatesNoOps(true)
    if spareWidth < 0 && startsWithDispensableNoOp { columns.removeFirst() }
  }

  private mutating func setAbbreviatesNoOps(_ abbreviates: Bool) {
    for place in columns.indices { reform(at: place) { $0.abbreviatesNoOp = abbreviates } }
  }

  private mutating func restoreNoOps() {
    let narrow = columns
    setAbbreviatesNoOps(false)
    if spareWidth < 0 { columns = narrow }
  }

  /// The first leader's no-op is worth less than a whole value, unless a log would look empty without it.
  private var startsWithDispensableNoOp: Bool {
    guard columns.count > 1, isBackground(columns[0].position) else { return false }
    return columns[0].blocks.allSatisfy { $0.cell.isNoOp } && columns[1].blocks.allSatisfy { $0.cell.hasEntry }
  }

  private mutating func shorten(_ positions: [Int], to length: Int) {
    let long = positions.filter { position in view.nodes.contains { $0.cells[position].value.utf8.count > length } }
    narrow(long) { $0.valueLength = min($0.valueLength, length) }
  }

  /// Changes the form of some columns, oldest first, until all fit.
  private mutating func narrow(_ positions: [Int], by change: (inout Form) -> Void) {
    for place in columns.indices where spareWidth < 0 && positions.contains(columns[place].position) { reform(at: place, change) }
  }

  private mutating func reform(at place: Int, _ change: (inout Form) -> Void) {
    var form = columns[place].form
    change(&form)
    if form != columns[place].form { columns[place] = column(columns[place].position, form) }
  }

  /// Leaves out the oldest indexes, up to the first one that the text points at, and then the newest.
  private mutating func scroll() {
    while spareWidth < 0 && columns.count > 1 {
      if pointed.contains(columns[0].position) { columns.removeLast() } else { columns.removeFirst() }
    }
  }

  /// Gives the width that is left back to the columns, from the newest.
  private mutating func restore(_ change: (inout Form) -> Void) {
    for place in columns.indices.reversed() where columns[place].form.figureWidth == nil {
      let narrow = columns[place]
      reform(at: place, change)
      if spareWidth < 0 { columns[place] = narrow }
    }
  }
}

// MARK: Measuring a column

extension LogColumns {
  private mutating func column(_ position: Int, _ form: Form) -> Column {
    let index = view.columns[position].index
    let labels = labels(length: form.valueLength)
    var column = Column(position: position, form: form, width: max(titleWidth(at: position), needs.leastWidths[index] ?? 0))
    for node in view.nodes {
      let cell = node.cells[position]
      // Most nodes have the same entry, and measuring one is slow.
      if let last = column.blocks.last, last.cell == cell {
        column.blocks.append(last)
        continue
      }
      let block = block(cell, at: index, form, labels)
      column.blocks.append(block)
      column.width = max(column.width, block.width(latestTerm: view.term))
    }
    let omitsTerms = column.blocks.contains { !$0.showsTerm }
    let unpaddedWidth = omitsTerms ? Self.widthMin : needs.unpaddedWidth
    column.width = max(column.width, form.figureWidth ?? form.paddedWidth ?? unpaddedWidth)
    return column
  }

  /// A stage makes room for the track of the last index, and of those that it points at.
  private func titleWidth(at position: Int) -> Int {
    let indexWidth = "\(view.columns[position].index)".utf8.count
    let namesTrack = needs.isOnStage && (pointed.contains(position) || position == view.columns.count - 1)
    guard namesTrack, let track = view.track(at: position) else { return indexWidth }
    return max(indexWidth, track.word.columns)
  }

  private mutating func labels(length: Int) -> ValueLabels {
    if let known = labelsByLength[length] { return known }
    var values: [String] = []
    for position in view.columns.indices {
      for node in view.nodes where node.cells[position].value != values.last { values.append(node.cells[position].value) }
    }
    let labels = ValueLabels(values, length: length)
    labelsByLength[length] = labels
    return labels
  }

  private func block(_ cell: LogCell, at index: LogIndex, _ form: Form, _ labels: ValueLabels) -> LogBlock {
    let isPadded = form.paddedWidth != nil
    if let figureWidth = form.figureWidth, let term = cell.term, !cell.isViolation {
      let label = ["t\(term)" + mark(of: cell), "t\(term)"].first { $0.columns <= figureWidth } ?? "\(term)"
      return LogBlock(cell: cell, label: label, isPadded: false, showsTerm: false, glyphs: glyphs, showsMarks: false)
    }
    // The pane shows the made-up value of such an entry while it has room, because the other panes refer to that.
    if let term = cell.bareTerm(at: index), needs.isOnStage || !isPadded {
      return LogBlock(cell: cell, label: needs.isOnStage ? "t\(term)" : "\(term)", isPadded: isPadded, showsTerm: false, glyphs: glyphs)
    }
    let label = form.abbreviatesNoOp && cell.isNoOp ? Self.noOpMark : labels[cell.value]
    return LogBlock(cell: cell, label: label, isPadded: isPadded, showsTerm: form.showsTerm, glyphs: glyphs)
  }

  private func mark(of cell: LogCell) -> String {
    switch cell.state {
    case .committed: glyphs.tick
    case .conflict: glyphs.show("≠")
    default: ""
    }
  }
}
