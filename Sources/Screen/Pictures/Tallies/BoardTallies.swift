import ClusterView
import Raft
import TerminalUI

/// Chooses a board's tally rows: those of the headline's subject first, and then those of the oldest open index.
struct BoardTallies {
  private(set) var rows: [TallyRow] = []

  /// More tallies than any board has room for. The others are only counted.
  private static let countMax: Int = 8
  /// The tallies that have no row.
  private var restCount: Int = 0

  /// - Parameters:
  ///   - subject: The news that the headline tells.
  ///   - request: The request whose delays the board draws.
  init(
    _ view: ClusterView, _ look: ClusterLook, _ contents: BoardContents, about subject: NewsItem?, request: RequestDelays?,
    values: BoardValues
  ) {
    guard view.nodes.count > 1, contents.hasTallies, look.showsTallies else { return }
    var tallies = view.currentTallies(since: look.stepStart, withSecondCounts: !look.traits.showsOneTally)
    if let request, !tallies.contains(where: { $0.covers(request.index) }) {
      let isTold = subject?.requests.contains(request.position) == true
      if isTold || tallies.isEmpty { tallies += Self.commit(of: request, in: view) }
    }
    if let subject, subject.kind == .counting, !look.traits.showsOneTally {
      tallies = view.tallies.filter { Self.countsVotes($0, toldBy: subject) && !tallies.contains($0) } + tallies
    }
    tallies = tallies.filter { contents.hasLogs || $0.indexes == nil }
    // An entry that some node knows to be committed waits for nothing.
    let committed = view.nodes.reduce(0) { $1.isRunning ? max($0, $1.commitIndex) : $0 }
    if !look.hasText { tallies.removeAll { $0.awaitedIndex != nil && $0.indexes?.upperBound ?? 0 <= committed } }
    let pointed = look.pointedIndexes
    if look.hasText && !pointed.isEmpty { tallies = Self.tallies(among: tallies, about: pointed) }
    tallies = Self.ordered(tallies, in: view, about: subject, isOnPage: look.hasText)
    let counted = tallies
    if !look.traits.showsOneTally {
      tallies = Self.awaitedFirst(tallies)
    } else if let first = tallies.first {
      // An open index would look forgotten without its row.
      let open = look.hasText ? nil : tallies.first { $0.outcome == .open && $0.indexes != nil && !$0.countsReports }
      tallies = tallies.filter { Self.belongs($0, with: first) || $0.title == open?.title }
    }
    let firstTitle = tallies.first?.title
    tallies = Self.shortening(tallies, to: Self.countMax) { $0.outcome != .open && $0.title != firstTitle }
    for tally in tallies.prefix(Self.countMax) {
      rows += TallyRow.rows(of: tally, in: view) { Self.name(of: $0, in: tally, view, values) }
    }
    restCount = max(tallies.count - Self.countMax, 0)
    // Only a page draws the replies that came after a commit.
    if !look.hasText { rows = rows.map { $0.withoutLateReplies } }
    if !look.showsTerms { rows = rows.map { $0.title.hasPrefix("term") ? $0.titled("election") : $0 } }
    guard contents.hasLogs, view.isComplete, !look.hasText else { return }
    rows += Self.uncounted(in: view, besides: counted, values)
    guard !look.traits.showsOneTally else { return }
    for rival in Self.uncountedRivals(in: view, besides: counted, values) {
      rows.insert(rival, at: rows.lastIndex { $0.title == rival.title }.map { $0 + 1 } ?? rows.count)
    }
  }

  /// The rows of every tally, however old.
  init(everyTallyIn view: ClusterView, values: BoardValues, countMax: Int) {
    for tally in view.tallies.prefix(countMax) {
      rows += TallyRow.rows(of: tally, in: view) { Self.name(of: $0, in: tally, view, values) }
    }
    guard view.isComplete else { return }
    let firstDecided = rows.firstIndex { $0.isDecided } ?? rows.count
    rows.insert(contentsOf: Self.uncounted(in: view, besides: view.tallies, values), at: firstDecided)
  }

  /// The rows that fit, and the number of open counts that do not. A count that has ended gives way and is not missed, because the logs or
  /// the nodes show its result. The first is the subject's, and stays.
  func fitting(_ count: Int) -> (rows: ArraySlice<TallyRow>, leftOutCount: Int) {
    let kept = Self.shortening(rows, to: count) { $0.isDecided && $0.title != rows[0].title }
    return (kept.prefix(count), kept.dropFirst(count).count { !$0.isDecided } + restCount)
  }

  /// Removes spare items, from the end, for as long as there are too many.
  private static func shortening<Item>(_ all: [Item], to count: Int, isSpare: (Item) -> Bool) -> [Item] {
    var items = all
    while items.count > count, let position = items.lastIndex(where: isSpare) { items.remove(at: position) }
    return items
  }

  /// Leaves out the counts of other entries, except the one with which a marked entry commits.
  private static func tallies(among tallies: [VoteTally], about indexes: [LogIndex]) -> [VoteTally] {
    let wanted = indexes + tallies.filter { indexes.contains(where: $0.covers) }.compactMap { $0.awaitedIndex }
    return tallies.filter { $0.indexes == nil || wanted.contains(where: $0.covers) }
  }

  private static func countsVotes(_ tally: VoteTally, toldBy subject: NewsItem) -> Bool {
    tally.purpose == .fastTrack && tally.proposer == nil && !tally.options.isEmpty && subject.indexes.contains(where: tally.covers)
  }

  /// The count that committed a value stays as long as its messages do.
  private static func commit(of request: RequestDelays, in view: ClusterView) -> [VoteTally] {
    guard let event = request.commitEvent else { return [] }
    return view.currentTallies(since: event - 1).filter { $0.covers(request.index) && !$0.countsReports }
  }

  private static func ordered(_ tallies: [VoteTally], in view: ClusterView, about subject: NewsItem?, isOnPage: Bool) -> [VoteTally] {
    let requests = view.requestDelays.filter { subject?.requests.contains($0.position) == true }
    let indexes = (subject?.indexes ?? []) + requests.map { $0.index }
    let hasRivalWon = tallies.contains { $0.purpose == .election && $0.outcome == .reached("elected") }
    // A page has no headline. It is about its election until the winner has had replies.
    let endsWithWin = isOnPage && hasRivalWon && !tallies.contains { $0.purpose == .replication && $0.has(.counted) }
    // The election explains how its winner came to break a rule.
    let isWinHarmful = hasRivalWon && subject?.kind == .violation
    let isElection = endsWithWin || isWinHarmful || subject?.tone == .election || (view.leader == nil && subject?.tone != .commit)
    func rank(of tally: VoteTally) -> Int {
      if case .failed = tally.outcome { return isElection && !hasRivalWon ? 1 : 6 }
      switch tally.purpose {
      case .election where tally.countsReports && endsWithWin: return -1
      case .election where tally.countsReports: return isElection ? 2 : 6
      case .election where tally.outcome != .open: return isElection ? 0 : 5
      case .election: return isElection && !hasRivalWon ? 1 : 5
      case .other: return subject?.kind == .read || subject?.kind == .readRound ? 0 : 5
      default: return indexes.contains(where: tally.covers) ? 3 : 4
      }
    }
    // Among equals, the latest commit is the news, and candidates keep their places.
    func place(of tally: VoteTally) -> Int {
      guard tally.indexes == nil else { return tally.outcome == .open ? 0 : -tally.decidedIn }
      return view.nodes.firstIndex { $0.id == tally.counter } ?? 0
    }
    return tallies.sorted { (rank(of: $0), place(of: $0)) < (rank(of: $1), place(of: $1)) }
  }

  /// An entry from an earlier term gives its place to the one that commits it, and follows that.
  private static func awaitedFirst(_ tallies: [VoteTally]) -> [VoteTally] {
    guard let waiting = tallies.firstIndex(where: { $0.awaitedIndex != nil }), let index = tallies[waiting].awaitedIndex,
      let awaited = tallies.indices.dropFirst(waiting + 1).first(where: { tallies[$0].covers(index) && !tallies[$0].countsReports })
    else { return tallies }
    var tallies = tallies
    tallies.insert(tallies.remove(at: awaited), at: waiting)
    return tallies
  }

  /// Whether an audience needs a tally to understand the first one.
  private static func belongs(_ tally: VoteTally, with first: VoteTally) -> Bool {
    if first.purpose == .election { return tally.purpose == .election }
    return tally.title == first.title || first.awaitedIndex.map(tally.covers) == true
  }

  /// Several indexes are named after their values, if the node that counts has them in view.
  private static func name(of label: String, in tally: VoteTally, _ view: ClusterView, _ values: BoardValues) -> String {
    guard let indexes = tally.indexes, indexes.count > 1 else { return name(of: label, at: tally.firstIndex, values) }
    let counter = view.nodes.first { $0.id == tally.counter }
    let names = [indexes.lowerBound, indexes.upperBound].compactMap { index in
      view.position(of: index).flatMap { counter?.cells[$0].value }.map { name(of: $0, at: index, values) }
    }
    return names.count == 2 ? names.joined(separator: indexes.count == 2 ? "," : "…") : "…"
  }

  /// An entry that was given by its term alone is named by it.
  private static func name(of value: String, at index: LogIndex, _ values: BoardValues) -> String {
    let givenPrefix = "\(index)."
    let term = value.hasPrefix(givenPrefix) ? Int(value.dropFirst(givenPrefix.count)) : nil
    return term.map { "t\($0)" } ?? values[value]
  }

  /// A row for each open index that has entries and no tally.
  private static func uncounted(in view: ClusterView, besides tallies: [VoteTally], _ values: BoardValues) -> [TallyRow] {
    let running = view.nodes.filter { $0.isRunning }
    let committed = running.reduce(0) { max($0, $1.commitIndex) }
    let counts = tallies.filter { TallyRow.hasRows($0, in: view) }
    return view.columns.indices.compactMap { position in
      let index = view.columns[position].index
      guard index > committed, !counts.contains(where: { $0.covers(index) }) else { return nil }
      let cells = running.map { $0.cells[position] }.filter { $0.hasEntry }
      let held = cells.indices.filter { place in !cells[..<place].contains { $0.value == cells[place].value } }.map { cells[$0] }
      let supports = held.map { cell in
        let role = cell.isSelfApproved ? MessageView.Purpose.fastTrack.role(colourNumber: cell.colourNumber) : .leaderApproved
        return TallyRow.Support(label: name(of: cell.value, at: index, values), role: role)
      }
      if supports.isEmpty { return nil }
      let sentences = sentences(forUncountedAt: position, held: held.map { $0.value }, in: view) { name(of: $0, at: index, values) }
      return TallyRow(
        title: "index \(index)", supports: supports, sentences: sentences, style: Style(.dim))
    }
  }

  /// A row for each value that several nodes hold at an open index, although its tallies count other values.
  private static func uncountedRivals(in view: ClusterView, besides tallies: [VoteTally], _ values: BoardValues) -> [TallyRow] {
    let running = view.nodes.filter { $0.isRunning }
    let committed = running.reduce(0) { max($0, $1.commitIndex) }
    var rows: [TallyRow] = []
    for (position, column) in view.columns.enumerated() where column.index > committed {
      let counts = tallies.filter { $0.covers(column.index) && TallyRow.hasRows($0, in: view) }
      guard !counts.isEmpty else { continue }
      var named = counts.flatMap { $0.options }.map { view.valuesByLabel[$0.label] ?? $0.label }
      // The count of several indexes is that of its counter's entries.
      let batches = counts.filter { $0.indexes?.count ?? 0 > 1 }
      named += running.filter { node in batches.contains { $0.counter == node.id } }.map { $0.cells[position].value }
      for cell in running.map({ $0.cells[position] }) where cell.hasEntry && !named.contains(cell.value) {
        named.append(cell.value)
        let holders = running.filter { $0.cells[position].value == cell.value }.map { $0.id }
        guard holders.count > 1 else { continue }
        let role = cell.isSelfApproved ? MessageView.Purpose.fastTrack.role(colourNumber: cell.colourNumber) : .leaderApproved
        let support = TallyRow.Support(label: name(of: cell.value, at: column.index, values), role: role, holders: holders)
        let holding = "\(holders.count) nodes hold it"
        let sentences = cell.state == .conflict ? [holding + ", but the leader has another entry", holding] : [holding]
        rows.append(TallyRow(title: "index \(column.index)", supports: [support], sentences: sentences, style: Style(.dim)))
      }
    }
    return rows
  }

  private static func sentences(forUncountedAt position: Int, held: [String], in view: ClusterView, name: (String) -> String) -> [String] {
    if let committed = view.nodes.first(where: { !$0.isRunning && $0.cells[position].state == .committed })?.cells[position].value {
      let subject = held == [committed] ? "it" : name(committed)
      return ["\(subject) is committed, but no running node knows that yet", "\(subject) is committed"]
    }
    guard let leader = view.leader.map(view.name) else { return ["no leader is counting, so it waits for one", "no leader is counting"] }
    return ["\(leader) has nothing to count"]
  }
}

extension TallyRow {
  fileprivate var withoutLateReplies: TallyRow {
    var row = self
    for position in supports.indices where isDecided { row.supports[position].late = [] }
    return row
  }

  fileprivate func titled(_ title: String) -> TallyRow {
    var row = self
    row.title = title
    return row
  }
}
