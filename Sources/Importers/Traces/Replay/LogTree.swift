import Raft

/// One version of a node's log, represented as a pointer into the ``LogTree``.
struct NodeLog: Hashable, Sendable {
  /// The last index that a snapshot has replaced.
  var snapshotIndex: Int = 0
  /// The last known entry of the log, or nil if nothing is known about it.
  var tip: LogTree.Cell?
  /// Whether `tip` is known to be the last entry. If false, unreported entries may follow it.
  var hasKnownEnd: Bool = false
}

/// Every version of every log. Each entry points to its predecessor, so a version costs only the entries that it adds, and the log at any
/// step is available without a replay.
struct LogTree: Sendable {
  typealias Cell = Int32

  private struct Link: Sendable {
    let index: Int
    let entry: TraceEntry
    /// The preceding entry. An entry whose predecessors are unknown is a root of the tree, and is its own parent.
    let parent: Cell
    /// A skip pointer to an earlier entry of the same log. It is chosen as in a skew-binary list (Myers, 1983), so that looking up an index
    /// takes logarithmic time.
    let jump: Cell
  }

  private var links: PagedArray<Link> = PagedArray([Link(index: 0, entry: TraceEntry(term: 0), parent: 0, jump: 0)])

  static let emptyLog = NodeLog(tip: 0, hasKnownEnd: true)

  func index(of cell: Cell) -> Int { links[Int(cell)].index }
  func entry(of cell: Cell) -> TraceEntry { links[Int(cell)].entry }

  /// The last index, if it is known.
  func lastIndex(of log: NodeLog) -> Int? { log.hasKnownEnd ? log.tip.map(index) : nil }

  /// Whether the log is known to end before the index.
  func log(_ log: NodeLog, lacks index: Int) -> Bool { lastIndex(of: log).map { $0 < index } ?? false }

  func cell(at index: Int, in log: NodeLog) -> Cell? {
    guard var cell = log.tip else { return nil }
    while links[Int(cell)].index > index {
      let link: Link = links[Int(cell)]
      if link.parent == cell { return nil }
      cell = links[Int(link.jump)].index >= index ? link.jump : link.parent
    }
    return links[Int(cell)].index == index ? cell : nil
  }

  func entry(at index: Int, in log: NodeLog) -> TraceEntry? { cell(at: index, in: log).map(entry) }

  func term(at index: Int, in log: NodeLog) -> Int? { entry(at: index, in: log)?.term }

  /// Whether the log is known to end before the index, or to have a different entry there.
  func log(_ log: NodeLog, lacks expected: TraceEntry, at index: Int, comparingTerms: Bool = true) -> Bool {
    guard let actual = entry(at: index, in: log) else { return self.log(log, lacks: index) }
    return actual.differs(from: expected, comparingTerms: comparingTerms)
  }

  func firstIndex(of value: Symbol, from first: Int, to last: Int, in log: NodeLog) -> Int? {
    cells(from: first, to: last, in: log).first { entry(of: $0).value == value }.map(index)
  }

  /// Returns references to the log's known entries with indexes from `first` to `last`, in ascending order.
  func cells(from first: Int, to last: Int, in log: NodeLog) -> [Cell] {
    guard let tip = log.tip, var cell = cell(at: min(last, index(of: tip)), in: log) else { return [] }
    var cells: [Cell] = []
    while index(of: cell) >= first {
      cells.append(cell)
      if links[Int(cell)].parent == cell { break }
      cell = links[Int(cell)].parent
    }
    return cells.reversed()
  }

  /// Replaces the log's entries from index `from` onwards.
  ///
  /// - Returns: The first index that changed, or nil if the log is unchanged.
  mutating func write(_ entries: [TraceEntry], from: Int, to log: inout NodeLog) -> Int? {
    let first: Int = max(from, log.snapshotIndex + 1)
    var entries: ArraySlice<TraceEntry> = entries.dropFirst(first - from)
    var tip: Cell = cell(at: first - 1, in: log) ?? (first == 1 ? 0 : addRoot(at: first - 1, TraceEntry()))
    for cell in cells(from: first, to: first + entries.count - 1, in: log) {
      let old: TraceEntry = entry(of: cell)
      let new: TraceEntry = entries[entries.startIndex]
      guard links[Int(cell)].parent == tip, old.term == new.term, new.value == nil || old.value == new.value else { break }
      tip = cell
      entries = entries.dropFirst()
    }
    let changed: Int = index(of: tip) + 1
    for entry in entries { tip = add(entry, after: tip) }
    defer {
      log.tip = tip
      log.hasKnownEnd = true
    }
    return tip == log.tip && log.hasKnownEnd ? nil : changed
  }

  /// Installs a snapshot. Keeps the entries after `index` if the log's term at `index` is unknown or matches the snapshot's term.
  mutating func compact(_ log: inout NodeLog, to index: Int, last: TraceEntry) {
    guard index > log.snapshotIndex else { return }
    log.snapshotIndex = index
    let held: Cell? = cell(at: index, in: log)
    let tipIndex: Int = log.tip.map(self.index) ?? 0
    let heldTerm: Int? = held.flatMap { entry(of: $0).term }
    // If the log's term at the snapshot index is unknown, there is no evidence of a conflict, so keep the entries after the snapshot.
    if tipIndex > index && heldTerm == nil { return }
    if heldTerm != nil && heldTerm == last.term { return }
    if tipIndex > index && last.term == nil { log.hasKnownEnd = false }
    log.tip = addRoot(at: index, last)
  }

  private mutating func addRoot(at index: Int, _ entry: TraceEntry) -> Cell {
    let cell = Cell(links.count)
    links.append(Link(index: index, entry: entry, parent: cell, jump: cell))
    return cell
  }

  private mutating func add(_ entry: TraceEntry, after parent: Cell) -> Cell {
    let link: Link = links[Int(parent)]
    let jump: Link = links[Int(link.jump)]
    let isBalanced: Bool = link.index - jump.index == jump.index - index(of: jump.jump)
    links.append(Link(index: link.index + 1, entry: entry, parent: parent, jump: isBalanced ? jump.jump : parent))
    return Cell(links.count - 1)
  }
}

/// The end of a log. The greater of two is that of the more up-to-date log.
struct LogEnd: Comparable {
  let term: Int
  let index: Int

  static func < (left: LogEnd, right: LogEnd) -> Bool { (left.term, left.index) < (right.term, right.index) }

  /// The end of a sentence about the log.
  var text: String { index == 0 ? "is empty" : "ends at index \(index) in term \(term)" }
}
