import Raft

/// The part of a run from its last commit to the end of its test.
struct Stall {
  /// How many events a hint looks back over, so that a long trace takes no longer than a short one.
  static let recentEventsMax: Int = 20_000
  /// The same limit for campaigns.
  static let recentCampaignsMax: Int = 200
  /// A test usually fails within this time of an election that upsets it.
  private static let reactionMilliseconds: Int = 3000

  let replay: Replay
  let elections: Elections
  let lastCommit: Replay.LastCommit?
  let campaigns: [Campaign]
  /// The latest campaigns. For a failed test they may precede the last commit: a cluster that keeps replacing its leader still commits.
  let recentCampaigns: [Campaign]
  /// The running node that leads the latest term that has a leader.
  let leader: Node?
  /// The position of the event whose time stands for the end of the test.
  private let timedEnd: Int32?

  /// Adds hints for a run that may have stalled, and returns its summary if it has.
  static func explain(_ replay: Replay, _ elections: Elections, _ findings: inout Findings) -> [String] {
    let hasFailed = replay.events.result.failure != nil
    let endsWithoutVerdict = replay.events.result == .unknown && replay.isComplete
    guard hasFailed || endsWithoutVerdict, replay.reported.contains(.term) else { return [] }
    let stall = Stall(replay, elections)
    if hasFailed || !findings.hasViolation { stall.addHints(to: &findings) }
    return hasFailed || findings.hasHint ? stall.summary : []
  }

  private func addHints(to findings: inout Findings) {
    StuckNodeHints(stall: self).run(&findings)
    ReplicationHints(stall: self).run(&findings)
    MessageHints(stall: self).run(&findings)
    CommandHints(stall: self).run(&findings)
    PanicHints(stall: self).run(&findings)
    PauseHint(stall: self).run(&findings)
    // These come last, because they settle for less evidence if nothing else explains the failure.
    ElectionHints(stall: self).run(&findings)
    NeedlessElectionHints(stall: self).run(&findings)
  }

  private init(_ replay: Replay, _ elections: Elections) {
    self.replay = replay
    self.elections = elections
    lastCommit = replay.findLastCommit()
    timedEnd = replay.findTimedEnd()
    leader = Self.findLeader(replay, elections)
    campaigns = CampaignReader.campaigns(from: lastCommit?.position ?? 0, replay, elections)
    var recent = campaigns
    if replay.events.result.failure != nil {
      let start = max(replay.end - Int32(Self.recentEventsMax), 0)
      recent = CampaignReader.campaigns(from: start, replay, elections)
    }
    recentCampaigns = Array(recent.suffix(Self.recentCampaignsMax))
  }

  private static func findLeader(_ replay: Replay, _ elections: Elections) -> Node? {
    guard let latest = elections.latest(before: replay.end) else { return nil }
    let state = replay.state(of: latest.node, before: replay.end)
    return state.mayLead(latest.term) ? latest.node : nil
  }

  var hasFailed: Bool { replay.events.result.failure != nil }

  /// Whether the test failed in a way that one needless election can cause.
  var needsStableLeader: Bool { failure(mentions: "agreement", "decidedforindex", "disagree", "leader", "longerthan", "termchanged") }

  /// Whether the trace shows when the test ended, and not just when a node last did something.
  var hasEndTime: Bool { timedEnd.isAtLeast(replay.end) }

  /// How many round trips must pass without progress. A failed test is evidence by itself, so it needs fewer.
  var idleRoundsMin: Int { hasFailed ? 3 : 7 }

  var runningNodes: [Node] { replay.allNodes.filter { !state(of: $0).isDown } }

  /// The node's state at the end of the test.
  func state(of node: Node) -> NodeState { replay.state(of: node, before: replay.end) }

  /// The node's last line before the end of the test.
  func lastLine(of node: Node) -> Int { replay[node].line(at: Int(replay.end) - 1) }

  func lastPosition(of node: Node) -> Int32 { replay[node].lines[lastLine(of: node)].position }

  /// The node's lines up to the end of the test.
  func lines(of node: Node) -> ArraySlice<NodeLine> { replay[node].lines[...lastLine(of: node)] }

  /// The position from which a condition has held for a node until the end.
  func position(since node: Node, satisfies condition: (NodeState) -> Bool) -> Int32 {
    let lastUnsatisfied = lines(of: node).lastIndex { !condition($0.state) } ?? 0
    let line = min(lastUnsatisfied + 1, lastLine(of: node))
    return replay[node].lines[line].position
  }

  /// The milliseconds from a position to the end of the test.
  func milliseconds(since position: Int32) -> Int? { timedEnd.flatMap { replay.milliseconds(from: position, to: $0) } }

  func endsSoon(after position: Int32) -> Bool { milliseconds(since: position).isBelow(Self.reactionMilliseconds) }

  /// Whether the line that explains the failure has one of these lowercase words. Spaces don't count.
  func failure(mentions words: String...) -> Bool { replay.events.failure(mentions: words) }
}
