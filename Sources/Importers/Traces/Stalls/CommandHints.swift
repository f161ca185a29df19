import Raft

/// Suggests why a test is not satisfied with the log or with what is applied, although the cluster may be healthy.
struct CommandHints {
  /// A test submits a command well within this time of an election.
  private static let firstCommandMilliseconds: Int = 1000
  /// How far off an index may be and still look like a slip in the numbering.
  private static let shiftMax: Int = 2
  /// How many entries to examine to learn whether the trace prints commands at all.
  private static let sampledEntriesMax: Int = 64

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    guard let complaint = replay.complaint?.kind, !replay.isFast else { return }
    for node in replay.allNodes { findings.add(appendByFollower(node)) }
    if complaint == .noAgreement { findings.add(commandNeverAppended()) }
    if stall.failure(mentions: "agreement", "index", "outoforder") {
      for node in replay.allNodes { findings.add(shiftedApply(by: node)) }
    }
    if complaint == .wrongIndex || complaint == .outOfOrder { findings.add(noOpAtFirstIndex()) }
    if complaint == .largeLog { findings.add(longestUncompactedLog()) }
  }

  private func commandNeverAppended() -> Hint? {
    guard let leader = stall.leader, let election = stall.elections[stall.state(of: leader).term] else { return nil }
    guard let duration = stall.milliseconds(since: election.position), duration > Self.firstCommandMilliseconds else { return nil }
    guard logsStayEmpty else { return nil }
    return Hint(.appendCommands, at: election.position, node: leader) {
      "\(replay.subject(leader)) led from here on, for \(duration) ms, but no entry ever appeared in a log. "
        + "The test's command seems not to be appended."
    }
  }

  /// Whether the trace shows that no log ever had an entry. Without log events, the commit indexes and the appends must show it.
  private var logsStayEmpty: Bool {
    guard replay.highestLastIndex == 0 else { return false }
    if replay.reported.contains(.log) { return true }
    let commitsNothing = replay.reported.contains(.commit) && stall.lastCommit == nil
    let sendsNoEntries = replay.messages.kinds.contains(.append) && !replay.messages.messages.contains { $0.hasEntries }
    return commitsNothing && sendsNoEntries
  }

  /// Finds a node that adds an entry of its current term, although it neither leads that term nor has heard from a leader in it.
  private func appendByFollower(_ node: Node) -> Hint? {
    let history = replay[node]
    guard history.reportsEvery([.receive, .role]), replay.isInOrder else { return nil }
    var lastLeaderTerm = -1
    for line in stall.lines(of: node).indices.dropFirst() {
      if history.lines[line].kind == .receive {
        // An unknown message may have brought any entry.
        guard let message = replay.message(node, at: line), message.kind != nil else { return nil }
        if message.isFromLeader { lastLeaderTerm = max(lastLeaderTerm, message.details.term ?? .max) }
      }
      guard let end = grownLogEnd(of: node, at: line), end.term == history[line].term, end.term > lastLeaderTerm else { continue }
      guard let role = history[line].role, role != .leader, stall.elections[end.term]?.node != node else { continue }
      return Hint(.appendCommands, at: history.lines[line].position, node: node, index: end.index) {
        "\(replay.subject(node)) appended entry \(end.index) as a \(role.name) in term \(end.term), although no leader had sent it. "
          + "It seems to accept commands without being the leader."
      }
    }
    return nil
  }

  /// The new end of the node's log, if this line made the log longer.
  private func grownLogEnd(of node: Node, at line: Int) -> LogEnd? {
    let history = replay[node]
    guard history.lines[line].changedIndex != nil, let end = replay.end(of: history[line].log) else { return nil }
    return replay.logs.log(history[line - 1].log, lacks: end.index) ? end : nil
  }

  /// Finds a command that is applied under the index of a nearby entry.
  private func shiftedApply(by node: Node) -> Hint? {
    let logs = replay.logs
    for line in stall.lines(of: node) where line.kind == .apply {
      let log = line.state.log
      guard case .apply(let index, let value?) = replay.events[Int(line.position)].body else { continue }
      guard logs.entry(at: index, in: log)?.value != value else { continue }
      guard let actual = logs.firstIndex(of: value, from: index - Self.shiftMax, to: index + Self.shiftMax, in: log) else { continue }
      // A program that leaves its no-ops out of the numbering does this on purpose.
      if logs.cells(from: 1, to: actual, in: log).contains(where: isNoOp) { continue }
      return Hint(.applyIndex, at: line.position, node: node, index: index) {
        "\(replay.subject(node)) applied \(replay.quoted(value)) as entry \(index), but its log has that command at index \(actual)."
      }
    }
    return nil
  }

  private func longestUncompactedLog() -> Hint? {
    guard let node = replay.allNodes.max(by: { uncompactedCount(of: $0) < uncompactedCount(of: $1) }) else { return nil }
    let count = uncompactedCount(of: node)
    guard count > 0 else { return nil }
    let snapshotIndex = stall.state(of: node).log.snapshotIndex
    return Hint(.compactLog, at: stall.lastPosition(of: node), node: node) {
      let text = "\(replay.subject(node)) still holds \(Replay.entries(snapshotIndex + 1, snapshotIndex + count))"
      if snapshotIndex == 0 { return text + ", and has never compacted its log." }
      return text + ". If that is few, it may not save its state after it compacts the log."
    }
  }

  private func uncompactedCount(of node: Node) -> Int {
    let log = stall.state(of: node).log
    return (replay.logs.lastIndex(of: log) ?? 0) - log.snapshotIndex
  }

  /// A lab's tester expects its commands at consecutive indexes, which a leader's no-op upsets.
  private func noOpAtFirstIndex() -> Hint? {
    guard let leader = stall.elections.all.first?.node, !appliesCommandAtFirstIndex else { return nil }
    let cells = replay.logs.cells(from: 1, to: Self.sampledEntriesMax, in: stall.state(of: leader).log)
    let printsCommands = !cells.allSatisfy(isNoOp)
    guard printsCommands, let first = cells.first, replay.logs.index(of: first) == 1, isNoOp(first) else { return nil }
    let written = replay[leader].lines.first { $0.changedIndex == 1 && !replay.logs.log($0.state.log, lacks: 1) }
    guard let written else { return nil }
    return Hint(.applyIndex, at: written.position, node: leader, index: 1) {
      "\(replay.subject(leader)) has an entry without a command at index 1. "
        + "The test may expect its own commands at consecutive indexes, from 1 on."
    }
  }

  private var appliesCommandAtFirstIndex: Bool {
    replay.events.contains { event in
      guard case .apply(let index, let value) = event.body else { return false }
      return index == 1 && value != nil
    }
  }

  private func isNoOp(_ cell: LogTree.Cell) -> Bool { replay.logs.entry(of: cell).value == nil }
}
