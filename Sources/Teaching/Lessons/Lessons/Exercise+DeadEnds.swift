import Raft
import Runs
import Simulation

// A dead end is reported only if it is certain, so each reason is something that no allowed command can undo.
extension Exercise {
  /// How many events before the cursor ``lastSolvableEvent(in:)`` tries. Each try runs the solution.
  private static let retreatCountMax: Int = 60
  private static let verbsThatNeedMessages: Set<String> = ["deliver", "drop", "duplicate", "hold", "release", "reorder", "delay"]

  /// Why the goals can no longer be reached from the run's cursor, as a sentence. Nil if they may still be.
  package func deadEnd(in run: Run) -> String? {
    guard run.cursor > start else { return nil }
    let missed = task.goals.map { $0.expectation }.filter { !run.holds($0) }
    if missed.isEmpty { return nil }
    for goal in missed {
      if let reason = obstacle(to: goal, in: run) { return reason }
    }
    let needsMessages = !task.allowed.isEmpty && task.allowedEvents.isSubset(of: Self.verbsThatNeedMessages)
    guard needsMessages && run.cluster.network.messages.isEmpty else { return nil }
    return "No message is left in flight, and the task allows nothing that sends one."
  }

  /// The latest event before the cursor from which the author's solution still reaches the goals, or else the start.
  package func lastSolvableEvent(in run: Run) -> Int {
    let earliest = max(start + 1, run.cursor - Self.retreatCountMax)
    return stride(from: run.cursor - 1, through: earliest, by: -1).first { isSolved(bySolutionAfter: $0, in: run) } ?? start
  }

  private func isSolved(bySolutionAfter event: Int, in run: Run) -> Bool {
    var trial = run
    trial.seek(to: event)
    if deadEnd(in: trial) != nil { return false }
    // Stepping would otherwise replay the reader's later events.
    trial.fork()
    // A command fails if the reader has already done the same, which is no reason to stop.
    for step in task.solution { _ = try? trial.perform(step.command) }
    return objection(to: trial) == nil && solvingEvent(in: trial, from: event + 1, through: trial.cursor) != nil
  }

  private func allows(_ verbs: String...) -> Bool { task.allowed.isEmpty || !task.allowedEvents.isDisjoint(with: verbs) }

  /// What keeps a goal that does not hold from ever holding.
  private func obstacle(to goal: Expectation, in run: Run) -> String? {
    switch goal {
    case .committed(let commit): return obstacle(to: commit, in: run)
    case .not(.committed(var commit)):
      commit.isNegated.toggle()
      return obstacle(to: commit, in: run)
    case .alive(.id(let node), let mustRun): return obstacle(toRunning: mustRun, at: node, in: run.cluster)
    case .not(.alive(.id(let node), let mustBeDown)): return obstacle(toRunning: !mustBeDown, at: node, in: run.cluster)
    case .term(.id(let node), let term): return obstacle(toTerm: term, at: node, in: run.cluster)
    case .not(.violation(let name)):
      let broken = run.cluster.violations.first { name == nil || $0.checker == name }
      return broken.map { "The safety property \($0.checker) is already broken." }
    case .not(.happened(let happening)):
      // Another node may yet become the leader.
      let namesRole = happening.node != nil && goal.nodes.isEmpty
      guard !namesRole, case .holds(let seen) = run.check(.happened(happening)) else { return nil }
      return "It is too late: \(seen)."
    case .log(.id(let node), _): return obstacle(toKeepingLogOf: node, asIn: goal, in: run)
    default: return nil
    }
  }

  private func obstacle(to goal: CommitExpectation, in run: Run) -> String? {
    if goal.isNegated {
      // A node can forget a commit, but the cluster cannot.
      return goal.node == nil ? "\(EntryValue.quoted(tag: goal.tag)) is already committed." : nil
    }
    guard let index = goal.index, let record = run.cluster.commits[index] else { return nil }
    let fact = "Index \(index) is already committed, with \(record.value.quoted)"
    guard run.holds(.committed(CommitExpectation(index: index, tag: goal.tag))) else { return fact + "." }
    guard let track = goal.track, track != record.track else { return nil }
    return fact + " on the \(record.track == .fast ? "fast" : "classic") track."
  }

  private func obstacle(toRunning mustRun: Bool, at id: NodeID, in cluster: Cluster) -> String? {
    guard let node = cluster.node(id) else { return nil }
    if mustRun { return allows("restart") ? nil : "\(nodeName(id)) is down, and the task does not allow a restart." }
    let canCrash = allows("crash") || node.crashPoint != nil
    return canCrash ? nil : "\(nodeName(id)) is running, and the task does not allow a crash."
  }

  private func obstacle(toTerm term: Term, at id: NodeID, in cluster: Cluster) -> String? {
    guard let node = cluster.node(id), !node.isDiskLying, !allows("wipe", "rollback", "lie") else { return nil }
    let stored = node.disk.hardState.term
    return stored > term ? "\(nodeName(id)) is in term \(stored), and a term never goes back." : nil
  }

  /// An append always runs to the end of the leader's log, which is that leader's no-op or a later proposal. So once a log that ended with
  /// a value has changed, nothing restores it unless some leader's log can still end with that value.
  private func obstacle(toKeepingLogOf id: NodeID, asIn goal: Expectation, in run: Run) -> String? {
    let sendsWholeLog = !settings.fastPath && settings.messageBytesMax >= ClusterSettings().messageBytesMax
    guard sendsWholeLog, !allows("propose", "put", "rollback", "lie") else { return nil }
    var opening = run
    opening.seek(to: start)
    guard opening.holds(goal), let last = opening.cluster.node(id)?.lastLogEntry, !last.data.isEmpty else { return nil }
    let cluster = run.cluster
    guard let node = cluster.node(id), node.lastLogEntry != last, !node.isDiskLying, node.waitingWrites.isEmpty else { return nil }
    let isAtLeader = cluster.nodes.contains { $0.raft?.role == .leader && $0.lastLogEntry == last }
    let isInFlight = cluster.network.messages.contains { $0.message.to == id && $0.message.entries.last == last }
    return isAtLeader || isInFlight ? nil : "\(nodeName(id))'s log has changed, and no leader can put it back as it was."
  }
}

extension Run {
  fileprivate func holds(_ expectation: Expectation) -> Bool { if case .holds = check(expectation) { true } else { false } }
}

extension SimulatedNode {
  fileprivate var lastLogEntry: Entry? { lastLogIndex < firstLogIndex ? nil : logEntry(at: lastLogIndex) }
}
