import Raft

/// Checks each reply against the rules for the receiver of a request in Figure 2.
struct ReplyCheck {
  /// No lease lasts for as long as this many elections.
  private static let termsOutlastingLease: Int = 4

  let replay: Replay
  let votes: VoteReplyCheck

  func run(_ findings: inout Findings) {
    for node in replay.allNodes where replay[node].reported.contains([.receive, .term]) { checkReplies(of: node, &findings) }
  }

  private func checkReplies(of node: Node, _ findings: inout Findings) {
    var leaseStart: Int?
    var ignoredTerms: Set<Int> = []
    for line in replay[node].lines.indices.dropFirst() {
      if mayStartLease(node, at: line) {
        leaseStart = line
        ignoredTerms = []
      }
      guard let exchange = Exchange(answeredAt: line, by: node, replay) else { continue }
      checkOldTerm(exchange, &findings)
      checkReplyTerm(exchange, &findings)
      checkStepsDown(exchange, &findings)
      if ignoresTerm(exchange) {
        ignoredTerms.insert(exchange.term)
        let mayHaveLease = leaseStart != nil && ignoredTerms.count < Self.termsOutlastingLease
        if !mayIgnoreTerm(exchange, mayHaveLease: mayHaveLease) { reportIgnoredTerm(exchange, &findings) }
      }
      if exchange.request.kind == .vote { votes.check(exchange, heard: leaseStart, &findings) }
      if exchange.request.kind == .append && isAccepted(exchange) { checkAppend(exchange, &findings) }
    }
  }

  /// Whether the node leads or hears from a leader at this line. A restarted node cannot know when it last did, so it may wait too.
  private func mayStartLease(_ node: Node, at number: Int) -> Bool {
    let line = replay[node].lines[number]
    let startsMidRun = number == 1 && line.state.term != 0
    if startsMidRun || line.state.role == .leader { return true }
    guard line.kind == .receive else { return line.kind == .restart || line.kind == .gap }
    guard let message = replay.message(node, at: number) else { return true }
    return message.isFromLeader || message.kind == nil
  }

  private func isAccepted(_ exchange: Exchange) -> Bool {
    let details: SendReport.Details = exchange.reply.details
    return exchange.request.kind == .vote ? details.granted == true : details.success == true && !details.acknowledgesNothing
  }

  private func name(_ request: TraceMessage) -> String {
    switch request.kind {
    case .vote?: "a vote request from \(replay.name(request.from))"
    case .snapshot?: "a snapshot from \(replay.name(request.from))"
    default: "an append from \(replay.name(request.from))"
    }
  }

  private func checkOldTerm(_ exchange: Exchange, _ findings: inout Findings) {
    let history: NodeHistory = replay[exchange.node]
    guard isAccepted(exchange), let own = history[exchange.requestLine].term, own > exchange.term else { return }
    guard exchange.lines.allSatisfy({ history[$0].term.isAtLeast(own) }), provesAcceptance(exchange, ownTerm: own) else { return }
    findings.add(.rejectOldTerm, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) accepted \(name(exchange.request)) in term \(exchange.term) "
        + "(\(replay.place(exchange.request.position))), although it was already in term \(own)."
    }
  }

  /// Whether a positive reply to a request from an old term shows that the node accepted it while in its new term.
  private func provesAcceptance(_ exchange: Exchange, ownTerm: Int) -> Bool {
    let history = replay[exchange.node]
    let before = history[exchange.requestLine]
    let after = history[exchange.replyLine]
    let isOnlyRequest = exchange.lines.dropFirst().allSatisfy { history.lines[$0].kind != .receive }
    let hasChanged = before.log.tip != after.log.tip || before.commit != after.commit
    if isOnlyRequest && hasChanged { return true }
    // A reply in the request's own term may have been decided before the term changed, and only printed later.
    if exchange.reply.details.term == exchange.term { return replay.isInOrder && isOnlyRequest }
    // etcd/raft tells an old leader of the new term with a reply that does not reject, and the old leader never counts it.
    let isEtcdNotice = exchange.reply.report.type.map(replay.text) == "MsgAppResp" && exchange.reply.details.term == ownTerm
    return !isEtcdNotice
  }

  private func checkReplyTerm(_ exchange: Exchange, _ findings: inout Findings) {
    guard let stated = exchange.reply.details.term, stated < exchange.term,
      replay[exchange.node][exchange.replyLine].term.isAtLeast(exchange.term)
    else { return }
    findings.add(.replyTerm, .warning, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) answered \(name(exchange.request)) in term \(exchange.term) with the older term \(stated). It seems to "
        + "fill in the reply before it adopts the new term. This is harmless, unless the sender discards replies with an old term."
    }
  }

  private func checkStepsDown(_ exchange: Exchange, _ findings: inout Findings) {
    let history: NodeHistory = replay[exchange.node]
    let before: NodeState = history[exchange.requestLine]
    guard before.term.isBelow(exchange.term), let settled = exchange.settled else { return }
    guard let role = before.role, role == .candidate || role == .leader else { return }
    let keepsRole = (exchange.requestLine...settled).allSatisfy { history[$0].role == role }
    let afterReply = exchange.replyLine...settled
    let adoptsTerm = afterReply.allSatisfy { history[$0].term == exchange.term }
    let mayCampaignInTerm = afterReply.contains { history[$0].vote.mayBe(.node(exchange.node)) }
    guard keepsRole, adoptsTerm, !mayCampaignInTerm else { return }
    findings.add(.adoptTerm, .warning, at: exchange.reply.position, node: exchange.node) {
      "\(replay.subject(exchange.node)) adopted term \(exchange.term) from \(name(exchange.request)), but stayed a \(role.name)."
    }
  }

  /// Whether the node stays in a lower term than that of the request.
  private func ignoresTerm(_ exchange: Exchange) -> Bool {
    func isBehind(_ line: Int) -> Bool { replay[exchange.node][line].term.isBelow(exchange.term) }
    guard let settled = exchange.settled, (exchange.requestLine...settled).allSatisfy(isBehind) else { return false }
    // Only a reply with a term shows that the node has printed its own.
    if exchange.reply.details.term != nil { return true }
    return replay.termWindow(of: exchange.node, from: exchange.replyLine - 1).lines.allSatisfy(isBehind)
  }

  /// Whether a correct node may answer this request without adopting its term.
  private func mayIgnoreTerm(_ exchange: Exchange, mayHaveLease: Bool) -> Bool {
    if exchange.request.isFromLeader { return false }
    let senderTerm = replay.state(of: exchange.request.from, before: exchange.request.position).term
    let mayBePreVote = replay.hasHiddenPreVotes || senderTerm.mayBeBelow(exchange.term)
    let mayBeFromNonMember = replay.memberships.contains { $0 != replay.memberships[0] }
    if mayBePreVote || mayBeFromNonMember { return true }
    return mayHaveLease && exchange.reply.details.granted != true
  }

  private func reportIgnoredTerm(_ exchange: Exchange, _ findings: inout Findings) {
    let own: Int = replay[exchange.node][exchange.replyLine].term ?? 0
    let hasCaughtUp: Bool = replay.state(of: exchange.node, before: replay.end).term.mayBeAtLeast(exchange.term)
    let setback: Findings.Setback = hasCaughtUp ? .temporary : .lasting(from: exchange.reply.position)
    let mayHaveDoneHarm = isAccepted(exchange) && findings.isUnsafe && replay.isComplete && replay.events.result != .passed
    findings.add(
      .adoptTerm, mayHaveDoneHarm ? .violation : findings.certainty(of: setback), at: exchange.reply.position, node: exchange.node
    ) {
      "\(replay.subject(exchange.node)) answered \(name(exchange.request)) in term \(exchange.term), but stayed in term \(own)."
    }
  }

  /// Checks that a node that accepts an append has the previous entry, and stores the new ones.
  private func checkAppend(_ exchange: Exchange, _ findings: inout Findings) {
    let append = exchange.request
    let history = replay[exchange.node]
    guard let previous = append.details.prevIndex, let settled = exchange.settled else { return }
    let sender = replay.state(of: append.from, before: append.position)
    // If the append does not fit the sender's own log, it numbers its entries differently from the trace.
    if replay.log(sender.log, matches: append) == false { return }
    let isOutdated = history[settled].term.isAbove(exchange.term) || history[exchange.requestLine].commit.isAbove(previous)
    if isOutdated { return }
    let lacksPrevious = (exchange.requestLine...settled).allSatisfy { replay.log(history[$0].log, matches: append) == false }
    if lacksPrevious {
      reportMismatch(exchange, at: previous, &findings)
    } else if append.hasEntries && sender.term == exchange.term {
      checkStoresLastEntry(exchange, settled: settled, senderLog: sender.log, &findings)
    }
  }

  private func reportMismatch(_ exchange: Exchange, at index: Int, _ findings: inout Findings) {
    let append = exchange.request
    let log = replay[exchange.node][exchange.requestLine].log
    // An empty append does harm only if the follower commits, or the leader counts the reply. Other checks find that.
    let certainty = append.details.entryCount == 0 ? findings.certainty(of: .temporary) : .violation
    // The logs may differ anywhere before the append.
    let entries = 0...(append.details.endIndex ?? index)
    findings.add(.matchPrevious, certainty, at: exchange.reply.position, node: exchange.node, index: index, entries: entries) {
      let own = replay.logs.term(at: index, in: log).map { "its own is from term \($0)" } ?? "it has no entry there"
      let term = append.details.prevTerm.map { " of term \($0)" } ?? ""
      return "\(replay.subject(exchange.node)) accepted an append that must follow entry \(index)\(term) "
        + "(\(replay.place(append.position))), although \(own). It failed to reject the append."
    }
  }

  private func checkStoresLastEntry(_ exchange: Exchange, settled: Int, senderLog: NodeLog, _ findings: inout Findings) {
    let history = replay[exchange.node]
    guard let end = exchange.request.details.endIndex, let sent = replay.logs.entry(at: end, in: senderLog) else { return }
    func lacksEntry(at line: Int) -> Bool {
      end > history[line].log.snapshotIndex && replay.logs.log(history[line].log, lacks: TraceEntry(term: sent.term), at: end)
    }
    guard history.reported.contains(.log), (exchange.requestLine...settled).allSatisfy(lacksEntry) else { return }
    // The node may print its log after the reply.
    let window = history.window(from: settled, isInOrder: false, isComplete: replay.isComplete)
    let untilNextMessage = (settled...window.lines.upperBound).prefix { history.lines[$0].kind != .receive }
    guard untilNextMessage.allSatisfy(lacksEntry) else { return }
    // A follower may store only some of the entries, if its reply says so.
    let log = history[settled].log
    let hasStoredSome = log.tip != history[exchange.requestLine].log.tip && replay.logs.log(log, lacks: end)
    let certainty = findings.certainty(of: hasStoredSome ? .excusable : .temporary)
    findings.add(.storeEntries, certainty, at: exchange.reply.position, node: exchange.node, index: end, entries: 0...end) {
      let own = replay.logs.entry(at: end, in: log).map { "has \(replay.describe($0))" } ?? "has no entry"
      let duty = replay.logs.log(log, lacks: end) ? "store a new entry" : "replace a conflicting entry"
      return "\(replay.subject(exchange.node)) failed to \(duty). It accepted an append that ends with \(replay.describe(sent)) "
        + "at index \(end) (\(replay.place(exchange.request.position))), but its log \(own) there."
    }
  }
}
