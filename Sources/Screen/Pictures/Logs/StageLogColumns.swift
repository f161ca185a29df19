import ClusterView
import Raft
import TerminalUI

/// Fits the logs into the narrow pane of a lesson's stage. It gives up detail step by step before it leaves out any index, and keeps the
/// indexes that the page points at in view.
struct StageLogColumns {
  /// How the entries of one column are written.
  struct Form: Equatable {
    var isPadded: Bool = true
    var showsTerm: Bool = true
    var valueLength: Int = StageLogColumns.longValueLength
    /// Whether a no-op is written as ``StageLogColumns/noOpMark``.
    var abbreviatesNoOp: Bool = false
    /// If set, an entry is only its term, in a block this wide, as in the Raft paper's figures.
    var figureWidth: Int?
  }

  struct Column {
    /// The index into `ClusterView.columns`.
    var position: Int
    var form: Form
    var width: Int
    /// One block per node.
    var blocks: [LogBlock]
    var isPointedAt: Bool = false
    /// What follows the index in the header of a fast cluster: the track that committed a client's value there.
    var track = StyledText()
  }

  private(set) var columns: [Column] = []
  private let view: ClusterView
  private let width: Int
  private let glyphs: GlyphSet
  private let values: [String]
  /// The values' labels at each length that has been tried.
  private var labelsByLength: [Int: ValueLabels] = [:]
  /// The positions of the columns that the page points at.
  private let pointed: [Int]

  static let noOp: String = "no-op"
  static let noOpMark: String = "-"
  /// The width of a term with its mark, such as `t4≠`.
  static let markedFigureWidth: Int = 3
  private static let paddedWidthMin: Int = 10
  private static let longValueLength: Int = 24
  private static let shortValueLength: Int = 12
  private static let shortestValueLength: Int = 7

  init(_ view: ClusterView, width: Int, stage: StageLook, highlights: Set<Highlight>, glyphs: GlyphSet) {
    self.view = view
    self.width = width
    self.glyphs = glyphs
    values = Set(view.nodes.flatMap { $0.cells }.map { $0.value }).sorted()
    pointed = view.columns.indices.filter { position in
      view.nodes.contains { highlights.contains(.cell($0.id, view.columns[position].index)) }
    }
    let mayFitPadded = view.columns.count * (Self.paddedWidthMin + 1) - 1 <= width
    let overflowCount = overflowCount
    for position in view.columns.indices.dropFirst(overflowCount) {
      var form = Form(isPadded: mayFitPadded, showsTerm: stage.spellsTerms || view.hasSeveralTerms(at: position))
      // If some index cannot fit, fitting would take every step of narrowing, so start at the last step.
      if overflowCount > 0 && !pointed.contains(position) {
        form.valueLength = Self.shortestValueLength
        form.abbreviatesNoOp = true
        let isSettled = view.nodes.allSatisfy { $0.cells[position].isSettled }
        if isSettled || !stage.showsTerms { form.showsTerm = view.hasSeveralTerms(at: position) }
      }
      columns.append(column(position, form))
    }
    if spareWidth < 0 { reform { $0.isPadded = false } }
    if isFigure { fitFigure() } else { fitValues(needsTerms: stage.showsTerms) }
    scroll()
    restoreValues()
  }

  var spareWidth: Int { width - columns.reduce(-1) { $0 + $1.width + 1 } }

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
  private var isFigure: Bool { 2 * columns.count(where: hasBareEntry) > columns.count }

  private func hasBareEntry(_ column: Column) -> Bool {
    column.blocks.contains { $0.cell.bareTerm(at: view.columns[column.position].index) != nil }
  }

  private mutating func fitFigure() {
    for figureWidth in [Self.markedFigureWidth, 2, 1] where spareWidth < 0 { reform { $0.figureWidth = figureWidth } }
  }

  /// - Parameter needsTerms: Whether the page is about terms, which are then the last detail to go.
  private mutating func fitValues(needsTerms: Bool) {
    if !needsTerms { narrow(where: { $0.hasOneTerm }, by: { $0.showsTerm = false }) }
    narrow(where: { $0.isBackground }, by: { $0.showsTerm = false })
    narrow(where: { !$0.isPointedAt }, by: { $0.abbreviatesNoOp = true })
    if spareWidth < 0 && startsWithDispensableNoOp { columns.removeFirst() }
    narrow(where: { _ in true }, by: { $0.abbreviatesNoOp = true })
    narrow(where: { !$0.isPointedAt }, by: { $0.valueLength = min($0.valueLength, Self.shortValueLength) })
    narrow(where: { !$0.isPointedAt }, by: { $0.valueLength = Self.shortestValueLength })
    let pointedWidth = columns.filter { $0.isPointedAt }.reduce(-1) { $0 + $1.width + 1 }
    if pointedWidth > width { narrow(where: { $0.isPointedAt }, by: { $0.valueLength = Self.shortestValueLength }) }
  }

  /// The first leader's no-op is worth less than a whole value, unless a log would look empty without it.
  private var startsWithDispensableNoOp: Bool {
    guard columns.count > 1, columns[0].isBackground, columns[0].hasOnlyNoOps else { return false }
    return columns[1].blocks.allSatisfy { $0.cell.hasEntry }
  }

  private mutating func reform(_ change: (inout Form) -> Void) {
    for place in columns.indices { reform(at: place, change) }
  }

  /// Changes the form of matching columns, oldest first, until the columns fit.
  private mutating func narrow(where matches: (Column) -> Bool, by change: (inout Form) -> Void) {
    for place in columns.indices where spareWidth < 0 && matches(columns[place]) { reform(at: place, change) }
  }

  private mutating func reform(at place: Int, _ change: (inout Form) -> Void) {
    var form = columns[place].form
    change(&form)
    if form != columns[place].form { columns[place] = column(columns[place].position, form) }
  }

  /// Leaves out the oldest indexes, up to the first one that the page points at, and then the newest.
  private mutating func scroll() {
    while spareWidth < 0 && columns.count > 1 {
      if columns[0].isPointedAt { columns.removeLast() } else { columns.removeFirst() }
    }
  }

  /// Gives the width that is left back to abbreviated values, from the newest.
  private mutating func restoreValues() {
    for place in columns.indices.reversed() where columns[place].form.abbreviatesNoOp {
      let narrow = columns[place]
      guard narrow.form.figureWidth == nil else { continue }
      reform(at: place) { $0 = Form(isPadded: false, showsTerm: narrow.form.showsTerm) }
      if spareWidth < 0 { columns[place] = narrow }
    }
  }

  private mutating func column(_ position: Int, _ form: Form) -> Column {
    let index = view.columns[position].index
    let labels = labelsByLength[form.valueLength] ?? ValueLabels(values, length: form.valueLength)
    labelsByLength[form.valueLength] = labels
    let widthMin = form.figureWidth ?? (form.isPadded ? Self.paddedWidthMin : 2)
    var column = Column(position: position, form: form, width: max("\(index)".count, widthMin), blocks: [])
    column.isPointedAt = pointed.contains(position)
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
    if let track = view.track(at: position) { column.track = StyledText(" " + track.word, track.role) }
    let isSubject = column.isPointedAt || position == view.columns.count - 1
    if isSubject { column.width = max(column.width, "\(index)".count + column.track.columns) }
    return column
  }

  private func mark(of cell: LogCell) -> String {
    switch cell.state {
    case .committed: glyphs.tick
    case .conflict: glyphs.show("≠")
    default: ""
    }
  }

  private func block(_ cell: LogCell, at index: LogIndex, _ form: Form, _ labels: ValueLabels) -> LogBlock {
    if let figureWidth = form.figureWidth, let term = cell.term, !cell.isViolation {
      let label = ["t\(term)" + mark(of: cell), "t\(term)"].first { $0.columns <= figureWidth } ?? "\(term)"
      return LogBlock(cell: cell, label: label, isPadded: false, showsTerm: false, glyphs: glyphs, showsMarks: false)
    }
    if let term = cell.bareTerm(at: index) {
      return LogBlock(cell: cell, label: "t\(term)", isPadded: form.isPadded, showsTerm: false, glyphs: glyphs)
    }
    let label = form.abbreviatesNoOp && cell.value == Self.noOp ? Self.noOpMark : labels[cell.value]
    return LogBlock(cell: cell, label: label, isPadded: form.isPadded, showsTerm: form.showsTerm, glyphs: glyphs)
  }
}

extension StageLogColumns.Column {
  fileprivate var hasOneTerm: Bool { Set(blocks.compactMap { $0.cell.term }).count <= 1 }

  fileprivate var hasOnlyNoOps: Bool { blocks.allSatisfy { $0.cell.value == StageLogColumns.noOp } }

  /// Whether every node knows that this index is committed, and the page does not point at it.
  fileprivate var isBackground: Bool {
    guard hasOneTerm, !isPointedAt else { return false }
    return blocks.allSatisfy { $0.cell.isSettled }
  }
}

extension LogCell {
  fileprivate var isSettled: Bool { state == .committed || state == .compacted }
}
