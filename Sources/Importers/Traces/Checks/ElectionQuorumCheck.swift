import Raft

/// Checks that a majority voted for each leader. A node is assumed to have voted for the leader unless the trace shows that it did not.
struct ElectionQuorumCheck {
  private struct Ballot: Hashable {
    let voter: Node
    let candidate: Node
    let term: Int?
  }

  /// How many of a voter's lines to search for its vote, and how many of those may follow the election if lines are out of order.
  private static let voterLinesMax: Int = 2000
  private static let lateLinesMax: Int = 1000

  private let replay: Replay
  /// Includes the messages of unknown kind, since they may be grants.
  private var grants: Set<Ballot> = []
  private var refusals: Set<Ballot> = []
  /// The vote for itself of each node that asked for votes.
  private var campaigns: Set<Ballot> = []
  /// If the trace begins in the middle of a run, its first term. That term's votes may be older than the trace.
  private var partlyTracedTerm: Int?

  init(replay: Replay) {
    self.replay = replay
    for message in replay.messages.messages where message.kind.mayBe(.voteResponse) { record(message) }
    for request in replay.messages.messages where request.kind == .vote {
      let term = request.details.term ?? replay.state(of: request.from, before: request.position).term
      campaigns.insert(Ballot(voter: request.from, candidate: request.from, term: term))
    }
    if let first = replay.events.first(where: { $0.term != nil }), first.term.isAbove(1) { partlyTracedTerm = first.term }
  }

  private mutating func record(_ reply: TraceMessage) {
    let ballot = Ballot(voter: reply.from, candidate: reply.to, term: replay.term(answeredBy: reply))
    if reply.kind == .voteResponse && reply.details.granted == false { refusals.insert(ballot) } else { grants.insert(ballot) }
    if reply.details.granted == true, reply.requestReceivedAt == nil, let term = replay.staleTerm(of: reply) {
      grants.insert(Ballot(voter: reply.from, candidate: reply.to, term: term))
    }
  }

  func run(_ elections: Elections, _ findings: inout Findings) {
    guard replay.messages.kinds.contains(.voteResponse) else { return }
    for election in elections.all {
      let verdict = replay.quorum(of: election.node, around: election.line) { mayHaveVoted($0, in: election) }
      guard let verdict, !verdict.isReached else { continue }
      if let line = lineKeepingRole(before: election) {
        reportKeptRole(election, from: line, &findings)
        continue
      }
      findings.add(.electionQuorum, verdict.certainty, at: election.position, node: election.node) {
        "\(replay.subject(election.node)) became leader in term \(election.term) with the votes of at most \(verdict.text)"
      }
    }
  }

  /// The line at which a leader entered the election's term, if it neither changed its role nor asked for a vote in that term.
  private func lineKeepingRole(before election: Elections.Election) -> Int? {
    let history = replay[election.node]
    guard replay.messages.kinds.contains(.vote), history.reportsEvery(.send) else { return nil }
    guard !campaigns.contains(Ballot(voter: election.node, candidate: election.node, term: election.term)) else { return nil }
    for line in (0..<election.line).suffix(Self.voterLinesMax).reversed() {
      let state = history[line]
      guard state.role.mayBe(.leader), state.incarnation == history[election.line].incarnation else { return nil }
      if state.term.isBelow(election.term) { return state.role == .leader ? line + 1 : nil }
    }
    return nil
  }

  private func reportKeptRole(_ election: Elections.Election, from line: Int, _ findings: inout Findings) {
    let node = election.node
    findings.add(.adoptTerm, at: election.position, node: node) {
      var source = ""
      if let message = replay.lastReceived(by: node, before: line), message.details.term == election.term {
        source = " from \(replay.name(message.from))"
      }
      return "\(replay.subject(node)) adopted term \(election.term)\(source), but failed to step down. It stays the leader, although it "
        + "held no election in that term."
    }
  }

  private func mayHaveVoted(_ voter: Node, in election: Elections.Election) -> Bool {
    if voter == election.node || !replay[voter].reportsEvery(.send) { return true }
    let ballot = Ballot(voter: voter, candidate: election.node, term: election.term)
    let ballotOfUnknownTerm = Ballot(voter: voter, candidate: election.node, term: nil)
    if grants.contains(ballot) || grants.contains(ballotOfUnknownTerm) { return true }
    if refusals.contains(ballot) { return false }
    if election.term == partlyTracedTerm { return true }
    if replay.mayHaveAnsweredUnseen(voter, to: election.node, before: election.line) { return true }
    // The reply may be missing from the trace, or carry an old term.
    if replay[voter].reported.contains(.vote) { return stateShowsVote(of: voter, in: election) }
    return receivedUnknownMessage(during: election)
  }

  /// Whether the voter's state shows a vote for the leader, before the election was won.
  private func stateShowsVote(of voter: Node, in election: Elections.Election) -> Bool {
    let history = replay[voter]
    var last = history.line(at: Int(election.position))
    let mayPrintLate = !replay.events.isTotallyOrdered || !replay.isInOrder
    if mayPrintLate { last = min(last + Self.lateLinesMax, history.lines.count - 1) }
    let first = max(last - Self.voterLinesMax, 0)
    for line in history.lines[first...last].reversed() {
      if line.state.term.isBelow(election.term) { return false }
      if line.state.term == election.term && line.state.vote == .node(election.node) { return true }
    }
    return false
  }

  /// Whether the winner, while it campaigned, received a message that matches no send.
  private func receivedUnknownMessage(during election: Elections.Election) -> Bool {
    let campaign = replay[election.node].lines[..<election.line].reversed().prefix { $0.state.term.mayBe(election.term) }
    return campaign.contains { $0.kind == .receive && replay.messages.message(at: $0.position) == nil }
  }
}
