import Raft

/// Checks that a node votes once per term, remembers that vote after a restart, and votes only for an up-to-date log.
struct VoteCheck {
  private struct Ballot {
    let candidate: Node
    let line: Int
    /// The last line that showed the vote. If that follows a restart, the vote survived it.
    var lastSeenAt: Int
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

  /// How far before a vote to look for its request. A node may receive a whole batch of messages before it handles the first.
  private static let linesFromRequestToVoteMax: Int = 64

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
    self.replay = replay
    self.elections = elections
    self.origins = origins
    hasHiddenPreVotes = replay.hasHiddenPreVotes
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
      ballots = [:]
      lastOutput = 0
      let history: NodeHistory = replay[node]
      for line in history.lines.indices.dropFirst() {
        if history.lines[line].isOutput { lastOutput = line }
        if history.lines[line].kind == .state { checkState(node, line, &findings) }
        if history.lines[line].kind == .send { checkSend(node, line, &findings) }
      }
    }
  }

  private mutating func checkState(_ node: Node, _ line: Int, _ findings: inout Findings) {
    let state = replay[node][line]
    let before = replay[node][line - 1]
    guard let term = state.term, let vote = state.vote, vote != before.vote || term != before.term else { return }
    switch vote {
    case .nobody: checkMissingVote(node, line, term: term, &findings)
    case .node(let candidate):
      if !mayBeVoteOfOtherTerm(node, line, term: term) { cast(for: candidate, term: term, node, line, isGrant: false, &findings) }
    }
  }

  /// Checks a state without a vote, in a term in which the node may have voted before.
  private mutating func checkMissingVote(_ node: Node, _ line: Int, term: Int, _ findings: inout Findings) {
    guard let former = ballots[term], !former.isCleared else { return }
    let history = replay[node]
    let hasRestarted = history[former.lastSeenAt].incarnation != history[line].incarnation
    // The traced program may print the cleared vote before it prints the new term, so `termWindow` looks further ahead for a term change.
    // If the state was just loaded after a restart, the ordinary window is enough.
    let isJustLoaded = hasRestarted && history[line - 1].vote == nil
    let window = isJustLoaded ? replay.window(of: node, from: line) : replay.termWindow(of: node, from: line)
    let staysMissing = window.lines.allSatisfy { history[$0].term == term && history[$0].vote != .node(former.candidate) }
    let isSettled = staysMissing && !window.isCutShort
    if isSettled && !hasRestarted && isHarmlessToClear(term, node, line) {
      ballots[term]?.isCleared = true
      findings.add(.keepVote, .warning, at: history.lines[line].position, node: node) {
        "\(replay.subject(node)) cleared its vote in term \(term) (cast at \(replay.place(history.lines[former.line].position))) without "
          + "entering a new term. This is harmless only as long as no other candidate of that term asks for its vote."
      }
    } else if isSettled || isRestoredState(node, line, lacking: former.candidate) {
      report(former, replacedBy: nil, node, line, term: term, &findings)
    }
  }

  /// A program may print a vote before the new term that it belongs to, or a new term before it clears the old vote.
  private func mayBeVoteOfOtherTerm(_ node: Node, _ line: Int, term: Int) -> Bool {
    if origins.lineKeepingVote(of: node, in: term) == line { return true }
    let history = replay[node]
    let vote = history[line].vote
    let window = replay.termWindow(of: node, from: line)
    let restOfStep = (line...window.lines.upperBound).map { history[$0] }
    if let nextTerm = restOfStep.first(where: { $0.term != term }), nextTerm.vote == nil || nextTerm.vote == vote { return true }
    let isCarriedOver = vote == history[line - 1].vote
    if window.isCutShort { return isCarriedOver || ballots[term] != nil }
    return isCarriedOver && restOfStep.contains { $0.term == term && $0.vote != vote }
  }

  /// Many programs clear the vote whenever they hear from the leader. That does harm only if they then vote again, which is checked.
  private func isHarmlessToClear(_ term: Int, _ node: Node, _ line: Int) -> Bool {
    replay.events.result != .unknown || knownLeader(of: term, node, line) != nil
  }

  /// Whether the line shows a state that the node loaded on restart and that is missing the node's earlier vote for `candidate`.
  private func isRestoredState(_ node: Node, _ line: Int, lacking candidate: Node) -> Bool {
    let history: NodeHistory = replay[node]
    guard replay.isInOrder, history.reported.contains(.receive) else { return false }
    let isFirstState = history[line - 1].vote == nil || history[line - 1].term == nil
    let hasReceived = history.nearest(.receive, from: line, direction: -1) != nil
    let receivesLater = history.nearest(.receive, from: line, direction: 1) != nil
    guard isFirstState, !hasReceived, receivesLater else { return false }
    return (line...replay.window(of: node, from: line).lines.upperBound).allSatisfy {
      history[$0].term != history[line].term || history[$0].vote != .node(candidate)
    }
  }

  /// Records the vote that a message reveals: a candidate's for itself, or a voter's for the receiver.
  private mutating func checkSend(_ node: Node, _ line: Int, _ findings: inout Findings) {
    guard let message = replay.message(node, at: line), message.kind == .vote || message.kind == .voteResponse else { return }
    let state = replay[node][line]
    let isRefusal = message.kind == .voteResponse && message.details.granted == false
    guard !isRefusal, let term = electionTerm(of: message, sender: state) else { return }
    let candidate = message.kind == .vote ? node : message.to
    let stateShowsVote = state.term == term && state.vote == .node(candidate)
    guard stateShowsVote || isRealGrant(message, term: term, line: line) else { return }
    cast(for: candidate, term: term, node, line, isGrant: true, &findings)
    if ballots[term]?.revealedAt == nil { ballots[term]?.revealedAt = line }
  }

  /// The term of the election that a vote request or its reply belongs to.
  private func electionTerm(of message: TraceMessage, sender: NodeState) -> Int? {
    if message.isGrant, message.requestReceivedAt == nil, let term = replay.staleTerm(of: message) { return term }
    if let term = replay.term(answeredBy: message) { return term }
    return replay.isInOrder ? sender.term : nil
  }

  /// A node can grant a pre-vote without raising its term, so a grant counts as a real vote only if the voter reaches that term.
  private func isRealGrant(_ reply: TraceMessage, term: Int, line: Int) -> Bool {
    guard reply.isGrant, !hasHiddenPreVotes else { return false }
    return replay[reply.from][line].term.mayBeAtLeast(term) || replay.stateAfterStep(of: reply.from, at: line).term.mayBeAtLeast(term)
  }

  /// Records a vote, and checks it against the node's earlier vote and the candidate's log.
  ///
  /// - Parameter isGrant: Whether a message shows the vote, rather than the node's state.
  private mutating func cast(for candidate: Node, term: Int, _ node: Node, _ line: Int, isGrant: Bool, _ findings: inout Findings) {
    if let former = ballots[term], former.candidate != candidate {
      // Some Raft implementations set `votedFor` to the leader's ID when they hear from the leader. This is not a second vote, because the
      // election is already over.
      if !isGrant && knownLeader(of: term, node, line) == candidate { return }
      report(former, replacedBy: candidate, node, line, term: term, &findings)
      ballots[term] = nil
    }
    var ballot = ballots[term] ?? Ballot(candidate: candidate, line: line, lastSeenAt: line)
    ballot.lastSeenAt = line
    ballots[term] = ballot
    guard candidate != node, !ballot.isCompared else { return }
    guard isGrant || stateImpliesGrant(to: candidate, term: term, node, line) else { return }
    ballots[term]?.isCompared = true
    compareLogs(ballot, term: term, node, grantedAt: line, &findings)
  }

  /// In a trace without vote replies, a vote in the node's state is a real one if the election was certainly still open.
  private func stateImpliesGrant(to candidate: Node, term: Int, _ node: Node, _ line: Int) -> Bool {
    let printsGrants = replay[node].reported.contains(.send) && replay.messages.kinds.contains(.voteResponse)
    let showsWhenElected = replay.events.isTotallyOrdered && replay[candidate].reported.contains(.role) && !replay.reported.contains(.gap)
    return !printsGrants && showsWhenElected && knownLeader(of: term, node, line) == nil
  }

  /// The term's leader, if it may have been elected before the node's line.
  private func knownLeader(of term: Int, _ node: Node, _ line: Int) -> Node? {
    guard let election = elections[term] else { return nil }
    let mayBeEarlier = election.position < replay[node].lines[line].position || !replay.events.isTotallyOrdered
    return mayBeEarlier ? election.node : nil
  }

  /// Reports a vote that the node has lost or changed within a term.
  private func report(_ former: Ballot, replacedBy candidate: Node?, _ node: Node, _ line: Int, term: Int, _ findings: inout Findings) {
    let history = replay[node]
    let isLostInRestart = !former.isCleared && history.lines[former.lastSeenAt..<line].contains { $0.kind == .restart }
    var certainty: Finding.Certainty = isBinding(former, node, at: line) ? .violation : .suspicion
    var remark = isLostInRestart && certainty == .violation ? " It failed to save its vote, or to load it." : ""
    if former.isCleared { remark = " It failed to keep that vote: it cleared it without entering a new term." }
    if isLostInRestart, let revealed = former.revealedAt, !history.isHeard(at: revealed) {
      // etcd/raft traces a message before it stores what the message says, and sends it afterwards.
      if replay.message(node, at: revealed)?.details.isIDContent == true { return }
      certainty = .warning
      remark = " No node received the message that showed that vote. This is harmless if the test was already killing the node."
    }
    findings.add(isLostInRestart ? .durableVote : .oneVote, certainty, at: history.lines[line].position, node: node) {
      let now = candidate.map { "voted for \(replay.name($0, seenBy: node))" } ?? "has no vote"
      let restart = isLostInRestart ? " after a restart" : ""
      let place = replay.place(history.lines[former.revealedAt ?? former.line].position)
      return "\(replay.subject(node)) \(now) in term \(term)\(restart), although it had voted for "
        + "\(replay.name(former.candidate, seenBy: node)) in that term (\(place)).\(remark)"
    }
  }

  /// Whether the node must still have the vote. It may forget one if it restarts before it sends anything, and a trace may omit restarts.
  private func isBinding(_ ballot: Ballot, _ node: Node, at line: Int) -> Bool {
    if ballot.revealedAt != nil { return true }
    let history = replay[node]
    guard history[ballot.line].incarnation == history[line].incarnation else { return false }
    return !history.reported.contains(.send) || lastOutput > ballot.line
  }

  /// The line at which the node received the request that led to a vote, if that was shortly before.
  private func requestLine(of ballot: Ballot, term: Int, _ node: Node) -> Int? {
    var line = ballot.line
    while let earlier = replay[node].nearest(.receive, from: line, direction: -1), earlier > ballot.line - Self.linesFromRequestToVoteMax {
      line = earlier
      guard let request = replay.message(node, at: line), request.kind == .vote else { continue }
      if request.from == ballot.candidate && request.details.term.mayBe(term) { return line }
    }
    return nil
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
    if let request = requestLine(of: ballot, term: term, node) { moments.append(request) }
    let ends: [LogEnd] = moments.compactMap { replay.end(of: history[$0].log) }
    guard ends.count == moments.count, let own = ends.min(), own > theirs, own.term < term else { return }
    findings.add(.upToDateVote, at: history.lines[ballot.line].position, node: node, index: own.index) {
      "\(replay.subject(node)) voted for \(replay.name(ballot.candidate)) in term \(term), although its own log is more up to date: "
        + "it \(own.text), and the candidate's \(theirs.text)."
        + (theirs.index >= own.index ? " The candidate's log is at least as long, but its last term is earlier." : "")
    }
  }
}
