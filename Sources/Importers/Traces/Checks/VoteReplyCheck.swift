import Raft

/// Checks that a node has a reason for each vote that it refuses.
struct VoteReplyCheck {
  /// A node that heard from a leader less than this many milliseconds ago may be guarding that leader's lease.
  private static let leaseMilliseconds: Int = 150
  /// If this many more terms pass without a leader, the cluster is stuck.
  private static let stuckTerms: Int = 2

  let replay: Replay
  let elections: Elections
  private let origins: VoteOrigins
  private let lastTermWon: Int
  private let lastTerm: Int

  init(replay: Replay, elections: Elections, origins: VoteOrigins) {
    self.replay = replay
    self.elections = elections
    self.origins = origins
    lastTermWon = elections.all.map { $0.term }.max() ?? 0
    lastTerm = replay.allNodes.compactMap { replay.state(of: $0, before: replay.end).term }.max() ?? 0
  }

  /// - Parameter heard: The line at which the node last heard from a leader or led, if a lease from then may still be running.
  func check(_ exchange: Exchange, heard: Int?, _ findings: inout Findings) {
    guard exchange.reply.details.granted == false, let settled = exchange.settled, isOpenElection(exchange) else { return }
    let history = replay[exchange.node]
    let staysInTerm = (exchange.replyLine...settled).allSatisfy { history[$0].term == exchange.term }
    guard staysInTerm, let vote = history[exchange.replyLine].vote else { return }
    guard let theirs = end(ofCandidate: exchange.request), let own = end(ofVoter: exchange), own <= theirs else { return }
    if case .node(let other) = vote, other != exchange.request.from {
      if history[settled].role != .candidate { checkVoteIsCurrent(exchange, votedFor: other, &findings) }
      return
    }
    let linesInTerm = (exchange.requestLine...settled).filter { history[$0].term == exchange.term }
    guard linesInTerm.allSatisfy({ history[$0].role.mayBe(.follower) }) else { return }
    // A node that has already voted for this candidate may refuse a repeated request.
    guard vote == .nobody || bringsNewTerm(exchange) else { return }
    let certainty = findings.certainty(of: setback(causedBy: exchange, heard: heard))
    findings.add(.grantVote, certainty, at: exchange.reply.position, node: exchange.node) {
      var logs = "their logs are equally up to date"
      if own != theirs { logs = "the candidate's log, which \(theirs.text), is more up to date than its own, which \(own.text)" }
      return "\(replay.subject(exchange.node)) refused to vote for \(replay.name(exchange.request.from)) in term \(exchange.term), "
        + "although it had not voted for another node, and \(logs)."
    }
  }

  /// Whether the request is for a real vote between two voters, in a term that has no leader yet.
  private func isOpenElection(_ exchange: Exchange) -> Bool {
    guard !replay.hasHiddenPreVotes, isCampaigning(exchange.request) else { return false }
    if let election = elections[exchange.term] {
      guard replay.events.isTotallyOrdered, election.position > exchange.reply.position else { return false }
    }
    guard let voters = replay.membership(of: replay[exchange.node][exchange.requestLine])?.value.voters else { return false }
    return voters.contains(exchange.node) && voters.contains(exchange.request.from)
  }

  /// Reports a refusal that rests on a vote from an earlier term.
  private func checkVoteIsCurrent(_ exchange: Exchange, votedFor other: Node, _ findings: inout Findings) {
    let node = exchange.node
    guard let kept = origins.lineKeepingVote(of: node, in: exchange.term) else { return }
    let certainty = findings.certainty(of: isStuck(after: exchange) ? .lasting(from: exchange.reply.position) : .temporary)
    findings.add(.clearVote, certainty, at: replay[node].lines[kept].position, node: node) {
      "\(replay.subject(node)) entered term \(exchange.term) and kept its vote for \(replay.name(other, seenBy: node)) from an earlier "
        + "term. It then refused to vote for \(replay.name(exchange.request.from)) (\(replay.place(exchange.reply.position)))."
    }
  }

  private func setback(causedBy refusal: Exchange, heard: Int?) -> Findings.Setback {
    if let heard {
      let sinceLeader = replay.milliseconds(from: replay[refusal.node].lines[heard].position, to: refusal.reply.position)
      if sinceLeader.isBelow(Self.leaseMilliseconds) { return .excusable }
    }
    if isStuck(after: refusal) { return .lasting(from: refusal.reply.position) }
    return bringsNewTerm(refusal) ? .temporary : .excusable
  }

  /// Whether no leader follows. If the voter was already in the term, it may have had a reason, so more terms must fail too.
  private func isStuck(after refusal: Exchange) -> Bool {
    guard lastTermWon < refusal.term else { return false }
    return bringsNewTerm(refusal) || lastTerm >= refusal.term + Self.stuckTerms
  }

  private func bringsNewTerm(_ exchange: Exchange) -> Bool { replay[exchange.node][exchange.requestLine].term.isBelow(exchange.term) }

  /// The most up-to-date log that the voter had during the exchange, or nil if any is unknown.
  private func end(ofVoter exchange: Exchange) -> LogEnd? {
    let ends = exchange.lines.compactMap { replay.end(of: replay[exchange.node][$0].log) }
    return ends.count == exchange.lines.count ? ends.max() : nil
  }

  /// Whether the sender is in the request's term. If not, the request is a pre-vote that has no type of its own.
  private func isCampaigning(_ request: TraceMessage) -> Bool {
    replay.state(of: request.from, before: request.position).term.mayBeAtLeast(request.details.term ?? 0)
  }

  /// The lesser of what the request says about the candidate's log and what that log was.
  private func end(ofCandidate request: TraceMessage) -> LogEnd? {
    let actual: LogEnd? = replay.end(of: replay.state(of: request.from, before: request.position).log)
    guard let index = request.details.lastIndex, let term = request.details.lastTerm else {
      // The log may have changed since the request was built, unless the node is still a candidate.
      let state: NodeState = replay.state(of: request.from, before: request.position)
      return state.role == .candidate && state.term == request.details.term ? actual : nil
    }
    let stated = LogEnd(term: term, index: index)
    return min(stated, actual ?? stated)
  }
}
