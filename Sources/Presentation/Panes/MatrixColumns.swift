import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// Where the columns of a log matrix stand: each as wide as its longest value, where there is room.
struct MatrixColumns: Hashable, Sendable {
  /// The columns between two cells.
  let gap: Int
  /// How many of the first indexes have no room.
  let skipped: Int
  /// The columns of value and term within the cells, for the indexes that are shown.
  private let valueWidths: [Int]
  /// The columns that a value of one letter takes with the present term: nothing moves when one comes.
  private let valueWidthFree: Int

  /// The brackets, and the suffix that tells the track.
  private static let frameWidth = 3
  /// The columns of a value of one letter with a term of one digit.
  private static let valueWidthLeast = 2
  /// The columns of a value with its term below which nothing is cut.
  private static let valueWidthUncut = 6
  /// How many of the last indexes stay in sight, however long their values are.
  private static let indexCountLeast = 8

  /// - Parameters:
  ///   - gap: the columns between two cells, and how many there may be where the logs are short.
  ///   - room: the columns that the cells of a row share.
  init(_ view: ClusterView, gap: ClosedRange<Int> = 1...1, room: Int, _ glyphs: GlyphSet) {
    valueWidthFree = max(1 + MatrixText.term(view.term, glyphs).columns, Self.valueWidthLeast)
    let wanted = Self.wanted(view, least: valueWidthFree, glyphs)
    // The next two entries must have room, too.
    let wide = Self.width(wanted + [valueWidthFree, valueWidthFree], gap: gap.upperBound)
    self.gap = wide <= room ? gap.upperBound : gap.lowerBound
    let most = Self.valueWidthMost(wanted.suffix(Self.indexCountLeast), gap: self.gap, room: room)
    var widths: [Int] = []
    var free = room
    for width in wanted.reversed() {
      free -= Self.width([min(width, most)], gap: self.gap)
      if free < 0 { break }
      widths.append(min(width, most))
    }
    valueWidths = widths.reversed()
    skipped = wanted.count - widths.count
  }

  /// The columns that the values at each index take in full.
  private static func wanted(_ view: ClusterView, least: Int, _ glyphs: GlyphSet) -> [Int] {
    var wanted = [Int](repeating: least, count: view.indexes?.count ?? 0)
    for row in view.rows {
      for (position, cell) in row.cells.enumerated() {
        if case .entry(let entry) = cell { wanted[position] = max(wanted[position], MatrixText.value(of: entry, glyphs).columns) }
      }
    }
    return wanted
  }

  /// The most columns that a value gets, so that all of these have room.
  private static func valueWidthMost(_ wanted: ArraySlice<Int>, gap: Int, room: Int) -> Int {
    var most = max(min(wanted.max() ?? 0, room), valueWidthUncut)
    while most > valueWidthUncut, width(wanted.map { min($0, most) }, gap: gap) > room { most -= 1 }
    return most
  }

  private static func width(_ valueWidths: [Int], gap: Int) -> Int { valueWidths.reduce(0) { $0 + $1 + frameWidth + gap } }

  /// The columns of value and term at a position, counted from the first index that is shown; those behind the last one are free.
  func valueWidth(at position: Int) -> Int { valueWidths.indices.contains(position) ? valueWidths[position] : valueWidthFree }

  /// Brackets, value, term, suffix and a gap.
  func cellWidth(at position: Int) -> Int { valueWidth(at: position) + Self.frameWidth + gap }

  /// The columns before a position.
  func start(of position: Int) -> Int { (0..<position).reduce(0) { $0 + cellWidth(at: $1) } }

  /// The columns of a cell whose value is one letter, with a gap.
  static func cellWidthLeast(gap: Int) -> Int { valueWidthLeast + frameWidth + gap }

  /// The columns before the first index.
  static func fieldsWidth(_ kind: ScreenLayout.Kind) -> Int {
    switch kind {
    case .tiny, .compact, .stage: 23
    case .medium, .wide: 42
    }
  }
}
