import Raft

/// The leader of each term. The initializer also checks that no term has two leaders.
struct Elections: Sendable {
  struct Election: Sendable {
    let node: Node
    let term: Int
    let line: Int
    let position: Int32
    /// The leader's log when it was elected.
    let log: NodeLog
  }

  /// How far to look back for a line at which the sender of an append was the leader.
  private static let leaderLinesMax: Int = 1000

  /// The elections in trace order.
  private(set) var all: [Election] = []
  /// The elections in which a node won a term that it had led before a restart, in trace order. They are not in ``all``.
  private(set) var repeated: [Election] = []
  private var byTerm: [Int: Int] = [:]

  subscript(term: Int?) -> Election? { term.flatMap { byTerm[$0] }.map { all[$0] } }

  /// The election of the highest term that was won before a position.
  func latest(before position: Int32) -> Election? { all.filter { $0.position < position }.max { $0.term < $1.term } }

  init(_ replay: Replay, _ findings: inout Findings) {
    var ledTerms: Set<[Int]> = []
    var latest: [Int?] = replay.nodes.map { _ in nil }
    replay.forEachLine { node, line in
      guard let term = Self.termLed(by: node, at: line, replay) else { return }
      noteIfRepeated(term, by: node, at: line, replay)
      guard term != latest[Int(node)] else { return }
      latest[Int(node)] = term
      let history: NodeHistory = replay[node]
      let isSend: Bool = history.lines[line].kind == .send
      guard !ledTerms.contains([Int(node), term]) else { return }
      if isSend && Self.isSentByFollower(node, at: line, term: term, replay) {
        latest[Int(node)] = nil
        return findings.add(.onlyLeaderAppends, at: history.lines[line].position, node: node) {
          "\(replay.subject(node)) sent an append in term \(term), although it is a \(history[line].role?.name ?? "") in that term."
            + (self[term].map { " The leader is \(replay.name($0.node)) (\(replay.place($0.position)))." } ?? "")
        }
      }
      ledTerms.insert([Int(node), term])
      let log = Self.logWhenElected(node, at: line, term: term, replay)
      let election = Election(node: node, term: term, line: line, position: history.lines[line].position, log: log)
      if let other = self[term] {
        findings.add(.oneLeader, at: election.position, node: node) {
          "\(replay.subject(node)) \(isSend ? "sent an append" : "became leader") in term \(term), but \(replay.name(other.node)) is the "
            + "leader of that term (\(replay.place(other.position)))."
        }
      }
      if byTerm[term] == nil { byTerm[term] = all.count }
      all.append(election)
    }
  }

  private mutating func noteIfRepeated(_ term: Int, by node: Node, at line: Int, _ replay: Replay) {
    guard let first = self[term], first.node == node else { return }
    let history = replay[node]
    let previous = repeated.last { $0.term == term } ?? first
    guard history[line].incarnation != history[previous.line].incarnation else { return }
    let log = Self.logWhenElected(node, at: line, term: term, replay)
    repeated.append(Election(node: node, term: term, line: line, position: history.lines[line].position, log: log))
  }

  private static func logWhenElected(_ node: Node, at line: Int, term: Int, _ replay: Replay) -> NodeLog {
    // In Fast Raft, a new leader appends recovered entries in the same step in which it wins the election.
    let afterStep = replay.stateAfterStep(of: node, at: line)
    if replay.isFast && afterStep.term == term { return afterStep.log }
    let state = replay[node][line]
    return state.term == term ? state.log : NodeLog()
  }

  /// If this line of the node's history shows that the node is the leader, returns the term that it leads. Otherwise returns nil.
  private static func termLed(by node: Node, at line: Int, _ replay: Replay) -> Int? {
    let history: NodeHistory = replay[node]
    if history.lines[line].kind == .send {
      // Sending an append shows that the node is the leader, even if the traced program has not printed the node's new role yet.
      guard let message = replay.message(node, at: line), message.isAppend, message.isNamed else { return nil }
      let hasRequestFields = message.details.prevIndex != nil || message.details.commit != nil
      let hasRequestType = message.kind == .append && replay.messages.namesAppendReplies
      return hasRequestFields || hasRequestType ? message.details.term : nil
    }
    let state = history[line]
    let before = history[line - 1]
    guard state.role == .leader, let term = state.term, before.role != .leader || before.term != term else { return nil }
    if before.role == .candidate && before.term == term { return term }
    if before.role != .leader, case .state(let report) = replay.events[Int(history.lines[line].position)].body, report.term != nil {
      return term
    }
    // The traced program may print its role and term separately, so one of them may be out of date. Check that the node is still the leader
    // of this term at the end of its step.
    return replay.holds(node, after: line) { $0.role == .leader && $0.term == term } ? term : nil
  }

  /// Whether the trace shows that the sender of an append is not the leader of its term, and does not become it.
  private static func isSentByFollower(_ node: Node, at line: Int, term: Int, _ replay: Replay) -> Bool {
    let history: NodeHistory = replay[node]
    guard history[line].term == term, history[line].role == .follower || history[line].role == .candidate,
      !history.reported.contains(.gap)
    else { return false }
    func leads(at line: Int) -> Bool { history[line].role == .leader && history[line].term == term }
    // A leader may step down within its term, after it has built the append.
    let earlierInTerm = (0..<line).suffix(leaderLinesMax).reversed().prefix { history[$0].term.mayBeAtLeast(term) }
    if earlierInTerm.contains(where: leads) { return false }
    let window: NodeHistory.Window = history.window(from: line, isInOrder: false, isComplete: replay.isComplete)
    let next: Int = history.nearest(.state, from: line, direction: 1) ?? line
    if history[line].role == .candidate && (window.isCutShort || next == line) { return false }
    return !(line...max(next, window.lines.upperBound)).contains(where: leads)
  }
}
