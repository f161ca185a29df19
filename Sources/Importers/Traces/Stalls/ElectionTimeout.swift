import Raft

/// Examines what a node had heard when its election timer ran out, to tell whether the timer or the leader was at fault.
struct ElectionTimeout {
  struct Cause {
    let rule: TraceRule
    /// Continues the sentence "Node 1 started an election in term 2".
    let text: String
  }

  /// The shortest election timeout in the Raft paper.
  static let shortestMilliseconds: Int = 150
  /// No timer that has just been reset runs out this soon.
  private static let momentMilliseconds: Int = 50
  /// After this long without a message, a timer may have run out already.
  private static let expiredMilliseconds: Int = 200
  /// A leader that sends nothing for this long is at fault, even if its last message was lost.
  private static let longSilenceMilliseconds: Int = 400
  private static let usualHeartbeatMilliseconds: Int = 100
  /// The time that a new leader may take to send its first heartbeats.
  private static let firstHeartbeatMilliseconds: Int = 20
  /// How far to look back in the histories of the candidate and the leader.
  private static let candidateLinesMax: Int = 100
  private static let leaderLinesMax: Int = 2000

  private let stall: Stall
  private var replay: Replay { stall.replay }
  private let campaign: Campaign
  /// The term that the campaign ends.
  private let oldTerm: Int
  /// What the candidate sent and received shortly before the campaign.
  private let recentMessages: [TraceMessage]
  /// The positions at which it received those that came from the old term's leader.
  private let arrivals: [Int32]

  init(before campaign: Campaign, _ stall: Stall) {
    self.stall = stall
    self.campaign = campaign
    oldTerm = campaign.term - 1
    let line = stall.replay[campaign.node].line(at: Int(campaign.position))
    recentMessages = (0..<line).suffix(Self.candidateLinesMax).compactMap { stall.replay.message(campaign.node, at: $0) }
    let fromLeader = recentMessages.filter { $0.to == campaign.node && $0.isFromLeader && $0.details.term == campaign.term - 1 }
    arrivals = fromLeader.compactMap { $0.receivedAt }
  }

  /// Nil if a correct node may have started this election.
  var cause: Cause? {
    let mayBeTransfer = recentMessages.contains { $0.kind == .timeoutNow || $0.kind == nil }
    if mayBeTransfer { return nil }
    if let cause = timedOutJustAfterVoting() { return cause }
    guard replay.reported.contains([.send, .receive]), let leader = runningLeader else { return nil }
    if let cause = timedOutDespiteSteadyAppends() { return cause }
    let requests = lastTwoRequests(from: leader)
    guard let last = requests.first else { return leaderSentNothing(leader) }
    let silence = replay.milliseconds(from: last.position, to: campaign.position)
    let isMissed = last.receivedAt.mayBeAbove(campaign.position)
    if isMissed && silence.mayBeBelow(Self.longSilenceMilliseconds) {
      return timedOutAfterOneLoss(of: last, previous: requests.dropFirst().first)
    }
    guard let silence else { return timedOutWithoutLoss }
    if arrivedTooLateToReset(silence: silence) { return nil }
    return timedOutJustAfter(last, silence: silence) ?? leaderFellSilent(leader.node, silence: silence)
  }

  /// The election of the old term's leader, if that is another node and still leads.
  private var runningLeader: Elections.Election? {
    guard let election = stall.elections[oldTerm], election.node != campaign.node else { return nil }
    let state = replay.state(of: election.node, before: campaign.position)
    return election.position < campaign.position && state.mayLead(oldTerm) ? election : nil
  }

  /// The leader's last two appends or snapshots to the candidate, with the latest first.
  private func lastTwoRequests(from leader: Elections.Election) -> [TraceMessage] {
    let history = replay[leader.node]
    let lastLine = max(history.line(at: Int(campaign.position)), leader.line)
    var requests: [TraceMessage] = []
    for line in history.lines[leader.line...lastLine].suffix(Self.leaderLinesMax).reversed() where line.kind == .send {
      guard let message = replay.messages.message(at: line.position), message.to == campaign.node, message.isFromLeader else { continue }
      requests.append(message)
      if requests.count == 2 { break }
    }
    return requests
  }

  /// The milliseconds between each position and the next.
  private func gaps(between positions: [Int32]) -> [Int] {
    zip(positions, positions.dropFirst()).compactMap { replay.milliseconds(from: $0, to: $1) }
  }

  private func timedOutJustAfterVoting() -> Cause? {
    guard arrivals.isEmpty, let grant = recentMessages.last(where: { $0.from == campaign.node && $0.isGrant }) else { return nil }
    let history = replay[campaign.node]
    let before = history[history.line(at: Int(campaign.position)) - 1]
    guard before.term == oldTerm, before.vote == .node(grant.to) else { return nil }
    guard let gap = replay.milliseconds(from: grant.position, to: campaign.position) else { return nil }
    guard gap > 0, gap < Self.momentMilliseconds else { return nil }
    let text = "only \(gap) ms after it had voted for \(replay.name(grant.to)). It seems not to reset its timer when it votes."
    return Cause(rule: .electionTimer, text: text)
  }

  /// Finds appends that kept arriving for longer than a timeout, with no gap as long as one.
  private func timedOutDespiteSteadyAppends() -> Cause? {
    let appendsMin = 3
    let gaps = gaps(between: arrivals + [campaign.position])
    guard gaps.count >= appendsMin, let longest = gaps.max() else { return nil }
    let total = gaps.reduce(0, +)
    guard longest < Self.shortestMilliseconds, total > Self.shortestMilliseconds else { return nil }
    let areSnapshots = arrivals.suffix(appendsMin).allSatisfy { replay.messages.message(at: $0)?.kind == .snapshot }
    let requests = areSnapshots ? "snapshots" : "appends"
    let text = "although the leader's \(requests) had reached it at least every \(longest) ms."
    return Cause(rule: .electionTimer, text: text + " They seem not to reset its timer, or its timeout is too short.")
  }

  private func leaderSentNothing(_ leader: Elections.Election) -> Cause? {
    let timeInOffice = replay.milliseconds(from: leader.position, to: campaign.position)
    if timeInOffice.isBelow(Self.firstHeartbeatMilliseconds) { return nil }
    return Cause(rule: .heartbeats, text: "because the leader, \(replay.name(leader.node)), had sent it nothing since it was elected.")
  }

  /// Finds heartbeats so rare that the loss of one starts an election.
  private func timedOutAfterOneLoss(of missed: TraceMessage, previous: TraceMessage?) -> Cause? {
    guard stall.hasFailed, let previous, previous.receivedAt.isBelow(campaign.position) else { return nil }
    let interval = replay.milliseconds(from: previous.position, to: missed.position)
    guard let interval, interval > Self.usualHeartbeatMilliseconds else { return nil }
    let leader = replay.name(missed.from)
    let text = "after missing a single append. The leader, \(leader), sends only every \(interval) ms, too rarely for that timeout."
    return Cause(rule: .heartbeats, text: text)
  }

  /// Without timestamps, either side may be at fault.
  private var timedOutWithoutLoss: Cause {
    let text = "although it had received all of the leader's appends. Either they don't reset its timer, or they are too rare."
    return Cause(rule: .electionTimer, text: text)
  }

  /// Whether the last append came at the last moment, after a long wait. A timer that has already run out cannot be reset.
  private func arrivedTooLateToReset(silence: Int) -> Bool {
    guard silence < Self.momentMilliseconds else { return false }
    let isFirstAppend = arrivals.count <= 1
    let waitBeforeIt = gaps(between: arrivals + [campaign.position]).dropLast().last
    return isFirstAppend || waitBeforeIt.isAbove(Self.expiredMilliseconds)
  }

  /// Finds a timer that ran out before the leader's next request was due.
  private func timedOutJustAfter(_ request: TraceMessage, silence: Int) -> Cause? {
    let interval = gaps(between: arrivals).max() ?? Self.momentMilliseconds
    guard silence <= min(interval, Self.shortestMilliseconds) else { return nil }
    let leader = replay.name(request.from)
    let sent = request.kind == .snapshot ? "a snapshot. Snapshots" : "an append. Appends"
    let text = "only \(silence) ms after the leader, \(leader), had sent it \(sent) seem not to reset its timer."
    return Cause(rule: .electionTimer, text: text)
  }

  private func leaderFellSilent(_ leader: Node, silence: Int) -> Cause {
    Cause(rule: .heartbeats, text: "because the leader, \(replay.name(leader)), had sent it nothing for \(silence) ms.")
  }
}
