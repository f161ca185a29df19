import Raft

/// Suggests why a cluster has no leader, or keeps replacing it. Any of these patterns can occur once by chance, so each must repeat,
/// unless a test failed just after it.
struct ElectionHints {
  private let stall: Stall
  private let replay: Replay
  /// The campaigns since the last one that was won.
  private let lost: [Campaign]

  init(_ stall: Stall) {
    (self.stall, replay) = (stall, stall.replay)
    let won: Int = stall.elections.all.filter { $0.position < stall.replay.end }.map { $0.term }.max() ?? 0
    lost = stall.campaigns.filter { $0.term > won }
  }

  func run(_ findings: inout Findings) {
    findSplitVotes(&findings)
    findWaitingVoter(&findings)
    findUncountedVotes(&findings)
    if stall.hasFailed {
      findIdleNode(&findings)
      findImpatientCandidates(&findings)
      if !findings.has(.answerRequests) { findSilentLeader(&findings) }
    }
    // A deadlocked node causes elections, whatever the timers do.
    if !findings.has(.answerRequests) { findUnseatedLeaders(&findings) }
  }

  private func findSplitVotes(_ findings: inout Findings) {
    var rivals: [Int: [Campaign]] = [:]
    for campaign in stall.hasFailed ? stall.campaigns : lost where campaign.winner == nil {
      rivals[campaign.term, default: []].append(campaign)
    }
    // Candidates that cannot reach each other share terms too, without splitting any vote.
    let splits: [[Campaign]] = rivals.values.filter { (group: [Campaign]) -> Bool in
      group.count > 1 && group.contains { one in group.contains { [.votedFor($0.node), .unknown].contains(one.answers[Int($0.node)]) } }
    }.sorted { $0[0].term < $1[0].term }
    let terms: Int = Set(stall.campaigns.map { $0.term }).count
    guard splits.count >= 3, 2 * splits.count >= (stall.hasFailed ? min(terms, rivals.count + 2) : rivals.count) else { return }
    let gaps: [Int] = splits.compactMap { replay.milliseconds(from: $0[0].position, to: $0[1].position) }
    // On a slow network, candidates that start far apart split the vote too.
    guard 2 * gaps.count(where: { $0 > 50 }) <= gaps.count || Set(gaps).count == 1 else { return }
    findings.add(.randomTimeouts, .hint, at: splits[0][1].position, node: splits[0][1].node) {
      let timing: String = gaps.isEmpty ? "" : ", typically starting within \(max(gaps.sorted()[(gaps.count - 1) / 2], 1)) ms of each other"
      return "\(replay.subject(splits[0][0].node)) and \(replay.name(splits[0][1].node)) split the vote in term \(splits[0][0].term). "
        + "Candidates did so in \(splits.count) terms\(timing). Their election timeouts seem to be equal, or not drawn anew for each election."
    }
  }

  /// Finds a node that could win, but whose timer is reset by every candidate that it turns down.
  private func findWaitingVoter(_ findings: inout Findings) {
    for voter in replay.allNodes {
      let refused: [Campaign] = lost.filter { $0.answers[Int(voter)] == .newerLog }
      let own: Int = lost.count { $0.node == voter && $0.position > refused.first?.position ?? 0 }
      guard let first = refused.first, Set(refused.map { $0.term }).count >= 3 + 4 * own, !stall.state(of: voter).isDown else { continue }
      findings.add(.electionTimer, .hint, at: first.position, node: first.node) {
        "\(replay.subject(voter)) refused \(refused.count) candidates because its log is more up to date, but \(own == 0 ? "never" : "rarely") "
          + "started an election itself. It seems to reset its election timer when it refuses a vote or adopts a term."
      }
    }
  }

  private func findUncountedVotes(_ findings: inout Findings) {
    guard replay.reported.contains(.role) else { return }
    let wasted: [Campaign] = (stall.hasFailed ? stall.campaigns : lost).filter { $0.winner == nil && $0.hasMajority(replay) }
    let isOld: Bool = wasted.first.map { stall.milliseconds(since: $0.position) ?? .max > 500 } ?? false
    if let first = wasted.first,
      wasted.count >= 3 || (stall.hasFailed && isOld && (wasted.count == 2 || lost.contains { $0.term == first.term }))
    {
      findings.add(.countVotes, .hint, at: first.position, node: first.node) {
        "\(replay.subject(first.node)) received the votes of a majority in term \(first.term), but did not become leader\(Self.times(wasted.count)). "
          + "It may count them wrongly, or wait for the other replies."
      }
    }
    let partial: [Campaign] = lost.dropLast().filter {
      $0.answers.contains(.askedLate) || $0.answers.contains(.notAsked) && !$0.answers.contains(.laterTerm)
    }
    guard stall.hasFailed, let first = partial.first, partial.count >= max(2, lost.count / 2),
      let voter = first.answers.firstIndex(where: { $0 == .notAsked || $0 == .askedLate })
    else {
      return
    }
    findings.add(.countVotes, .hint, at: first.position, node: first.node) {
      "\(replay.subject(first.node)) did not ask \(replay.name(Node(voter))) for its vote during term \(first.term)\(Self.times(partial.count)). "
        + "It may wait for one reply before it sends the next request."
    }
  }

  /// Finds candidates that would have won, had they waited for the replies.
  private func findImpatientCandidates(_ findings: inout Findings) {
    let lost: [Campaign] = Array(lost.suffix(200))
    let hasty: [Campaign] = lost.filter { (campaign: Campaign) -> Bool in
      !campaign.hasMajority(replay) && campaign.hasMajority(counting: [.granted, .grantLate], replay)
        && lost.contains { $0.node == campaign.node && $0.term == campaign.term + 1 }
    }
    guard let first = hasty.first, hasty.count >= max(3, lost.count / 3) else { return }
    findings.add(.electionTimer, .hint, at: first.position, node: first.node) {
      "\(replay.subject(first.node)) gave up in term \(first.term) before the votes of a majority arrived\(Self.times(hasty.count)). The "
        + "election timeout may be too short for this network."
    }
  }

  private static func times(_ count: Int) -> String { count > 1 ? "; that happened in \(count) elections" : "" }

  /// Finds elections that began although a leader was running and no message was lost, or just after the candidate had given its vote away.
  private func findUnseatedLeaders(_ findings: inout Findings) {
    var found: [TraceRule: [(campaign: Campaign, text: String)]] = [:]
    let campaigns: [Campaign] = Array(stall.recentCampaigns.suffix(200))
    for campaign in campaigns {
      if let (rule, text) = reasonToWait(campaign) { found[rule, default: []].append((campaign, text)) }
    }
    let isTimed: Bool = stall.milliseconds(since: campaigns.last?.position ?? -1) != nil
    let isUnexplained: Bool = stall.needsStableLeader && !findings.hasHint
    for rule in [TraceRule.electionTimer, .heartbeats] {
      guard var cases = found[rule] else { continue }
      let isFrequent: Bool = cases.count >= max(stall.hasFailed ? 2 : isTimed ? 3 : 5, campaigns.count / 5)
      if !isFrequent || stall.campaigns.isEmpty {
        let last: [(campaign: Campaign, text: String)] = cases.filter { stall.milliseconds(since: $0.campaign.position) ?? .max < 10_000 }
        guard isUnexplained, last.contains(where: { stall.milliseconds(since: $0.campaign.position) ?? .max < 3000 }) || last.count > 1
        else {
          continue
        }
        cases = last
      }
      findings.add(rule, .hint, at: cases[0].campaign.position, node: cases[0].campaign.node) {
        "\(replay.subject(cases[0].campaign.node)) started an election in term \(cases[0].campaign.term) \(cases[0].text)"
          + (cases.count > 1 ? " \(cases.count) elections began like this." : "")
      }
    }
  }

  private func reasonToWait(_ campaign: Campaign) -> (rule: TraceRule, text: String)? {
    let (node, term): (Node, Int) = (campaign.node, campaign.term - 1)
    let history: NodeHistory = replay[node]
    let line: Int = history.line(at: Int(campaign.position))
    let recent: [TraceMessage] = (max(line - 100, 0)..<line).compactMap { replay.message(node, at: $0) }
    if recent.contains(where: { $0.kind == .timeoutNow || $0.kind == nil }) { return nil }
    let heard: [Int32] = recent.filter { $0.to == node && $0.isFromLeader && $0.details.term == term }.compactMap { $0.receivedAt }
    if heard.isEmpty, let grant = recent.last(where: { $0.from == node && $0.kind == .voteResponse && $0.details.granted == true }),
      let gap = replay.milliseconds(from: grant.position, to: campaign.position), (1..<50).contains(gap),
      history[line - 1].term == term, history[line - 1].vote == .node(grant.to)
    {
      return (
        .electionTimer, "only \(gap) ms after it had voted for \(replay.name(grant.to)). It seems not to reset its timer when it votes."
      )
    }
    guard let election = stall.elections[term], election.node != node, election.position < campaign.position,
      replay.reported.contains([.send, .receive])
    else { return nil }
    let state: NodeState = replay.state(of: election.node, before: campaign.position)
    guard !state.isDown, state.term ?? term == term, state.role ?? .leader == .leader else { return nil }
    // The paper's shortest timeout is 150 ms.
    let gaps: [Int] = zip(heard, heard.dropFirst() + [campaign.position]).compactMap { replay.milliseconds(from: $0, to: $1) }
    if gaps.count > 2, let longest = gaps.max(), longest < 150, gaps.reduce(0, +) > 150 {
      let text: String = "although the leader's appends had reached it at least every \(longest) ms."
      return (.electionTimer, text + " They seem not to reset its timer, or its timeout is too short.")
    }
    let (leader, last): (NodeHistory, Int) = (replay[election.node], replay[election.node].line(at: Int(campaign.position)))
    var appends: [TraceMessage] = []
    for line in (election.line...max(last, election.line)).suffix(2000).reversed()
    where appends.count < 2 && leader.lines[line].kind == .send {
      if let message = replay.message(election.node, at: line), message.to == node, message.isFromLeader { appends.append(message) }
    }
    let sent: TraceMessage? = appends.first
    let silence: Int? = replay.milliseconds(from: sent?.position ?? election.position, to: campaign.position)
    let name: String = replay.name(election.node)
    if silence ?? 0 < 400, let sent, sent.receivedAt ?? .max > campaign.position {
      guard stall.hasFailed, let previous = appends.dropFirst().first, previous.receivedAt ?? .max < campaign.position,
        let interval = replay.milliseconds(from: previous.position, to: sent.position), interval > 100
      else { return nil }
      return (
        .heartbeats, "after missing a single append. The leader, \(name), sends only every \(interval) ms, too rarely for that timeout."
      )
    }
    guard sent != nil else {
      return silence ?? .max < 20 ? nil : (.heartbeats, "because the leader, \(name), had sent it nothing since it was elected.")
    }
    guard let silence else {
      let text: String = "although it had received all of the leader's appends. Either they don't reset its timer, or they are too rare."
      return (.electionTimer, text)
    }
    let interval: Int? = zip(heard, heard.dropFirst()).compactMap { replay.milliseconds(from: $0, to: $1) }.max()
    // A timer that has already run out cannot be reset.
    if silence < 50 && (heard.count < 2 || gaps.dropLast().last ?? 0 > 200) { return nil }
    if silence <= min(interval ?? 50, 150) {
      return (.electionTimer, "only \(silence) ms after the leader, \(name), had sent it an append. Appends seem not to reset its timer.")
    }
    return (.heartbeats, "because the leader, \(name), had sent it nothing for \(silence) ms.")
  }

  private func findSilentLeader(_ findings: inout Findings) {
    for node in replay.allNodes where replay[node].reported.contains(.send) {
      let state: NodeState = stall.state(of: node)
      guard state.role == .leader, !state.isDown, let election = stall.elections[state.term], election.node == node else { continue }
      let last: NodeLine? = replay[node].lines[...stall.lastLine(of: node)].last { $0.kind == .send && !$0.isReply }
      let position: Int32 = max(last?.position ?? 0, election.position)
      guard let silence = stall.milliseconds(since: position), silence > 1000 else { continue }
      findings.add(.heartbeats, .hint, at: position, node: node) {
        "\(replay.subject(node)) stayed the leader of term \(election.term), but sent nothing for the last \(silence) ms. It may be waiting "
          + "for a reply that never comes."
      }
    }
  }

  /// Finds a node that has heard from no leader for a long time, and has not started an election.
  private func findIdleNode(_ findings: inout Findings) {
    for node in replay.allNodes where replay[node].reported.contains(.role) {
      let (history, state): (NodeHistory, NodeState) = (replay[node], stall.state(of: node))
      guard !state.isDown, state.role == .follower || state.role == .candidate else { continue }
      let reset: Int =
        (1..<stall.lastLine(of: node) + 1).last { (line: Int) -> Bool in
          if history[line].role != history[line - 1].role || history.lines[line].kind == .log { return true }
          if history[line].role == .candidate && history[line].term != history[line - 1].term { return true }
          guard let message = replay.message(node, at: line) else { return false }
          if message.to == node { return message.isFromLeader && message.details.term ?? .max >= history[line].term ?? 0 }
          return message.kind == .preVote || message.details.granted == true
        } ?? 1
      let position: Int32 = history.lines[reset].position
      // A cluster in which nothing happens prints no later time.
      let isSilent: Bool = stall.leader == nil && lost.allSatisfy { $0.position <= position } && (state.role == .candidate || lost.isEmpty)
      let idle: Int? = stall.milliseconds(since: position)
      let missed: Int = replay.messages.messages.reversed().prefix { $0.position > position }.count { $0.to == node && $0.isFromLeader }
      let isIdle: Bool = (isSilent || replay.reported.contains(.receive)) && (idle.map { $0 > 2500 } ?? (missed > 30))
      guard
        isIdle
          || (isSilent && !stall.hasEndTime && idle ?? 0 < 100 && stall.campaigns.count <= 3
            && stall.failure(mentions: "gotnone", "noleader", "agreement"))
      else { continue }
      findings.add(.electionTimer, .hint, at: position, node: node) {
        let duration: String = idle.flatMap { $0 > 2500 ? " for \($0) ms" : nil } ?? ""
        return "After this, \(replay.name(node)) heard from no leader\(duration), but started no\(state.role == .candidate ? " new" : "") "
          + "election. Its election timer seems to be stopped, or reset by other messages."
      }
    }
  }
}
