import Raft

/// Suggests why a test is not satisfied with the log or with what is applied, although the cluster may be healthy.
struct CommandHints {
  private let stall: Stall
  private let replay: Replay

  init(_ stall: Stall) { (self.stall, replay) = (stall, stall.replay) }

  func run(_ findings: inout Findings) {
    guard stall.hasFailed, !replay.isFast else { return }
    for node in replay.allNodes { findAppendByFollower(node, &findings) }
    if stall.failure(mentions: "agreement") { findEmptyLog(&findings) }
    if stall.failure(mentions: "agreement", "index", "outoforder") { findShiftedApply(&findings) }
    if stall.failure(mentions: "butexpected", "outoforder") { findNoOp(&findings) }
    if stall.failure(mentions: "logsize", "nottrimmed") { findLongLog(&findings) }
  }

  private func findEmptyLog(_ findings: inout Findings) {
    guard let leader = stall.leader, let election = stall.elections[stall.state(of: leader).term],
      let duration = stall.milliseconds(since: election.position), duration > 1000,
      replay.nodes.allSatisfy({ $0.lines.allSatisfy { replay.logs.lastIndex(of: $0.state.log) ?? 0 == 0 } }),
      replay.reported.contains(.log) || replay.reported.contains(.commit) && stall.lastCommit == nil && sendsNoEntries
    else { return }
    findings.add(.appendCommands, .hint, at: election.position, node: leader) {
      "\(replay.subject(leader)) led from here on, for \(duration) ms, but no entry ever appeared in a log. The test's command seems not to "
        + "be appended."
    }
  }

  /// Finds a node that adds an entry of its current term, although it neither leads that term nor has heard from a leader in it.
  private func findAppendByFollower(_ node: Node, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    guard history.reported.contains([.receive, .role]), !history.reported.contains(.gap), replay.isInOrder else { return }
    var heardTerm: Int = -1
    for line in 1..<stall.lastLine(of: node) + 1 {
      let state: NodeState = history[line]
      if history.lines[line].kind == .receive {
        guard let message = replay.message(node, at: line), message.kind != nil else { return }
        if message.isFromLeader { heardTerm = max(heardTerm, message.details.term ?? .max) }
      }
      guard history.lines[line].changedIndex != nil, let before = replay.logs.lastIndex(of: history[line - 1].log),
        let end = replay.end(of: state.log), end.index > before, end.term == state.term, end.term > heardTerm,
        let role = state.role, role != .leader, stall.elections[end.term]?.node != node
      else { continue }
      return findings.add(.appendCommands, .hint, at: history.lines[line].position, node: node, index: end.index) {
        "\(replay.subject(node)) appended entry \(end.index) as a \(role.name) in term \(end.term), although no leader had sent it. It "
          + "seems to accept commands without being the leader."
      }
    }
  }

  private var sendsNoEntries: Bool {
    replay.messages.kinds.contains(.append) && replay.messages.messages.allSatisfy { $0.details.entryCount ?? 0 == 0 }
  }

  /// Finds a command that is applied under the index of a nearby entry.
  private func findShiftedApply(_ findings: inout Findings) {
    for node in replay.allNodes {
      for line in replay[node].lines where line.kind == .apply && line.position < replay.end {
        guard case .apply(let index, let value?) = replay.events[Int(line.position)].body,
          replay.logs.entry(at: index, in: line.state.log)?.value != value,
          let cell = replay.logs.cells(from: index - 2, to: index + 2, in: line.state.log).first(where: {
            replay.logs.entry(of: $0).value == value
          }),
          // A program that leaves its no-ops out of the numbering does this on purpose.
          !replay.logs.cells(from: 1, to: replay.logs.index(of: cell), in: line.state.log).contains(where: isNoOp)
        else { continue }
        findings.add(.applyIndex, .hint, at: line.position, node: node, index: index) {
          "\(replay.subject(node)) applied \(replay.quoted(value)) as entry \(index), but its log has that command at index "
            + "\(replay.logs.index(of: cell))."
        }
        break
      }
    }
  }

  private var appliesFirstCommandAsOne: Bool {
    replay.events.contains { if case .apply(1, _?) = $0.body { true } else { false } }
  }

  private func findLongLog(_ findings: inout Findings) {
    let lengths: [(node: Node, count: Int)] = replay.allNodes.map { (node: Node) -> (node: Node, count: Int) in
      let log: NodeLog = stall.state(of: node).log
      return (node, (replay.logs.lastIndex(of: log) ?? 0) - log.snapshotIndex)
    }
    guard let (node, count) = lengths.max(by: { $0.count < $1.count }), count > 0 else { return }
    let first: Int = stall.state(of: node).log.snapshotIndex
    findings.add(.compactLog, .hint, at: replay[node].lines[stall.lastLine(of: node)].position, node: node) {
      "\(replay.subject(node)) still holds \(Replay.entries(first + 1, first + count))"
        + (first == 0 ? ", and has never compacted its log." : ". If that is few, it may not save its state after it compacts the log.")
    }
  }

  private func isNoOp(_ cell: LogTree.Cell) -> Bool { replay.logs.entry(of: cell).value == nil }

  /// A lab's tester expects its commands at consecutive indexes, which a leader's no-op upsets.
  private func findNoOp(_ findings: inout Findings) {
    guard let election = stall.elections.all.first, !appliesFirstCommandAsOne else { return }
    let history: NodeHistory = replay[election.node]
    let cells: [LogTree.Cell] = replay.logs.cells(from: 1, to: 64, in: stall.state(of: election.node).log)
    guard let first = cells.first, replay.logs.index(of: first) == 1, isNoOp(first), !cells.allSatisfy(isNoOp),
      let line = history.lines.first(where: { $0.changedIndex == 1 && !replay.logs.log($0.state.log, lacks: 1) })
    else { return }
    findings.add(.applyIndex, .hint, at: line.position, node: election.node, index: 1) {
      "\(replay.subject(election.node)) has an entry without a command at index 1. The test may expect its own commands at consecutive "
        + "indexes, from 1 on."
    }
  }
}
