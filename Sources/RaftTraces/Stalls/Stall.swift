import Raft

/// The part of a run from its last commit to the end of its test.
struct Stall {
  private static let campaignsShown: Int = 24

  let replay: Replay
  let elections: Elections
  /// The last rise of the highest commit index in the cluster.
  let lastCommit: (index: Int, node: Node, position: Int32)?
  let campaigns: [Campaign]
  /// For a failed test, also the campaigns shortly before the last commit. A cluster that keeps replacing its leader commits now and then.
  let recentCampaigns: [Campaign]
  /// The running node that leads the latest term that has a leader.
  let leader: Node?
  /// The last position that has a time. The first crash of the shutdown counts, because a stalled cluster may print nothing before it.
  private let lastTimed: Int32?

  /// Adds hints for a run that may have stalled, and returns its summary if it has.
  static func explain(_ replay: Replay, _ elections: Elections, _ findings: inout Findings) -> [String] {
    let hasFailed: Bool = replay.events.result.failure != nil
    guard hasFailed || (replay.events.result == .unknown && replay.isComplete), replay.reported.contains(.term) else { return [] }
    let stall: Stall = Stall(replay, elections)
    if hasFailed || !findings.hasViolation {
      ReplicationHints(stall).run(&findings)
      MessageHints(stall).run(&findings)
      CommandHints(stall).run(&findings)
      PanicHints(stall).run(&findings)
      PauseHint(stall).run(&findings)
      // These come last, because they settle for less evidence if nothing else explains the failure.
      ElectionHints(stall).run(&findings)
    }
    return hasFailed || findings.hasHint ? stall.summary : []
  }

  private init(_ replay: Replay, _ elections: Elections) {
    (self.replay, self.elections) = (replay, elections)
    var last: (index: Int, node: Node, position: Int32)?
    replay.forEachLine { node, line in
      let line: NodeLine = replay.nodes[Int(node)].lines[line]
      let index: Int = (replay.reported.contains(.commit) ? line.state.commit : line.state.applied) ?? 0
      if line.position < replay.end && index > last?.index ?? 0 { last = (index, node, line.position) }
    }
    lastCommit = last
    let near: Range<Int32> = max(replay.end - 200, 0)..<Int32(min(Int(replay.end) + 20, replay.events.count))
    let timed: [Int32] = near.filter { replay.events[Int($0)].time != nil }
    lastTimed = timed.first { $0 >= replay.end } ?? timed.last
    campaigns = Campaign.all(in: (last?.position ?? 0)..<replay.end, replay, elections)
    recentCampaigns =
      replay.events.result.failure == nil ? campaigns : Campaign.all(in: max(replay.end - 20_000, 0)..<replay.end, replay, elections)
    let latest: Elections.Election? = elections.all.filter { $0.position < replay.end }.max { $0.term < $1.term }
    leader = latest.flatMap { (election: Elections.Election) -> Node? in
      let state: NodeState = replay.state(of: election.node, before: replay.end)
      return !state.isDown && state.role ?? .leader == .leader && state.term ?? election.term == election.term ? election.node : nil
    }
  }

  var hasFailed: Bool { replay.events.result.failure != nil }

  /// Whether the test failed in a way that one needless election can cause.
  var needsStableLeader: Bool { failure(mentions: "agreement", "disagree", "leader", "longerthan", "termchanged") }

  /// Whether the trace shows when the test ended, and not just when a node last did something.
  var hasEndTime: Bool { lastTimed ?? -1 >= replay.end }

  func state(of node: Node) -> NodeState { replay.state(of: node, before: replay.end) }

  /// The node's last line before the end of the test.
  func lastLine(of node: Node) -> Int { replay[node].line(at: Int(replay.end) - 1) }

  /// The milliseconds from a position to the end of the test.
  func milliseconds(since position: Int32) -> Int? { lastTimed.flatMap { replay.milliseconds(from: position, to: $0) } }

  /// Whether the line that explains the failure has one of these lowercase words. Spaces don't count.
  func failure(mentions words: String...) -> Bool {
    guard let index = replay.events.result.failure else { return false }
    let source: ParsedTrace = replay.events.source
    return words.contains(where: Array(source.text(of: source.events[Int(index)].line)).letters.includes)
  }

  /// The last commit, each election since, and each node's last answer to the leader.
  var summary: [String] {
    var lines: [String] = []
    if let (index, node, position) = lastCommit {
      let age: String = milliseconds(since: position).map { ", \($0) ms before the end" } ?? ""
      lines.append("The last commit was index \(index), by \(replay.name(node)) (\(replay.place(position)))\(age).")
    } else if replay.reported.contains(.commit) {
      lines.append("Nothing was committed.")
    }
    let half: Int = Self.campaignsShown / 2
    if campaigns.count > Self.campaignsShown {
      lines += campaigns.prefix(half).map { $0.summary(replay) } + ["\(campaigns.count - 2 * half) more elections follow, and then:"]
      lines += campaigns.suffix(half).map { $0.summary(replay) }
    } else {
      lines += campaigns.map { $0.summary(replay) }
    }
    if campaigns.isEmpty && replay.reported.contains(.role) {
      lines.append("No node started an election\(lastCommit == nil ? "" : " after that").")
    }
    guard let leader else { return lines + ["At the end there is no leader."] + replay.allNodes.map { describe($0) + "." } }
    return lines + [describe(leader) + "."]
      + replay.allNodes.filter { $0 != leader }.map { describe($0) + ". " + lastAnswer(of: $0, to: leader) }
  }

  private func describe(_ node: Node) -> String {
    let state: NodeState = state(of: node)
    if state.isDown { return "\(replay.subject(node)) is down" }
    let role: String = state.role.map { "\($0 == .leader ? "the" : "a") \($0.name)" } ?? "running"
    let facts: [String?] = [
      replay.end(of: state.log).map { "its log \($0.text)" }, state.commit.map { "commit \($0)" }, state.applied.map { "applied \($0)" },
    ]
    let known: String = facts.compactMap { $0 }.joined(separator: ", ")
    return "\(replay.subject(node)) is \(role)" + (state.term.map { " in term \($0)" } ?? "") + (known.isEmpty ? "" : " (\(known))")
  }

  private func lastAnswer(of node: Node, to leader: Node) -> String {
    guard replay.reported.contains(.send) else { return "The trace has no messages." }
    var (unreceived, answer): (Int, TraceMessage?) = (0, nil)
    let start: Int32 = elections[state(of: leader).term]?.position ?? 0
    for message in replay.messages.messages.reversed() where message.position < replay.end {
      if message.position < start { break }
      if message.from == leader && message.to == node && message.isFromLeader && message.receivedAt == nil { unreceived += 1 }
      guard message.from == node, message.to == leader, message.kind == .appendResponse || message.kind == .heartbeatResponse else {
        continue
      }
      answer = message
      break
    }
    let lost: String =
      unreceived > 1 && replay.reported.contains(.receive) ? " It did not receive the leader's last \(unreceived) messages." : ""
    guard let answer else { return "It has not answered this leader." + lost }
    let request: TraceMessage? = replay.messages.request(of: answer)
    let verb: String = answer.details.success.map { $0 ? "accepted" : "rejected" } ?? "acknowledged"
    let what: String =
      request?.kind == .snapshot ? "a snapshot" : "an append" + (request?.details.prevIndex.map { " after index \($0)" } ?? "")
    return "Its last answer \(verb) \(what) (\(replay.place(answer.position))).\(lost)"
  }
}
