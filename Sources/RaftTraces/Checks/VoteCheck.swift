import Raft

/// Checks that a node votes once per term, remembers that vote after a restart, and votes only for an up-to-date log.
struct VoteCheck {
  private struct Ballot {
    let candidate: Node
    let line: Int
    /// The line at which the node first sent a message that revealed this vote, if it has.
    var revealedAt: Int?
    var isCompared: Bool = false
    /// Whether the node has dropped the vote from its state without a restart.
    var isCleared: Bool = false
  }

  private struct Campaign: Hashable {
    let node: Node
    let term: Int
  }

  private let replay: Replay
  private let elections: Elections
  private let origins: VoteOrigins
  /// For each candidate and term, the end of the most up-to-date log that the candidate may have had when it campaigned.
  private var campaigns: [Campaign: LogEnd] = [:]
  /// Whether the program uses pre-votes but its pre-vote responses cannot be told apart from real votes.
  private let hasHiddenPreVotes: Bool
  /// The votes of the node that is being checked, keyed by term.
  private var ballots: [Int: Ballot] = [:]
  private var lastOutput: Int = 0

  init(replay: Replay, elections: Elections, origins: VoteOrigins) {
    (self.replay, self.elections) = (replay, elections)
    (self.origins, hasHiddenPreVotes) = (origins, replay.hasHiddenPreVotes)
    for message in replay.messages.messages where message.kind == .vote {
      guard let term = message.details.term, let index = message.details.lastIndex, let last = message.details.lastTerm else { continue }
      note(LogEnd(term: last, index: index), for: Campaign(node: message.from, term: term))
    }
    for node in replay.allNodes {
      let history: NodeHistory = replay[node]
      for line in history.lines.indices.dropFirst() {
        guard let term = history[line].term, term != history[line - 1].term else { continue }
        for other in [line, replay.window(of: node, from: line).lines.upperBound] {
          // Ignore the log if its last entry has the election's term, because that entry was appended after the node campaigned.
          if let end = replay.end(of: history[other].log), end.term < term { note(end, for: Campaign(node: node, term: term)) }
        }
      }
    }
  }

  private mutating func note(_ end: LogEnd, for campaign: Campaign) { campaigns[campaign] = max(campaigns[campaign] ?? end, end) }

  mutating func run(_ findings: inout Findings) {
    for node in replay.allNodes {
      (ballots, lastOutput) = ([:], 0)
      let history: NodeHistory = replay[node]
      for line in history.lines.indices.dropFirst() {
        if history.lines[line].isOutput { lastOutput = line }
        if history.lines[line].kind == .state { checkState(node, line, &findings) }
        if history.lines[line].kind == .send { checkSend(node, line, &findings) }
      }
    }
  }

  private mutating func checkState(_ node: Node, _ line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let (state, before): (NodeState, NodeState) = (history[line], history[line - 1])
    guard let term = state.term, let vote = state.vote, vote != before.vote || term != before.term else { return }
    guard case .node(let candidate) = vote else {
      guard let former = ballots[term], !former.isCleared else { return }
      // The traced program may print the cleared vote before it prints the new term, so `termWindow` looks further ahead for a term change.
      // If the state was just loaded after a restart, the ordinary window is enough.
      let isRestored: Bool = before.vote == nil && history[former.line].incarnation != state.incarnation
      let window: NodeHistory.Window = isRestored ? replay.window(of: node, from: line) : replay.termWindow(of: node, from: line)
      let isSettled: Bool =
        !window.isCutShort && window.lines.allSatisfy { history[$0].term == term && history[$0].vote != .node(former.candidate) }
      if isSettled && !isRestored && isHarmlessToClear(term, node, line) {
        ballots[term]?.isCleared = true
        findings.add(.keepVote, .warning, at: history.lines[line].position, node: node) {
          "\(replay.subject(node)) cleared its vote in term \(term) (cast at \(replay.place(history.lines[former.line].position))) without "
            + "entering a new term. This is harmless only as long as no other candidate of that term asks for its vote."
        }
      } else if isSettled || isRestoredState(node, line, lacking: former.candidate) {
        report(former, replacedBy: nil, node, line, term: term, &findings)
      }
      return
    }
    let window: NodeHistory.Window = replay.termWindow(of: node, from: line)
    let later: ClosedRange<Int> = line...window.lines.upperBound
    // Ignore a vote that may belong to a different term. The traced program may have logged the vote before logging the new term, or may
    // not have cleared the previous term's vote yet.
    let raise: Int? = later.first { history[$0].term != term }
    if let raise, history[raise].vote == nil || history[raise].vote == vote { return }
    if vote == before.vote && later.contains(where: { history[$0].term == term && history[$0].vote != vote }) { return }
    if origins.lineKeepingVote(of: node, in: term) == line { return }
    if window.isCutShort && (ballots[term] != nil || vote == before.vote) { return }
    cast(for: candidate, term: term, node, line, isGrant: false, &findings)
  }

  /// Many programs clear the vote whenever they hear from the leader. That does harm only if they then vote again, which is checked.
  private func isHarmlessToClear(_ term: Int, _ node: Node, _ line: Int) -> Bool {
    replay.events.result != .unknown || elections[term].map { isBefore($0, node, line) } == true
  }

  /// Whether the line shows a state that the node loaded on restart and that is missing the node's earlier vote for `candidate`.
  private func isRestoredState(_ node: Node, _ line: Int, lacking candidate: Node) -> Bool {
    let history: NodeHistory = replay[node]
    guard replay.isInOrder, history.reported.contains(.receive), history[line - 1].vote == nil || history[line - 1].term == nil,
      history.nearest(.receive, from: line, direction: -1) == nil, history.nearest(.receive, from: line, direction: 1) != nil
    else { return false }
    return (line...replay.window(of: node, from: line).lines.upperBound).allSatisfy {
      history[$0].term != history[line].term || history[$0].vote != .node(candidate)
    }
  }

  private mutating func checkSend(_ node: Node, _ line: Int, _ findings: inout Findings) {
    let state: NodeState = replay[node][line]
    guard let message = replay.message(node, at: line), message.kind == .vote || message.kind == .voteResponse,
      let stated = replay.term(answeredBy: message) ?? (replay.isInOrder ? state.term : nil)
    else { return }
    let isUnmatchedGrant: Bool = message.details.granted == true && message.kind == .voteResponse && message.requestReceivedAt == nil
    let term: Int = (isUnmatchedGrant ? replay.staleTerm(of: message) : nil) ?? stated
    let candidate: Node = message.kind == .vote ? node : message.to
    let isConfirmed: Bool = state.term == term && state.vote == .node(candidate)
    // A node can grant a pre-vote without raising its term, so count the response as a real vote only if the voter has reached that term.
    let isInTerm: Bool =
      state.term ?? term >= term || replay[node][replay.window(of: node, from: line).lines.upperBound].term ?? term >= term
    let isGrant: Bool = message.kind == .voteResponse && message.details.granted == true && !hasHiddenPreVotes && isInTerm
    guard isGrant || (isConfirmed && (message.kind == .vote || message.details.granted != false)) else { return }
    cast(for: candidate, term: term, node, line, isGrant: true, &findings)
    if ballots[term]?.revealedAt == nil { ballots[term]?.revealedAt = line }
  }

  private mutating func cast(for candidate: Node, term: Int, _ node: Node, _ line: Int, isGrant: Bool, _ findings: inout Findings) {
    if let former = ballots[term], former.candidate != candidate {
      // Some Raft implementations set `votedFor` to the leader's ID when they hear from the leader. This is not a second vote, because the
      // election is already over.
      let isLeaderNoted: Bool = !isGrant && elections[term].map { $0.node == candidate && isBefore($0, node, line) } == true
      if isLeaderNoted { return }
      report(former, replacedBy: candidate, node, line, term: term, &findings)
      ballots[term] = nil
    }
    let ballot: Ballot = ballots[term] ?? Ballot(candidate: candidate, line: line)
    ballots[term] = ballot
    let hasGrants: Bool = replay[node].reported.contains(.send) && replay.messages.kinds.contains(.voteResponse)
    let isOpen: Bool = replay.events.isTotallyOrdered && replay[candidate].reported.contains(.role) && !replay.reported.contains(.gap)
    let isBeforeElection: Bool = isOpen && elections[term].map { !isBefore($0, node, line) } ?? true
    guard candidate != node, !ballot.isCompared, isGrant || (!hasGrants && isBeforeElection) else { return }
    ballots[term]?.isCompared = true
    compareLogs(ballot, term: term, node, grantedAt: line, &findings)
  }

  private func isBefore(_ election: Elections.Election, _ node: Node, _ line: Int) -> Bool {
    election.position < replay[node].lines[line].position || !replay.events.isTotallyOrdered
  }

  private func report(_ former: Ballot, replacedBy candidate: Node?, _ node: Node, _ line: Int, term: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let isSameIncarnation: Bool = history[former.line].incarnation == history[line].incarnation
    // A node that restarts before sending its vote may legally forget that vote. Traces don't have to report restarts, so a forgotten vote
    // does not always prove a violation.
    let isCertain: Bool = former.revealedAt != nil || (isSameIncarnation && (!history.reported.contains(.send) || lastOutput > former.line))
    let isRestart: Bool = !isSameIncarnation && !former.isCleared && history.lines[former.line..<line].contains { $0.kind == .restart }
    let isUnheard: Bool = isRestart && former.revealedAt.map { !history.isHeard(at: $0) } ?? false
    // etcd/raft traces a message before it stores what the message says, and sends it afterwards.
    if isUnheard && former.revealedAt.flatMap({ replay.message(node, at: $0) })?.details.isIDContent == true { return }
    let certainty: Finding.Certainty = isUnheard ? .warning : isCertain ? .violation : .suspicion
    findings.add(isRestart ? .durableVote : .oneVote, certainty, at: history.lines[line].position, node: node) {
      func name(_ other: Node) -> String { other == node ? "itself" : replay.name(other) }
      let now: String = candidate.map { "voted for \(name($0))" } ?? "has no vote"
      let place: String = replay.place(history.lines[former.revealedAt ?? former.line].position)
      return "\(replay.subject(node)) \(now) in term \(term)\(isRestart ? " after a restart" : ""), although it had voted for "
        + "\(name(former.candidate)) in that term (\(place))."
        + (isUnheard
          ? " No node received the message that showed that vote. This is harmless if the test was already killing the node." : "")
    }
  }

  private func compareLogs(_ ballot: Ballot, term: Int, _ node: Node, grantedAt line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    guard let theirs = campaigns[Campaign(node: ballot.candidate, term: term)],
      history[ballot.line].incarnation == history[line].incarnation
    else {
      return
    }
    // If the traced program handles messages in batches, the voter's log may have changed since it voted. So also consider the log that the
    // voter had when the vote request arrived.
    var moments: [Int] = [ballot.line, line]
    var receive: Int? = history.nearest(.receive, from: ballot.line, direction: -1)
    while let earlier = receive, earlier > ballot.line - TraceLimits.nodes {
      if let request = replay.message(node, at: earlier), request.kind == .vote, request.from == ballot.candidate,
        request.details.term ?? term == term
      {
        moments.append(earlier)
        break
      }
      receive = history.nearest(.receive, from: earlier, direction: -1)
    }
    let ends: [LogEnd] = moments.compactMap { replay.end(of: history[$0].log) }
    guard ends.count == moments.count, let own = ends.min(), own > theirs, own.term < term else { return }
    findings.add(.upToDateVote, at: history.lines[ballot.line].position, node: node, index: own.index) {
      "\(replay.subject(node)) voted for \(replay.name(ballot.candidate)) in term \(term), although its own log is more up to date: "
        + "it \(own.text), and the candidate's \(theirs.text)."
        + (theirs.index >= own.index ? " The candidate's log is at least as long, but its last term is earlier." : "")
    }
  }
}
