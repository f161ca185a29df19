import Raft

/// Suggests why a cluster has no leader. Any of these patterns can occur once by chance, so each must repeat, unless a test failed just
/// after it.
struct ElectionHints {
  /// How often a pattern must occur to be more than chance.
  private static let repeatsMin: Int = 3
  private static let repeatsMinAfterFailure: Int = 2
  /// Candidates that start within this time seem to have equal timeouts.
  private static let simultaneousMilliseconds: Int = 50
  /// A candidate that has a majority should lead well within this time.
  private static let countingMilliseconds: Int = 500
  /// Longer than any usual heartbeat interval.
  private static let silentLeaderMilliseconds: Int = 1000
  /// Longer than any usual election timeout.
  private static let idleMilliseconds: Int = 2500
  /// About as long, counted in heartbeats, for a trace without times.
  private static let idleHeartbeats: Int = 30

  private let stall: Stall
  private var replay: Replay { stall.replay }
  /// The campaigns since the last one that was won.
  private let lost: [Campaign]
  /// The campaigns in terms that nobody won. Unless the test failed, only those in `lost` count.
  private let leaderless: [Campaign]

  init(stall: Stall) {
    self.stall = stall
    let elections = stall.elections.all.filter { $0.position < stall.replay.end }
    let lastTermWon = elections.map { $0.term }.max() ?? 0
    lost = stall.campaigns.filter { $0.term > lastTermWon }
    leaderless = (stall.hasFailed ? stall.campaigns : lost).filter { $0.winner == nil }
  }

  func run(_ findings: inout Findings) {
    findings.add(splitVotes())
    for node in stall.runningNodes { findings.add(voterThatNeverCampaigns(node)) }
    findings.add(uncountedVotes())
    guard stall.hasFailed else { return }
    findings.add(unaskedVoters())
    for node in stall.runningNodes { findings.add(stoppedTimer(of: node)) }
    findings.add(impatientCandidates())
    // A deadlock already explains a leader's silence.
    if findings.has(.answerRequests) { return }
    for node in stall.runningNodes { findings.add(silentLeader(node)) }
  }

  /// Finds candidates that keep starting together, and split the vote in at least half of the terms.
  private func splitVotes() -> Hint? {
    var rivalsByTerm: [Int: [Campaign]] = [:]
    for campaign in leaderless { rivalsByTerm[campaign.term, default: []].append(campaign) }
    let splits = rivalsByTerm.values.filter(isSplitVote).sorted { $0[0].term < $1[0].term }
    var termCount = rivalsByTerm.count
    if stall.hasFailed {
      // Terms with a winner count against the pattern, but only a few, because a test forces elections.
      let wonTermsMax = 2
      let allTerms = Set(stall.campaigns.map { $0.term })
      termCount = min(allTerms.count, termCount + wonTermsMax)
    }
    guard splits.count >= Self.repeatsMin, 2 * splits.count >= termCount else { return nil }
    let gaps = splits.compactMap { replay.milliseconds(from: $0[0].position, to: $0[1].position) }
    guard suggestEqualTimeouts(gaps) else { return nil }
    var timing = ""
    if !gaps.isEmpty {
      let median = gaps.sorted()[(gaps.count - 1) / 2]
      timing = ", typically starting within \(max(median, 1)) ms of each other"
    }
    let first = splits[0][0]
    let second = splits[0][1]
    return Hint(.randomTimeouts, at: second.position, node: second.node) {
      "\(replay.subject(first.node)) and \(replay.name(second.node)) split the vote in term \(first.term). "
        + "Candidates did so in \(splits.count) terms\(timing). "
        + "Their election timeouts seem to be equal, or not drawn anew for each election."
    }
  }

  /// Whether one candidate of a term may have refused another. Candidates that cannot reach each other share terms too.
  private func isSplitVote(_ rivals: [Campaign]) -> Bool {
    for campaign in rivals {
      for rival in rivals where rival.node != campaign.node {
        let answer = campaign[rival.node]
        if answer == .votedFor(rival.node) || answer == .unknown { return true }
      }
    }
    return false
  }

  /// Whether the times between rivals' starts are mostly short, or all equal. On a slow network, distant starts split the vote too.
  private func suggestEqualTimeouts(_ gaps: [Int]) -> Bool {
    let longCount = gaps.count { $0 > Self.simultaneousMilliseconds }
    return 2 * longCount <= gaps.count || Set(gaps).count == 1
  }

  /// Finds a node that could win, but whose timer is reset by every candidate that it turns down.
  private func voterThatNeverCampaigns(_ voter: Node) -> Hint? {
    let refused = lost.filter { $0[voter] == .newerLog }
    guard let first = refused.first else { return nil }
    let refusedTerms = Set(refused.map { $0.term })
    let ownCampaigns = lost.count { $0.node == voter && $0.position > first.position }
    let refusalsExcusedPerCampaign = 4
    guard refusedTerms.count >= Self.repeatsMin + refusalsExcusedPerCampaign * ownCampaigns else { return nil }
    let frequency = ownCampaigns == 0 ? "never" : "rarely"
    return Hint(.electionTimer, at: first.position, node: first.node) {
      "\(replay.subject(voter)) refused \(refused.count) candidates because its log is more up to date, but \(frequency) "
        + "started an election itself. It seems to reset its election timer when it refuses a vote or adopts a term."
    }
  }

  /// Finds candidates that received a majority, but did not become leader.
  private func uncountedVotes() -> Hint? {
    guard replay.reported.contains(.role) else { return nil }
    let wasted = leaderless.filter { $0.hasMajority(replay) }
    guard let first = wasted.first else { return nil }
    if wasted.count < Self.repeatsMin {
      let hadTimeToCount = stall.milliseconds(since: first.position).mayBeAbove(Self.countingMilliseconds)
      let nobodyWonSince = lost.contains { $0.term == first.term }
      guard stall.hasFailed, hadTimeToCount else { return nil }
      guard nobodyWonSince || wasted.count >= Self.repeatsMinAfterFailure else { return nil }
    }
    return Hint(.countVotes, at: first.position, node: first.node) {
      "\(replay.subject(first.node)) received the votes of a majority in term \(first.term), but did not become leader"
        + "\(Self.repetition(wasted.count)). It may count them wrongly, or wait for the other replies."
    }
  }

  /// Finds candidates that leave a voter out, in at least half of the lost campaigns.
  private func unaskedVoters() -> Hint? {
    guard replay.reported.contains(.role) else { return nil }
    // The last campaign may still be sending its requests.
    let partial = lost.dropLast().filter(leavesVoterOut)
    guard let first = partial.first, partial.count >= max(Self.repeatsMinAfterFailure, lost.count / 2) else { return nil }
    guard let voter = replay.allNodes.first(where: { first[$0] == .notAsked || first[$0] == .askedLate }) else { return nil }
    return Hint(.countVotes, at: first.position, node: first.node) {
      "\(replay.subject(first.node)) did not ask \(replay.name(voter)) for its vote during term \(first.term)"
        + "\(Self.repetition(partial.count)). It may wait for one reply before it sends the next request."
    }
  }

  private func leavesVoterOut(_ campaign: Campaign) -> Bool {
    if campaign.answers.contains(.askedLate) { return true }
    // A candidate that learns of a later term is right to stop asking.
    return campaign.answers.contains(.notAsked) && !campaign.answers.contains(.laterTerm)
  }

  /// Finds candidates that would have won had they waited for the replies, in at least a third of the lost campaigns.
  private func impatientCandidates() -> Hint? {
    let recent = lost.suffix(Stall.recentCampaignsMax)
    let hasty = recent.filter { campaign in
      let neededLateVotes = !campaign.hasMajority(replay) && campaign.hasMajority(counting: [.granted, .grantLate], replay)
      let startedNextTerm = recent.contains { $0.node == campaign.node && $0.term == campaign.term + 1 }
      return neededLateVotes && startedNextTerm
    }
    guard let first = hasty.first, hasty.count >= max(Self.repeatsMin, recent.count / 3) else { return nil }
    return Hint(.electionTimer, at: first.position, node: first.node) {
      "\(replay.subject(first.node)) gave up in term \(first.term) before the votes of a majority arrived"
        + "\(Self.repetition(hasty.count)). The election timeout may be too short for this network."
    }
  }

  private static func repetition(_ count: Int) -> String { count > 1 ? "; that happened in \(count) elections" : "" }

  /// Finds a leader that has sent no request for a long time at the end of the test.
  private func silentLeader(_ node: Node) -> Hint? {
    let state = stall.state(of: node)
    guard replay[node].reported.contains(.send), state.role == .leader else { return nil }
    guard let election = stall.elections[state.term], election.node == node else { return nil }
    let lastRequest = stall.lines(of: node).last { $0.isRequest }
    let position = max(lastRequest?.position ?? 0, election.position)
    guard let silence = stall.milliseconds(since: position), silence > Self.silentLeaderMilliseconds else { return nil }
    return Hint(.heartbeats, at: position, node: node) {
      "\(replay.subject(node)) stayed the leader of term \(election.term), but sent nothing for the last \(silence) ms. "
        + "It may be waiting for a reply that never comes."
    }
  }

  /// Finds a node that has heard from no leader for a long time, and has not started an election.
  private func stoppedTimer(of node: Node) -> Hint? {
    let role = stall.state(of: node).role
    guard replay[node].reported.contains(.role), role == .follower || role == .candidate else { return nil }
    let resetLine = stall.lines(of: node).indices.dropFirst().last { mayResetTimer(of: node, at: $0) } ?? 1
    let reset = replay[node].lines[resetLine].position
    if isClusterSilent(since: reset, role: role) {
      guard isOverdue(node, since: reset) || traceStopsWhileTestWaits(at: reset) else { return nil }
    } else {
      // Without receive events, another node's message may have reset the timer.
      guard replay.reported.contains(.receive), isOverdue(node, since: reset) else { return nil }
    }
    var duration = ""
    if let idle = stall.milliseconds(since: reset), idle > Self.idleMilliseconds { duration = " for \(idle) ms" }
    let election = role == .candidate ? "new election" : "election"
    return Hint(.electionTimer, at: reset, node: node) {
      "After this, \(replay.name(node)) heard from no leader\(duration), but started no \(election). "
        + "Its election timer seems to be stopped, or reset by other messages."
    }
  }

  /// Whether a correct node may reset its election timer at this line.
  private func mayResetTimer(of node: Node, at line: Int) -> Bool {
    let state = replay[node][line]
    let before = replay[node][line - 1]
    if state.role != before.role || replay[node].lines[line].kind == .log { return true }
    if state.role == .candidate && state.term != before.term { return true }
    guard let message = replay.message(node, at: line) else { return false }
    if message.to == node { return message.isFromLeader && !message.isStale(for: state) }
    return message.kind == .preVote || message.details.granted == true
  }

  /// Whether no leader or rival can have reset the timer of a node in this role.
  private func isClusterSilent(since position: Int32, role: TraceRole?) -> Bool {
    guard stall.leader == nil else { return false }
    return role == .candidate ? lost.allSatisfy { $0.position <= position } : lost.isEmpty
  }

  /// Whether any election timeout has passed since a position.
  private func isOverdue(_ node: Node, since position: Int32) -> Bool {
    if let idle = stall.milliseconds(since: position) { return idle > Self.idleMilliseconds }
    let laterMessages = replay.messages.messages.reversed().prefix { $0.position > position }
    let missedHeartbeats = laterMessages.count { $0.to == node && $0.isFromLeader }
    return missedHeartbeats > Self.idleHeartbeats
  }

  /// A cluster in which nothing happens prints no later time. Then only the test's failure shows that it waited for a leader.
  private func traceStopsWhileTestWaits(at position: Int32) -> Bool {
    let lastMomentMilliseconds = 100
    let campaignsMax = 3
    guard !stall.hasEndTime, stall.milliseconds(since: position).mayBeBelow(lastMomentMilliseconds) else { return false }
    return stall.campaigns.count <= campaignsMax && stall.failure(mentions: "gotnone", "noleader", "agreement")
  }
}
