import Raft

/// Finds where a new cluster begins from the events themselves, because many test frameworks print nothing between two tests.
///
/// A new cluster shows as nodes that are back at the start. It must not be confused with nodes that lose their state in a restart, or that
/// print an empty state before they read their disk.
struct ClusterSplitter {
  private struct Known {
    var term: Int = 0
    var commit: Int = 0
    var applied: Int = 0
    var role: TraceRole?
    var vote: Symbol?
    var incarnation: Int?
    var isDown: Bool = false
    /// Whether the node has announced a restart, and reported no term since.
    var hasRestarted: Bool = false
  }

  /// How many events to examine on either side of a possible boundary.
  private static let reach: Int = 200

  private let source: ParsedTrace
  private let order: [Int32]
  /// The term in which the program's nodes start. The splitter counts terms from there.
  private let initialTerm: Int
  private var nodes: [Symbol: Known] = [:]
  private var highestTerm: Int = 0
  private var printsTermZero: Bool = false
  /// Whether the program prints `restart` when a node first starts, too.
  private var bootsWithRestart: Bool = false
  private var wasAllDown: Bool = false

  private init(_ order: [Int32], _ source: ParsedTrace, initialTerm: Int) {
    self.order = order
    self.source = source
    self.initialTerm = initialTerm
  }

  /// Whether no node is ever in term 0, and several are followers in term 1 before any has campaigned.
  private static func startsInTermOne(_ order: [Int32], _ source: ParsedTrace) -> Bool {
    var followers: Set<Symbol?> = []
    for index in order {
      let event = source.events[Int(index)]
      guard let term = event.term else { continue }
      guard term == 1, case .state(let report) = event.body, report.role == .follower else { break }
      followers.insert(event.node)
    }
    return followers.count > 1 && !order.contains { source.events[Int($0)].term == 0 }
  }

  static func split(_ section: Segment, _ source: ParsedTrace) -> [Segment] {
    let initialTerm = startsInTermOne(section.order, source) ? 1 : 0
    var splitter = ClusterSplitter(section.order, source, initialTerm: initialTerm)
    var starts: [Int] = [0]
    for position in section.order.indices {
      if splitter.beginsCluster(at: position, after: starts[starts.count - 1]) {
        starts.append(splitter.start(before: position, after: starts[starts.count - 1]))
        let bootsWithRestart: Bool = splitter.bootsWithRestart
        splitter = ClusterSplitter(section.order, source, initialTerm: initialTerm)
        splitter.bootsWithRestart = bootsWithRestart
      }
      splitter.record(splitter.event(position))
    }
    guard starts.count > 1 else { return [section] }
    return zip(starts, starts.dropFirst() + [section.order.count]).map { (start: Int, end: Int) -> Segment in
      var segment: Segment = section.replacing(order: section.order[start..<end], source)
      let preamble: ArraySlice<Int32> = segment.order.prefix { source.events[Int($0)].node == nil }
      segment.title = preamble.compactMap { source.testLines[$0] }.last { $0.kind == .heading }?.name ?? section.title
      return segment
    }
  }

  private func event(_ position: Int) -> ParsedEvent {
    var event = source.events[Int(order[position])]
    if initialTerm > 0, case .state(var report) = event.body, let term = report.term {
      report.term = term - initialTerm
      event.body = .state(report)
    }
    return event
  }

  private mutating func record(_ event: ParsedEvent) {
    guard let node = event.node else { return }
    switch event.body {
    case .state, .apply, .crash, .restart: break
    default: return
    }
    var known: Known = nodes[node] ?? Known()
    switch event.body {
    case .state(let report):
      if report.term != nil { known.hasRestarted = false }
      (known.term, known.commit) = (report.term ?? known.term, report.commit ?? known.commit)
      (known.role, known.vote, known.isDown) = (report.role ?? known.role, report.vote ?? known.vote, false)
      highestTerm = max(highestTerm, known.term)
      printsTermZero = printsTermZero || report.term == 0
      if known.term > 0 { wasAllDown = false }
    case .apply(let index, _): known.applied = index
    case .restart:
      bootsWithRestart = bootsWithRestart || (highestTerm == 0 && known.applied == 0)
      known.hasRestarted = true
      known.isDown = false
      known.applied = 0
    default: known.isDown = true
    }
    known.incarnation = event.incarnation ?? known.incarnation
    nodes[node] = known
    if known.isDown && nodes.values.allSatisfy({ $0.isDown }) { wasAllDown = true }
  }

  /// The kinds of lines that a test framework has printed shortly before a position.
  private func testLines(before position: Int, after start: Int) -> [TestLine.Kind] {
    order[max(position - Self.reach / 4, start)..<position].compactMap { source.testLines[$0]?.kind }
      .filter { $0 == .heading || $0 == .passed || $0 == .failed }
  }

  private func beginsCluster(at position: Int, after start: Int) -> Bool {
    let first: ParsedEvent = event(position)
    guard let node = first.node else { return false }
    if case .apply(let index, _) = first.body {
      return highestTerm == 0 && index == 1 && nodes[node]?.applied ?? 0 > 0 && !testLines(before: position, after: start).isEmpty
    }
    guard highestTerm > 0, case .state(let report) = first.body, let term = report.term,
      term == 0 || (term == 1 && !printsTermZero && report.role != .follower),
      nodes[node].map({ $0.term != term || isBack(report, $0) || $0.isDown }) ?? true
    else { return false }
    let ahead: Survey = survey(from: position, isTriggerBack: nodes[node].map { isBack(report, $0) } ?? false)
    guard ahead.fresh.count > ahead.continuing.count else { return false }
    let lines: [TestLine.Kind] = testLines(before: position, after: start)
    if ahead.hasRestart {
      return lines.contains { $0 != .heading } || (bootsWithRestart && (!lines.isEmpty || (wasAllDown && ahead.fresh.count > 1)))
    }
    if !lines.isEmpty || wasAllDown { return true }
    return ahead.continuing.isEmpty && (ahead.fresh.count > 1 || (nodes.count == 1 && ahead.hasElection && first.canBeginCluster))
  }

  /// Whether a node that was in the known state is back at the start.
  private func isBack(_ report: StateReport, _ known: Known) -> Bool {
    guard let term = report.term, term <= 1, known.term > 0 else { return false }
    if term < known.term { return true }
    return !printsTermZero && ((report.commit == 0 && known.commit > 0) || (report.role == .candidate && known.role != .candidate))
  }

  private struct Survey {
    /// The nodes that are back at the start, and those that carry on from their earlier state.
    var fresh: Set<Symbol> = []
    var continuing: Set<Symbol> = []
    var hasRestart: Bool = false
    var hasElection: Bool = false
  }

  private func survey(from first: Int, isTriggerBack: Bool) -> Survey {
    var survey = Survey()
    var seen: Set<Symbol> = []
    var restarted: Set<Symbol> = []
    for position in first..<min(first + Self.reach, order.count) {
      let event: ParsedEvent = event(position)
      guard let node = event.node else { continue }
      if case .restart = event.body { restarted.insert(node) }
      if case .receive = event.body, survey.fresh.contains(node), nodes.count == 1 { survey.hasElection = true }
      guard case .state(let report) = event.body, let term = report.term else { continue }
      if term == 1 && report.role != .follower && (report.role != nil || report.vote ?? node == node) { survey.hasElection = true }
      if seen.insert(node).inserted {
        guard let known = nodes[node] else { continue }
        let votesAgain: Bool = isTriggerBack && term == 1 && known.term == 1 && report.vote ?? known.vote != known.vote
        if isBack(report, known) || votesAgain {
          survey.fresh.insert(node)
          let isNewer: Bool = event.incarnation ?? .min > known.incarnation ?? .max
          survey.hasRestart = survey.hasRestart || known.hasRestarted || restarted.contains(node) || isNewer
        } else if term > 1 || (term == 1 && printsTermZero && known.term == 1) {
          survey.continuing.insert(node)
        }
      } else if term > 0 && !survey.hasElection && survey.fresh.remove(node) != nil {
        // The node has read its disk.
        survey.continuing.insert(node)
      } else if term == 0 && survey.continuing.remove(node) != nil {
        // The node's first line was a late one from the old cluster.
        survey.fresh.insert(node)
      } else if term > 1 && survey.fresh.contains(node) {
        break
      }
    }
    return survey
  }

  /// Moves a boundary back over the lines that a node prints when it starts, and over the heading of the test.
  private func start(before first: Int, after previous: Int) -> Int {
    var start: Int = first
    for position in (max(first - Self.reach, previous + 1)..<first).reversed() {
      let event: ParsedEvent = event(position)
      switch event.body {
      case .note:
        guard let line = source.testLines[order[position]] else { continue }
        return line.kind == .heading ? position : start
      case .log(1, let entries) where entries.isEmpty: start = position
      case .snapshot(_, index: 0), .config, .restart: start = position
      case .state(let report) where report.term ?? 0 == 0 && report.commit ?? 0 == 0 && report.role ?? .follower == .follower:
        start = position
      default: return start
      }
    }
    return start
  }
}
