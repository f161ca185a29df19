import TextFormats

/// A node, identified by its index in the run's list of nodes.
typealias Node = Int8

enum Vote: Hashable, Sendable {
  case nobody
  case node(Node)
}

/// What is known about a node after one of its events. Nil means unknown.
struct NodeState: Sendable {
  @Compact var term: Int? = nil
  @Compact var commit: Int? = nil
  @Compact var applied: Int? = nil
  var log = NodeLog()
  var role: TraceRole?
  var vote: Vote?
  var isDown: Bool = false
  /// The node's membership configuration, as an index into `Replay.memberships`.
  var membership: Int32?
  /// Increases whenever the state becomes unknown: at a restart, and after a damaged line.
  var incarnation: Int32 = 0

  /// Whether nothing that is known rules out that the node is running and leads this term.
  func mayLead(_ term: Int) -> Bool { !isDown && role.mayBe(.leader) && self.term.mayBe(term) }
}

/// One event of a node, with the state after it.
struct NodeLine: Sendable {
  enum Kind: Sendable {
    case start, state, log, snapshot, send, receive, apply, crash, restart, gap, other
  }

  var state: NodeState
  /// For a `log` event, the first index that it changed.
  @Compact var changedIndex: Int? = nil
  /// The event's position in the run. It is -1 for the state at the start.
  var position: Int32
  var kind: Kind
  /// Whether the event sends a reply.
  var isReply: Bool = false

  /// Whether the event sends a message other than a reply.
  var isRequest: Bool { kind == .send && !isReply }
  var isOutput: Bool { kind == .send || kind == .apply }
}

/// The kinds of events and fields that a node or a run reports.
struct Reported: OptionSet, Sendable {
  let rawValue: UInt16

  static let role = Reported(rawValue: 1 << 0)
  static let term = Reported(rawValue: 1 << 1)
  static let vote = Reported(rawValue: 1 << 2)
  static let commit = Reported(rawValue: 1 << 3)
  static let log = Reported(rawValue: 1 << 4)
  static let entryTerms = Reported(rawValue: 1 << 5)
  static let snapshot = Reported(rawValue: 1 << 6)
  static let send = Reported(rawValue: 1 << 7)
  static let receive = Reported(rawValue: 1 << 8)
  static let appliedValues = Reported(rawValue: 1 << 9)
  static let restart = Reported(rawValue: 1 << 10)
  static let slot = Reported(rawValue: 1 << 11)
  static let config = Reported(rawValue: 1 << 12)
  static let learner = Reported(rawValue: 1 << 13)
  static let preCandidate = Reported(rawValue: 1 << 14)
  /// Set if a damaged line may have contained an event, so that the reported events may be incomplete.
  static let gap = Reported(rawValue: 1 << 15)
}

/// The events of one node, each with the node's state after it.
struct NodeHistory: Sendable {
  /// The range of trace lines at which a node may have finished a step, that is, the handling of one input. A trace does not mark where a
  /// step ends, and a rule may be broken temporarily within a step. A rule therefore counts as violated only if it is violated at every
  /// line in this range.
  struct Window {
    var lines: ClosedRange<Int>
    /// Whether a crash or the end of the input may have interrupted the step, or it is too long to follow.
    var isCutShort: Bool = false
  }

  /// The maximum number of state changes to scan when looking for the end of a step. The limit keeps the checks linear in time.
  private static let changesPerStepMax: Int = 32
  private static let batchLinesMax: Int = 4096

  let name: String
  var reported: Reported = []
  /// The node's events in order. The first element is not an event but the initial state.
  var lines: [NodeLine] = []
  /// For each log index, the self-approved values that the node has held there, with the lines that set them.
  var slots: [Int: [(line: Int, value: Symbol?)]] = [:]
  /// The lines just before each crash, from which no message reached another node.
  var unheardLines: [Range<Int>] = []
  /// Whether the node printed a `log` event after its `crash`.
  var changesLogWhenDown: Bool = false
  /// The stretches in which the node prints its log entry by entry. Each counts as one change.
  private var batches: [Range<Int>] = []

  init(name: String, reported: Reported) {
    self.name = name
    self.reported = reported
  }

  subscript(line: Int) -> NodeState { lines[line].state }

  /// Whether the node prints nothing, and is known only from what others say.
  var isSilent: Bool { lines.count == 1 }

  /// Whether the node prints these kinds of events, and no damaged line may have hidden one.
  func reportsEvery(_ kinds: Reported) -> Bool { reported.contains(kinds) && !reported.contains(.gap) }

  /// Returns the index of this node's last line at or before the given trace position.
  func line(at position: Int) -> Int { lines.partitionPoint { $0.position > position } - 1 }

  /// The indexes that a line commits, if it raises the commit index.
  func newlyCommitted(at line: Int) -> ClosedRange<Int>? {
    let first = (self[line - 1].commit ?? 0) + 1
    guard let last = self[line].commit, last >= first else { return nil }
    return first...last
  }

  /// Whether the other nodes may have learned what the node did at this line. A tester cuts a node off and saves its disk shortly before it
  /// kills the node, so a correct node may lose what it does in between.
  func isHeard(at line: Int) -> Bool { Self.range(in: unheardLines, containing: line) == nil }

  private static func range(in ranges: [Range<Int>], containing line: Int) -> Range<Int>? {
    let next: Int = ranges.partitionPoint { $0.upperBound > line }
    return next < ranges.count && ranges[next].contains(line) ? ranges[next] : nil
  }

  mutating func findBatches() {
    var start: Int = 1
    for line in 1...lines.count {
      if line < lines.count {
        let now: NodeState = self[line]
        let before: NodeState = self[line - 1]
        let isSame: Bool = now.term == before.term && now.commit == before.commit && now.role == before.role && now.vote == before.vote
        if lines[line].kind == .log || (lines[line].kind == .state && isSame) { continue }
      }
      if line - start > Self.changesPerStepMax / 2 { batches.append(start..<line) }
      start = line + 1
    }
  }

  /// Given a step that contains line `first`, returns the range of lines that could be the step's last line.
  ///
  /// In the trace format, a step ends at the node's next send or apply event. If no such event follows soon, or if the traced program
  /// prints state changes after its sends, the step may end at any line before the first evidence of a new step.
  func window(from first: Int, isInOrder: Bool, isComplete: Bool) -> Window {
    var receives: Int = 0
    var replies: Int = 0
    var terms: Int = 0
    var changes: Int = 0
    var hasOutput: Bool = false
    // Counts how many of these events have occurred, in order: a log change, a commit, and a second log change. One step cannot contain
    // all three, so the second log change starts a new step.
    var phase: Int = 0
    var line: Int = first
    while line + 1 < lines.count {
      line += 1
      switch lines[line].kind {
      case .crash, .restart, .gap: return Window(lines: first...line - 1, isCutShort: !hasOutput)
      case .send, .apply:
        if isInOrder { return Window(lines: line...line) }
        hasOutput = true
        if lines[line].isReply { replies += 1 }
      case .receive: receives += 1
      case .state, .log, .snapshot:
        changes += 1
        if lines[line].state.term != lines[line - 1].state.term { terms += 1 }
        if phase == 1 ? lines[line].state.commit != lines[line - 1].state.commit : lines[line].kind == .log { phase += 1 }
      case .start, .other: break
      }
      if receives == 2 || replies == 2 || terms == 2 || phase == 3 { return Window(lines: first...line - 1) }
      if changes > Self.changesPerStepMax { return Window(lines: first...line - 1, isCutShort: reported.contains(.send) && !hasOutput) }
      if lines[line].kind == .log, let batch = Self.range(in: batches, containing: line) {
        guard batch.upperBound - first < Self.batchLinesMax else { return Window(lines: first...line, isCutShort: true) }
        line = batch.upperBound - 1
      }
    }
    let last: Int = lines.count - 1
    return isComplete ? Window(lines: last...last) : Window(lines: first...last, isCutShort: true)
  }

  /// Returns the nearest line of the given kind after `line` (`direction` 1) or before it (-1). The search is bounded and stops at a
  /// restart.
  func nearest(_ kind: NodeLine.Kind, from line: Int, direction: Int) -> Int? {
    var other: Int = line + direction
    while lines.indices.contains(other) && abs(other - line) <= 8 * Self.changesPerStepMax
      && self[other].incarnation == self[line].incarnation
    {
      if lines[other].kind == kind { return other }
      other += direction
    }
    return nil
  }
}
