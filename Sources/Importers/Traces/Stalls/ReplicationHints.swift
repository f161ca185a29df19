import Raft

/// Suggests why entries are not replicated or committed at the end of a run.
struct ReplicationHints {
  /// An append or snapshot of the last leader, and the reply that the leader received.
  private struct Round {
    let request: TraceMessage
    let reply: TraceMessage
    /// The position at which the reply arrived.
    let end: Int32

    var isAccepted: Bool { reply.details.success == true }
    var isRejected: Bool { reply.details.success == false }
  }

  /// How a leader lowered its prevIndex for one follower.
  private struct BackUp {
    let first: TraceMessage
    let firstIndex: Int
    var lowestIndex: Int
    /// How often it went down by exactly one.
    var singleSteps: Int = 0
  }

  /// A leader commits well within this time of the reply that completes a majority.
  private static let commitMilliseconds: Int = 500
  /// Round trips within a shorter time may all have been in flight together.
  private static let idleMilliseconds: Int = 300
  /// A repair of a log is slow if it takes this many round trips.
  private static let slowRounds: Int = 10
  /// How many appends it takes to show that a leader limits their size.
  private static let sampledAppendsMin: Int = 5
  /// How far from the end to look for a slow repair. A lab's test waits about ten seconds for one.
  private static let backUpMilliseconds: Int = 15_000
  private static let backUpMessagesMax: Int = 50_000

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    if stall.hasFailed {
      findings.add(slowBackUp())
      for node in stall.runningNodes { findings.add(repeatedSnapshot(to: node)) }
    }
    guard let leader = stall.leader, let election = stall.elections[stall.state(of: leader).term] else { return }
    let roundsByNode = rounds(of: leader, since: election)
    findings.add(uncommittedEntry(of: leader, term: election.term, roundsByNode))
    for follower in stall.runningNodes where follower != leader {
      let rounds = roundsByNode[Int(follower)]
      findings.add(laggingLog(of: follower, behind: leader, rounds))
      if stall.hasFailed { findings.add(slowCatchUp(of: follower, behind: leader, rounds)) }
      findings.add(laggingCommit(of: follower, behind: leader, rounds))
    }
  }

  /// The round trips of the leader's term, for each node. A reply whose request is unknown is taken to answer the latest one.
  private func rounds(of leader: Node, since election: Elections.Election) -> [[Round]] {
    var rounds = [[Round]](repeating: [], count: replay.nodes.count)
    var latestRequests: [Node: TraceMessage] = [:]
    let lastLine = max(stall.lastLine(of: leader), election.line)
    for line in replay[leader].lines[election.line...lastLine].suffix(Stall.recentEventsMax) {
      guard let message = replay.messages.message(at: line.position) else { continue }
      if line.kind == .send && message.isFromLeader { latestRequests[message.to] = message }
      guard line.kind == .receive, message.isReplyToLeader else { continue }
      guard let request = replay.messages.request(of: message) ?? latestRequests[message.from] else { continue }
      guard request.details.term.mayBe(election.term), !message.details.term.isAbove(election.term) else { continue }
      rounds[Int(message.from)].append(Round(request: request, reply: message, end: line.position))
    }
    return rounds
  }

  /// Whether a log has the leader's entry at an index. False if that is unknown.
  private func log(_ log: NodeLog, has index: Int, of leaderLog: NodeLog) -> Bool {
    if index <= log.snapshotIndex { return true }
    guard let term = replay.logs.term(at: index, in: log) else { return false }
    return term == replay.logs.term(at: index, in: leaderLog)
  }

  /// Whether round trips without progress are enough, and go back far enough, to show a stall.
  private func showStall(_ idle: [Round]) -> Bool {
    guard let first = idle.first, idle.count >= stall.idleRoundsMin else { return false }
    return stall.milliseconds(since: first.end).mayBeAbove(Self.idleMilliseconds)
  }

  /// Finds an entry of the leader's term that a majority has acknowledged, but that stays uncommitted.
  private func uncommittedEntry(of leader: Node, term: Int, _ roundsByNode: [[Round]]) -> Hint? {
    let state = stall.state(of: leader)
    guard let commit = state.commit else { return nil }
    let uncommitted = replay.logs.cells(from: commit + 1, to: .max, in: state.log)
    guard let cell = uncommitted.first(where: { replay.logs.entry(of: $0).term == term }) else { return nil }
    let index = replay.logs.index(of: cell)
    guard let position = positionOfMajority(for: index, leader: leader, roundsByNode) else { return nil }
    let laterRoundCounts = roundsByNode.map { rounds in rounds.count { $0.request.position > position } }
    let failedMuchLater = stall.hasFailed && stall.milliseconds(since: position).isAbove(Self.commitMilliseconds)
    guard failedMuchLater || laterRoundCounts.max().isAtLeast(stall.idleRoundsMin) else { return nil }
    return Hint(.advanceCommit, at: position, node: leader, index: index) {
      "\(replay.subject(leader)), the leader of term \(term), now knows that a majority has entry \(index), which is from that term. "
        + "But its commit index stays at \(commit). It may update matchIndex wrongly, or not count itself."
    }
  }

  /// The position at which the leader received the acknowledgement that completed a majority for an index.
  private func positionOfMajority(for index: Int, leader: Node, _ roundsByNode: [[Round]]) -> Int32? {
    guard let membership = replay.membership(of: stall.state(of: leader))?.value else { return nil }
    let acknowledgements = roundsByNode.compactMap { rounds in
      rounds.first { $0.isAccepted && $0.request.details.endIndex.isAtLeast(index) }
    }
    var holders: Set<Node> = [leader]
    for round in acknowledgements.sorted(by: { $0.end < $1.end }) {
      holders.insert(round.reply.from)
      if membership.hasQuorum({ holders.contains($0) }) { return round.end }
    }
    return nil
  }

  /// Finds a follower that keeps answering the leader, while its log stays behind and does not change.
  private func laggingLog(of follower: Node, behind leader: Node, _ rounds: [Round]) -> Hint? {
    let followerLog = stall.state(of: follower).log
    let leaderLog = stall.state(of: leader).log
    guard let followerEnd = replay.end(of: followerLog), let leaderEnd = replay.end(of: leaderLog) else { return nil }
    if log(followerLog, has: leaderEnd.index, of: leaderLog) { return nil }
    let missing = min(followerEnd.index + 1, leaderEnd.index)
    let unchangedSince = stall.position(since: follower) { $0.log.tip == followerLog.tip }
    let availableSince = stall.position(since: leader) { !replay.logs.log($0.log, lacks: missing) }
    let idle = rounds.filter { $0.request.position > max(unchangedSince, availableSince) }
    guard showStall(idle), let reason = reasonForLag(idle, missing: missing) else { return nil }
    return Hint(.catchUp, at: idle[0].request.position, node: leader, index: missing) {
      "\(replay.subject(follower)) answered the leader \(idle.count) more times without catching up: "
        + "its log \(followerEnd.text), and the leader's \(leaderEnd.text). \(reason)"
    }
  }

  private func reasonForLag(_ idle: [Round], missing: Int) -> String? {
    guard let first = idle.first, let last = idle.last else { return nil }
    if last.request.kind == .snapshot { return "The leader keeps sending it a snapshot." }
    if last.isRejected {
      // A leader that is still backing up has not failed yet.
      guard stall.hasFailed else { return nil }
      let firstIndex = first.request.details.prevIndex ?? 0
      let lastIndex = last.request.details.prevIndex ?? 0
      if firstIndex == lastIndex { return "It rejects the leader's appends, whose prevIndex stays at \(lastIndex)." }
      return "It rejects the leader's appends, whose prevIndex went from \(firstIndex) to \(lastIndex)."
    }
    if idle.allSatisfy({ $0.request.kind == .heartbeat || $0.request.details.entryCount == 0 }) {
      // An append that follows an entry before the missing one shows that the leader knows what the follower needs.
      let mayBeTooHigh = last.request.details.prevIndex.isAtLeast(missing)
      let remark = mayBeTooHigh ? "so its nextIndex may be too high" : "and never entry \(missing)"
      return "The leader sends it only empty appends, \(remark)."
    }
    guard last.isAccepted else { return "Its replies do not say whether it accepts the appends." }
    return "It accepts appends that end at index \(last.request.details.endIndex ?? 0), so the leader may not advance its nextIndex."
  }

  /// Finds a follower whose log ends at its snapshot, because a leader sends that snapshot again after each acknowledgement.
  private func repeatedSnapshot(to follower: Node) -> Hint? {
    let log = stall.state(of: follower).log
    let index = log.snapshotIndex
    guard index > 0, replay.logs.lastIndex(of: log) == index else { return nil }
    var acknowledgedAt: [Route: Int32] = [:]
    var repeats: [TraceMessage] = []
    for line in stall.lines(of: follower).suffix(Stall.recentEventsMax) where line.isReply && line.state.log.snapshotIndex == index {
      guard let reply = replay.messages.message(at: line.position), let request = replay.messages.request(of: reply) else { continue }
      guard request.kind == .snapshot, request.details.lastIndex.mayBe(index), !request.isStale(for: line.state) else { continue }
      let leaderLast = replay.logs.lastIndex(of: replay.state(of: request.from, before: request.position).log)
      if leaderLast.isAbove(index) && acknowledgedAt[Route(of: request)].isBelow(request.position) { repeats.append(request) }
      if let received = reply.receivedAt { acknowledgedAt[Route(of: request)] = received }
    }
    guard let first = repeats.first, repeats.count >= stall.idleRoundsMin else { return nil }
    return Hint(.catchUp, at: first.position, node: first.from, index: index + 1) {
      "\(replay.subject(first.from)) sent \(replay.name(follower)) the snapshot up to index \(index) again after it had been acknowledged, "
        + "instead of entry \(index + 1). That happened \(repeats.count) times. It seems not to advance nextIndex after a snapshot."
    }
  }

  /// Finds a follower that makes progress, but gets so few entries per append that it is still far behind at the end.
  private func slowCatchUp(of follower: Node, behind leader: Node, _ rounds: [Round]) -> Hint? {
    let appends = rounds.filter { $0.isAccepted && $0.request.hasEntries }.map { $0.request }
    guard appends.count >= Self.sampledAppendsMin, let first = appends.first, let last = appends.last else { return nil }
    guard let followerLast = replay.logs.lastIndex(of: stall.state(of: follower).log) else { return nil }
    guard let leaderLast = replay.logs.lastIndex(of: replay.state(of: leader, before: last.position).log) else { return nil }
    let hasProgressed = first.details.endIndex.isBelow(followerLast)
    let largestAppend = appends.compactMap { $0.details.entryCount }.max() ?? 0
    let lag = leaderLast - followerLast
    guard hasProgressed, lag > Self.slowRounds * largestAppend else { return nil }
    return Hint(.catchUp, at: first.position, node: leader, index: followerLast + 1) {
      "\(replay.subject(leader)) sends \(replay.name(follower)) at most \(Replay.entries(count: largestAppend)) per append, "
        + "so that it is still \(lag) entries behind at the end. That may be too slow for the test."
    }
  }

  /// Finds a follower that has a committed entry and keeps accepting appends, but does not commit the entry.
  private func laggingCommit(of follower: Node, behind leader: Node, _ rounds: [Round]) -> Hint? {
    let state = stall.state(of: follower)
    let leaderState = stall.state(of: leader)
    guard let commit = state.commit, let leaderCommit = leaderState.commit, commit < leaderCommit else { return nil }
    let next = commit + 1
    guard next > state.log.snapshotIndex, log(state.log, has: next, of: leaderState.log) else { return nil }
    let committedSince = stall.position(since: leader) { $0.commit.isAtLeast(next) }
    let storedSince = stall.position(since: follower) { $0.commit == commit && !replay.logs.log($0.log, lacks: next) }
    let start = max(committedSince, storedSince)
    let idle = rounds.filter { $0.request.position > start && $0.request.isAppend && !$0.isRejected }
    guard showStall(idle) else { return nil }
    let symptom = "The commit index of \(replay.name(follower)) stays at \(commit) through \(idle.count) appends"
    if let ignored = idle.first(where: { $0.request.details.commit.isAtLeast(next) }) {
      return Hint(.advanceCommit, at: ignored.reply.position, node: follower, index: next) {
        "\(symptom), although the append that it accepted here says \(ignored.request.details.commit ?? 0)."
      }
    }
    return Hint(.advanceCommit, at: idle[0].request.position, node: leader, index: next) {
      "\(symptom), because the leader's appends don't carry its commit index of \(leaderCommit)."
    }
  }

  /// Finds a leader that backs up by one entry per round trip over most of a long conflict.
  private func slowBackUp() -> Hint? {
    let slow = recentBackUps().filter { backUp in
      let distance = backUp.firstIndex - backUp.lowestIndex
      return backUp.singleSteps >= Self.slowRounds && 2 * backUp.singleSteps > distance && !isLongOver(backUp)
    }
    guard let worst = slow.max(by: { ($0.singleSteps, $0.first.position) < ($1.singleSteps, $1.first.position) }) else { return nil }
    return Hint(.catchUp, at: worst.first.position, node: worst.first.from) {
      "\(replay.subject(worst.first.from)) backed up one entry per round trip for \(replay.name(worst.first.to)), "
        + "\(worst.singleSteps) times, from index \(worst.firstIndex) to \(worst.lowestIndex). That may be too slow for the test."
    }
  }

  /// Whether the follower caught up well before a test failed to see an agreement. Then something else is stuck.
  private func isLongOver(_ backUp: BackUp) -> Bool {
    guard replay.complaint?.kind == .noAgreement else { return false }
    let follower = backUp.first.to
    let leaderLog = replay.state(of: backUp.first.from, before: backUp.first.position).log
    func hasCaughtUp(_ state: NodeState) -> Bool { log(state.log, has: backUp.firstIndex, of: leaderLog) }
    return hasCaughtUp(stall.state(of: follower)) && !stall.endsSoon(after: stall.position(since: follower, satisfies: hasCaughtUp))
  }

  /// One for each leader, follower and term near the end of the test, in no particular order.
  private func recentBackUps() -> [BackUp] {
    let newestFirst = replay.messages.messages.suffix(Self.backUpMessagesMax).reversed()
    let recent = newestFirst.prefix { stall.milliseconds(since: $0.position).mayBeBelow(Self.backUpMilliseconds) }
    var backUps: [Route: BackUp] = [:]
    for message in recent.reversed() where message.kind == .append && message.position < replay.end {
      guard let index = message.details.prevIndex else { continue }
      var backUp = backUps[Route(of: message)] ?? BackUp(first: message, firstIndex: index, lowestIndex: index)
      if index == backUp.lowestIndex - 1 { backUp.singleSteps += 1 }
      backUp.lowestIndex = min(backUp.lowestIndex, index)
      backUps[Route(of: message)] = backUp
    }
    return Array(backUps.values)
  }
}
