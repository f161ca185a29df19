import Raft
import RaftSimulation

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

  /// The elections in trace order.
  private(set) var all: [Election] = []
  private var byTerm: [Int: Int] = [:]

  subscript(term: Int?) -> Election? { term.flatMap { byTerm[$0] }.map { all[$0] } }

  init(_ replay: Replay, _ findings: inout Findings) {
    var invariants: PartialInvariants = PartialInvariants()
    var ledTerms: Set<[Int]> = []
    var latest: [Int?] = replay.nodes.map { _ in nil }
    replay.forEachLine { node, line in
      guard let term = Self.termLed(by: node, at: line, replay), term != latest[Int(node)] else { return }
      latest[Int(node)] = term
      guard ledTerms.insert([Int(node), term]).inserted else { return }
      let history: NodeHistory = replay[node]
      let end: NodeState = history[replay.window(of: node, from: line).lines.upperBound]
      // In Fast Raft, a new leader appends recovered entries in the same step in which it wins the election, so use the log as it is at
      // the end of that step.
      let log: NodeLog = replay.isFast && end.term == term ? end.log : history[line].term == term ? history[line].log : NodeLog()
      let election: Election = Election(node: node, term: term, line: line, position: history.lines[line].position, log: log)
      if !invariants.elect(NodeID(node + 1), in: Term(term)), let other = self[term] {
        findings.add(.oneLeader, at: election.position, node: node) {
          "\(replay.subject(node)) became leader in term \(term), but \(replay.name(other.node)) is the leader of that term "
            + "(\(replay.place(other.position)))."
        }
      }
      if byTerm[term] == nil { byTerm[term] = all.count }
      all.append(election)
    }
  }

  /// If this line of the node's history shows that the node is the leader, returns the term that it leads. Otherwise returns nil.
  private static func termLed(by node: Node, at line: Int, _ replay: Replay) -> Int? {
    let history: NodeHistory = replay[node]
    if history.lines[line].kind == .send {
      // Sending an append shows that the node is the leader, even if the traced program has not printed the node's new role yet.
      guard let message = replay.message(node, at: line), message.isAppend, message.isNamed,
        message.details.prevIndex != nil || message.details.commit != nil
      else { return nil }
      return message.details.term
    }
    let (state, before): (NodeState, NodeState) = (history[line], history[line - 1])
    guard state.role == .leader, let term = state.term, before.role != .leader || before.term != term else { return nil }
    if before.role == .candidate && before.term == term { return term }
    if before.role != .leader, case .state(let report) = replay.events[Int(history.lines[line].position)].body, report.term != nil {
      return term
    }
    // The traced program may print its role and term separately, so one of them may be out of date. Check that the node is still the leader
    // of this term at the end of its step.
    return replay.holds(node, after: line) { $0.role == .leader && $0.term == term } ? term : nil
  }

  /// Checks that a majority voted for each leader. A node is assumed to have voted for the leader unless the trace lists every message that
  /// the node sent and none of those messages could be a vote for that leader.
  func checkQuorums(_ replay: Replay, _ findings: inout Findings) {
    guard replay.messages.kinds.contains(.voteResponse) else { return }
    var grants: Set<[Int]> = []
    for message in replay.messages.messages where (message.kind == .voteResponse && message.details.granted != false) || message.kind == nil
    {
      grants.insert([Int(message.from), Int(message.to), message.details.term ?? -1])
    }
    for election in all {
      let history: NodeHistory = replay[election.node]
      func mayHaveVoted(_ voter: Node) -> Bool {
        voter == election.node || replay[voter].reported.intersection([.send, .gap]) != .send
          || [election.term, -1].contains { grants.contains([Int(voter), Int(election.node), $0]) }
      }
      guard let verdict = replay.quorum(of: election.node, around: election.line, mayHaveVoted), !verdict.isReached else { continue }
      findings.add(.electionQuorum, verdict.certainty, at: history.lines[election.line].position, node: election.node) {
        "\(replay.subject(election.node)) became leader in term \(election.term) with the votes of at most \(verdict.text)"
      }
    }
  }
}

extension Replay {
  struct QuorumVerdict {
    var isReached: Bool
    var certainty: Finding.Certainty
    /// How many of the voters were counted, worded as the end of a sentence, such as `2 of 5 voters.`
    var text: String
  }

  /// Checks whether the nodes that satisfy `isIncluded` form a quorum under any membership that `node` may have been using around `line`.
  /// Returns nil if its membership is unknown.
  func quorum(of node: Node, around line: Int, _ isIncluded: (Node) -> Bool) -> QuorumVerdict? {
    let history: NodeHistory = self[node]
    guard let (membership, isReported) = membership(of: history[line]) else { return nil }
    if membership.hasQuorum(isIncluded) { return QuorumVerdict(isReached: true, certainty: .warning, text: "") }
    let first: Int = history.nearest(.receive, from: line, direction: -1) ?? line - 1
    let isReached: Bool = (max(first - 1, 0)...window(of: node, from: line).lines.upperBound).contains { other in
      history[other].membership.map { memberships[Int($0)].hasQuorum(isIncluded) } ?? false
    }
    let counts: [String] = [membership.voters, membership.outgoing].filter { !$0.isEmpty }.map {
      "\($0.count(where: isIncluded)) of \($0.count)"
    }
    let text: String = counts.joined(separator: " voters and ") + (counts.count > 1 ? " outgoing voters." : " voters.")
    return QuorumVerdict(
      isReached: isReached, certainty: isReported ? .violation : .warning,
      text: text + (isReported ? "" : " This assumes that every node is a voter; report a config event to make it certain."))
  }
}
