import Raft

/// Checks that a node has a reason for each vote that it refuses.
struct VoteReplyCheck {
  /// A node that heard from a leader less than this many milliseconds ago may be guarding that leader's lease.
  private static let leaseMilliseconds: Int = 150

  let replay: Replay
  let elections: Elections
  private let origins: VoteOrigins
  private let lastTermWon: Int
  private let lastTerm: Int

  init(replay: Replay, elections: Elections, origins: VoteOrigins) {
    (self.replay, self.elections, self.origins) = (replay, elections, origins)
    lastTermWon = elections.all.map { $0.term }.max() ?? 0
    lastTerm = replay.allNodes.compactMap { replay.state(of: $0, before: replay.end).term }.max() ?? 0
  }

  /// - Parameter heard: The line at which the node last heard from a leader or led, if a lease from then may still be running.
  func check(_ exchange: Exchange, heard: Int?, _ findings: inout Findings) {
    let (node, term, candidate): (Node, Int, Node) = (exchange.node, exchange.term, exchange.request.from)
    let history: NodeHistory = replay[node]
    guard exchange.reply.details.granted == false, !replay.hasHiddenPreVotes, let settled = exchange.settled,
      history[exchange.lines.upperBound].term == term, (exchange.lines.upperBound...settled).allSatisfy({ history[$0].term == term }),
      // A node that knows the term's leader need not vote, and one that disagrees about the membership may have other reasons.
      elections[term]?.position ?? .max > exchange.reply.position, replay.events.isTotallyOrdered || elections[term] == nil,
      isVoter(node, for: node, exchange), isVoter(candidate, for: node, exchange), isCampaigning(exchange.request),
      let theirs = end(ofCandidate: exchange.request)
    else { return }
    let ends: [LogEnd] = exchange.lines.compactMap { replay.end(of: history[$0].log) }
    guard ends.count == exchange.lines.count, let own = ends.max(), own <= theirs, let vote = history[exchange.lines.upperBound].vote else {
      return
    }
    let isNewTerm: Bool = history[exchange.lines.lowerBound].term ?? term < term
    let hasRecovered: Bool = lastTermWon >= term || (!isNewTerm && lastTerm < term + 2)
    if case .node(let other) = vote, other != candidate {
      guard let kept = origins.lineKeepingVote(of: node, in: term) else { return }
      let certainty: Finding.Certainty = findings.certainty(ofDelay: hasRecovered ? .temporary : .lasting)
      return findings.add(.clearVote, certainty, at: history.lines[kept].position, node: node) {
        "\(replay.subject(node)) entered term \(term) and kept its vote for \(other == node ? "itself" : replay.name(other)) from an earlier "
          + "term. It then refused to vote for \(replay.name(candidate)) (\(replay.place(exchange.reply.position)))."
      }
    }
    guard (exchange.lines.lowerBound...settled).allSatisfy({ history[$0].term != term || history[$0].role ?? .follower == .follower }),
      vote == .nobody || isNewTerm
    else { return }
    let sinceLeader: Int? = heard.flatMap { replay.milliseconds(from: history.lines[$0].position, to: exchange.reply.position) }
    let delay: Findings.Delay =
      sinceLeader ?? .max < Self.leaseMilliseconds ? .excusable : !hasRecovered ? .lasting : isNewTerm ? .temporary : .excusable
    findings.add(.grantVote, findings.certainty(ofDelay: delay), at: exchange.reply.position, node: node) {
      let logs: String =
        own == theirs
        ? "their logs are equally up to date"
        : "the candidate's log, which \(theirs.text), is more up to date than its own, which \(own.text)"
      return "\(replay.subject(node)) refused to vote for \(replay.name(candidate)) in term \(term), although it had not voted for another "
        + "node, and \(logs)."
    }
  }

  private func isVoter(_ member: Node, for node: Node, _ exchange: Exchange) -> Bool {
    replay.membership(of: replay[node][exchange.lines.lowerBound])?.value.voters.contains(member) == true
  }

  /// Whether the sender is in the request's term. If not, the request is a pre-vote that has no type of its own.
  private func isCampaigning(_ request: TraceMessage) -> Bool {
    replay.state(of: request.from, before: request.position).term ?? .max >= request.details.term ?? 0
  }

  /// The lesser of what the request says about the candidate's log and what that log was.
  private func end(ofCandidate request: TraceMessage) -> LogEnd? {
    let actual: LogEnd? = replay.end(of: replay.state(of: request.from, before: request.position).log)
    guard let index = request.details.lastIndex, let term = request.details.lastTerm else {
      // The log may have changed since the request was built, unless the node is still a candidate.
      let state: NodeState = replay.state(of: request.from, before: request.position)
      return state.role == .candidate && state.term == request.details.term ? actual : nil
    }
    let stated: LogEnd = LogEnd(term: term, index: index)
    return min(stated, actual ?? stated)
  }
}
