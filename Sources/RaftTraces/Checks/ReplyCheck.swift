import Raft

/// Checks each reply against the rules for the receiver of a request in Figure 2.
struct ReplyCheck {
  let replay: Replay
  let votes: VoteReplyCheck

  func run(_ findings: inout Findings) {
    for node in replay.allNodes where replay[node].reported.contains([.receive, .term]) {
      let history: NodeHistory = replay[node]
      // A restarted node may wait for a lease to end, because it cannot know when it last heard from a leader.
      var (heard, ignoredTerms): (Int?, Set<Int>) = (nil, [])
      for line in history.lines.indices.dropFirst() {
        let kind: NodeLine.Kind = history.lines[line].kind
        let isFromLeader: Bool = kind == .receive && replay.message(node, at: line).map { $0.isFromLeader || $0.kind == nil } ?? true
        if isFromLeader || kind == .restart || kind == .gap || history[line].role == .leader || (line == 1 && history[line].term != 0) {
          (heard, ignoredTerms) = (line, [])
        }
        guard let exchange = Exchange(answeredAt: line, by: node, replay) else { continue }
        checkOldTerm(exchange, &findings)
        checkReplyTerm(exchange, &findings)
        checkStepsDown(exchange, &findings)
        if ignoresTerm(exchange) {
          ignoredTerms.insert(exchange.term)
          if exchange.request.isFromLeader || !mayGuardLease(exchange, heard: heard, ignoredTerms: ignoredTerms.count) {
            reportIgnoredTerm(exchange, &findings)
          }
        }
        if exchange.request.kind == .vote { votes.check(exchange, heard: heard, &findings) }
        if exchange.request.kind == .append && isAccepted(exchange) { checkAppend(exchange, &findings) }
      }
    }
  }

  private func isAccepted(_ exchange: Exchange) -> Bool {
    let details: SendReport.Details = exchange.reply.details
    return exchange.request.kind == .vote ? details.granted == true : details.success == true && !details.acknowledgesNothing
  }

  private func name(_ request: TraceMessage) -> String {
    "\(request.kind == .vote ? "a vote request" : request.kind == .snapshot ? "a snapshot" : "an append") from \(replay.name(request.from))"
  }

  private func checkOldTerm(_ exchange: Exchange, _ findings: inout Findings) {
    let history: NodeHistory = replay[exchange.node]
    guard isAccepted(exchange), let own = history[exchange.lines.lowerBound].term, own > exchange.term,
      exchange.lines.allSatisfy({ history[$0].term ?? 0 >= own })
    else { return }
    let (before, after): (NodeState, NodeState) = (history[exchange.lines.lowerBound], history[exchange.lines.upperBound])
    let isAlone: Bool = exchange.lines.dropFirst().allSatisfy { history.lines[$0].kind != .receive }
    let hasEffect: Bool = isAlone && (before.log.tip != after.log.tip || before.commit != after.commit)
    // A reply in the request's own term may have been decided before the term changed, and only printed later.
    guard hasEffect || exchange.reply.details.term != exchange.term || (replay.isInOrder && isAlone) else { return }
    // etcd/raft tells an old leader of the new term with a reply that does not reject, and the old leader never counts it.
    let isEtcd: Bool = exchange.reply.report.type.map { replay.text($0) == "MsgAppResp" } ?? false
    guard hasEffect || !isEtcd || exchange.reply.details.term != own else { return }
    findings.add(.rejectOldTerm, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) accepted \(name(exchange.request)) in term \(exchange.term) "
        + "(\(replay.place(exchange.request.position))), although it was already in term \(own)."
    }
  }

  private func checkReplyTerm(_ exchange: Exchange, _ findings: inout Findings) {
    guard let stated = exchange.reply.details.term, stated < exchange.term,
      replay[exchange.node][exchange.lines.upperBound].term ?? 0 >= exchange.term
    else { return }
    findings.add(.replyTerm, .warning, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) answered \(name(exchange.request)) in term \(exchange.term) with the older term \(stated). It seems to "
        + "fill in the reply before it adopts the new term. This is harmless, unless the sender discards replies with an old term."
    }
  }

  private func checkStepsDown(_ exchange: Exchange, _ findings: inout Findings) {
    let history: NodeHistory = replay[exchange.node]
    let before: NodeState = history[exchange.lines.lowerBound]
    guard before.term ?? .max < exchange.term, let role = before.role, role == .candidate || role == .leader,
      let settled = exchange.settled,
      exchange.lines.allSatisfy({ history[$0].role == role }),
      (exchange.lines.upperBound...settled).allSatisfy({
        // A vote for itself means that it has started an election of its own in that term.
        history[$0].term == exchange.term && history[$0].role == role && history[$0].vote ?? .node(exchange.node) != .node(exchange.node)
      })
    else { return }
    findings.add(.adoptTerm, .warning, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) adopted term \(exchange.term) from \(name(exchange.request)), but stayed a \(role.name)."
    }
  }

  private func ignoresTerm(_ exchange: Exchange) -> Bool {
    let history: NodeHistory = replay[exchange.node]
    // Only a reply with a term shows that the node has printed its own.
    guard
      exchange.reply.details.term != nil
        || replay.termWindow(of: exchange.node, from: exchange.lines.upperBound - 1).lines.allSatisfy({
          history[$0].term ?? .max < exchange.term
        }),
      let settled = exchange.settled
    else { return false }
    return (exchange.lines.lowerBound...settled).allSatisfy { history[$0].term ?? .max < exchange.term }
  }

  /// Whether a correct node may answer this vote request without adopting its term.
  private func mayGuardLease(_ exchange: Exchange, heard: Int?, ignoredTerms: Int) -> Bool {
    let sender: NodeState = replay.state(of: exchange.request.from, before: exchange.request.position)
    if replay.hasHiddenPreVotes || sender.term ?? 0 < exchange.term || replay.memberships.contains(where: { $0 != replay.memberships[0] }) {
      return true
    }
    // No lease lasts for as long as several elections.
    return exchange.reply.details.granted != true && heard != nil && ignoredTerms < 4
  }

  private func reportIgnoredTerm(_ exchange: Exchange, _ findings: inout Findings) {
    let own: Int = replay[exchange.node][exchange.lines.upperBound].term ?? 0
    let hasCaughtUp: Bool = replay.state(of: exchange.node, before: replay.end).term ?? .max >= exchange.term
    let delay: Findings.Delay = isAccepted(exchange) || !hasCaughtUp ? .lasting : .temporary
    findings.add(.adoptTerm, findings.certainty(ofDelay: delay), at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) answered \(name(exchange.request)) in term \(exchange.term), but stayed in term \(own)."
    }
  }

  private func checkAppend(_ exchange: Exchange, _ findings: inout Findings) {
    let (node, append): (Node, TraceMessage) = (exchange.node, exchange.request)
    let history: NodeHistory = replay[node]
    let sender: NodeLog = replay.state(of: append.from, before: append.position).log
    // If the append does not fit the sender's own log, it numbers its entries differently from the trace.
    guard let index = append.details.prevIndex, let settled = exchange.settled, replay.log(sender, matches: append) != false,
      history[settled].term ?? exchange.term <= exchange.term, index >= history[exchange.lines.lowerBound].commit ?? 0
    else { return }
    let lines: ClosedRange<Int> = exchange.lines.lowerBound...settled
    let first: NodeLog = history[lines.lowerBound].log
    if lines.allSatisfy({ replay.log(history[$0].log, matches: append) == false }) {
      // An empty append does harm only if the follower commits, or the leader counts the reply. Other checks find that.
      let certainty: Finding.Certainty = append.details.entryCount == 0 ? findings.certainty(ofDelay: .temporary) : .violation
      return findings.add(.matchPrevious, certainty, at: exchange.reply.position, node: node, index: index) {
        let own: String = replay.logs.entry(at: index, in: first)?.term.map { "its own is from term \($0)" } ?? "it has no entry there"
        let term: String = append.details.prevTerm.map { " of term \($0)" } ?? ""
        return "\(replay.subject(node)) accepted an append that must follow entry \(index)\(term) (\(replay.place(append.position))), "
          + "although \(own)."
      }
    }
    guard let end = append.details.endIndex, end > index, let sent = replay.logs.entry(at: end, in: sender),
      replay.state(of: append.from, before: append.position).term == exchange.term
    else { return }
    func lacksEntry(_ log: NodeLog) -> Bool {
      end > log.snapshotIndex
        && replay.logs.entry(at: end, in: log)?.differs(from: TraceEntry(term: sent.term)) ?? replay.logs.log(log, lacks: end)
    }
    let later: NodeHistory.Window = history.window(from: settled, isInOrder: false, isComplete: replay.isComplete)
    guard history.reported.contains(.log), lines.allSatisfy({ lacksEntry(history[$0].log) }),
      (settled...later.lines.upperBound).prefix(while: { history.lines[$0].kind != .receive }).allSatisfy({ lacksEntry(history[$0].log) })
    else { return }
    // A follower may store only some of the entries, if its reply says so.
    let hasStoredNone: Bool = history[settled].log.tip == first.tip
    let certainty: Finding.Certainty = findings.certainty(
      ofDelay: hasStoredNone || !replay.logs.log(history[settled].log, lacks: end) ? .temporary : .excusable)
    findings.add(.storeEntries, certainty, at: exchange.reply.position, node: node, index: end) {
      let own: String = replay.logs.entry(at: end, in: history[settled].log).map { "has \(replay.describe($0))" } ?? "has no entry"
      return "\(replay.subject(node)) accepted an append that ends with \(replay.describe(sent)) at index \(end) "
        + "(\(replay.place(append.position))), but its log \(own) there."
    }
  }
}
