import ClusterViewBuilder
import Raft
import Runs
import Simulation

@testable import Explanations

/// Verifies a "why not" answer by following its advice and checking the resulting state, independently of the search that produced it.
struct AnswerWitness {
  /// The number of answers checked, by what they advise: commands, waiting, or nothing.
  private(set) var counts: [String: Int] = [:]

  /// Describes an error in an answer, or returns nil if there is none.
  mutating func objection(to answer: WhyNot, in run: Run) -> String? {
    if let claim = answer.claims.first(where: { !$0.holds(in: run.cluster) }) {
      return "this is false: \(Wording(explainer: Explainer(run.cluster), messageNames: .etcd).clause(claim))"
    }
    counts["claims", default: 0] += answer.claims.count
    if let problem = Self.typing(answer, in: run) { return problem }
    guard !answer.hasHappened else { return Self.hasHappened(answer.subject, in: run.cluster) ? nil : "it has not happened" }
    let meant = Self.meant(by: answer.subject, in: run.cluster) ?? answer.expected
    if let advice = answer.advice {
      counts["advice", default: 0] += 1
      let after = run.cluster.applying(advice.inputs)
      if let other = Self.replacement(of: meant, answer.subject, in: after), !advice.outcome.contains("instead of") {
        return "the advice commits \(other) instead, and does not say so"
      }
      let isBrief = advice.outcome.contains(", ending with ")
      if let lost = Self.loss(by: answer.subject, run.cluster, after), !advice.outcome.contains(lost), !isBrief {
        return "the advice loses \(lost), and does not say so"
      }
    } else if !answer.isImpossible {
      counts["none", default: 0] += 1
      if let way = Self.election(of: answer.subject, run) { return way }
    }
    var after = run
    Self.deliverAll(&after)
    func isReached() -> Bool {
      Self.hasHappened(answer.subject, in: after.cluster) && Self.replacement(of: meant, answer.subject, in: after.cluster) == nil
    }
    if isReached() && answer.advice == nil { return "all that is on its way does it, and nothing is advised" }
    guard answer.outlook == "Waiting is enough." else { return nil }
    counts["waits", default: 0] += 1
    for _ in 0..<(answer.ticks ?? 0) {
      after.apply(.tick(nil))
      Self.deliverAll(&after)
    }
    return isReached() ? nil : "waiting is not enough"
  }

  /// Types the commands in the printed advice, and checks that they reach the goal.
  static func typing(_ answer: WhyNot, in start: Run) -> String? {
    guard let line = answer.lines.first(where: { $0.hasPrefix("Run `") }) else {
      let isPending = !answer.hasHappened && !answer.isImpossible
      return isPending && answer.ticks != nil ? "a way exists, but no commands" : nil
    }
    var run = start
    for (position, command) in line.split(separator: "`").enumerated() where position % 2 == 1 {
      do { try run.perform(line: String(command)) } catch { return "\(command) fails: \(error)" }
    }
    return hasHappened(answer.subject, in: run.cluster) ? nil : "\(line) is not enough"
  }

  /// Checks the claim that a node cannot be elected, by trying a leadership transfer and several campaigns.
  private static func election(of subject: GoalSubject, _ run: Run) -> String? {
    guard case .elect(let node) = subject else { return nil }
    // Over a link that loses some messages, an attempt can succeed by luck.
    if run.cluster.faults.contains(where: { if case .lossy(_, 1..<100) = $0 { true } else { false } }) { return nil }
    let attempts: [(String, [Input])] = [
      ("a transfer", [.transfer(to: node)]), ("two campaigns", [.campaign(node), .campaign(node)]),
      ("a wait and a campaign", Array(repeating: .tick(nil), count: run.settings.electionTicks) + [.campaign(node)]),
    ]
    for (name, inputs) in attempts {
      var after = run
      for input in inputs { after.apply(input) }
      deliverAll(&after)
      if hasHappened(subject, in: after.cluster) { return "\(name) does it, and nothing is named" }
    }
    return nil
  }

  /// Describes a value that the new leader replaced, and that was uncommitted in some node's log before the election. Returns nil if there
  /// is no such value.
  private static func loss(by subject: GoalSubject, _ before: Cluster, _ after: Cluster) -> String? {
    guard case .elect(let id) = subject, let log = after.node(id)?.raft?.replica.log else { return nil }
    let leading = leader(of: before)?.raft?.replica.log
    for own in before.nodes.compactMap({ $0.raft?.replica.log }) where own.lastIndex > own.committed {
      for index in own.committed + 1...own.lastIndex {
        // Stop at the first conflict with the old leader's log. The entries from here on would be overwritten even without the election.
        if !before.settings.fastPath, let theirs = leading?.entry(at: index), theirs.term != own.termOrZero(at: index) { break }
        guard let entry = own.entry(at: index), !entry.data.isEmpty, let rival = log.entry(at: index), rival.data != entry.data else {
          continue
        }
        // Ignore an entry that already conflicted with the old leader's log or with a committed entry.
        let current = [leading?.entry(at: index), before.commits[index]?.entry].compactMap { $0 }
        if current.allSatisfy({ $0.data == entry.data }) { return EntryValue(entry).phrase }
      }
    }
    return nil
  }

  /// Returns the entry that a "why is this index not committed" question refers to. This is the leader's entry at that index. If there is
  /// no leader, it is the entry that the nodes store at that index, provided that they all store the same value.
  private static func meant(by subject: GoalSubject, in cluster: Cluster) -> Entry? {
    guard case .commit(let index, nil) = subject else { return nil }
    if let leader = cluster.leader.flatMap(cluster.node) { return leader.raft?.replica.log.entry(at: index) }
    let held = cluster.nodes.flatMap(entries).filter { $0.index == index && !$0.data.isEmpty }
    return held.allSatisfy { $0.data == held[0].data } ? held.first : nil
  }

  private static func entries(of node: SimulatedNode) -> [Entry] {
    if let replica = node.raft?.replica { return replica.log.allEntries + replica.slots.entries }
    let log = try? node.disk.entries(from: node.disk.firstIndex(), to: node.disk.lastIndex() + 1, sizeInBytesMax: .max)
    return (log ?? []) + node.disk.slots
  }

  /// The value that was committed instead of the expected one, if any.
  private static func replacement(of meant: Entry?, _ subject: GoalSubject, in cluster: Cluster) -> String? {
    guard case .commit(let index, _) = subject, let meant, let record = cluster.commits[index] else { return nil }
    return record.entry.data == meant.data ? nil : record.tag
  }

  static func deliverAll(_ run: inout Run) {
    for _ in 0..<2000 {
      let next = run.nextStepInput()
      if next == .tick(nil) { return }
      run.apply(next)
    }
  }

  /// The current leader, or nil if a majority of its voters have moved to a higher term.
  private static func leader(of cluster: Cluster) -> SimulatedNode? {
    guard let leader = cluster.leader.flatMap(cluster.node), let status = leader.raft?.basicStatus else { return nil }
    let config = leader.raft?.replica.tracker.config.voters
    let halves = [config?.incoming.voters.ids ?? [], config?.outgoing.voters.ids ?? []]
    let isFollowed = halves.allSatisfy { half in
      let loyal = half.filter { id in
        guard let node = cluster.node(id) else { return true }
        return (node.raft?.basicStatus.hardState ?? node.disk.hardState).term <= status.hardState.term
      }
      return half.isEmpty || loyal.count * 2 > half.count
    }
    return isFollowed ? leader : nil
  }

  static func hasHappened(_ subject: GoalSubject, in cluster: Cluster) -> Bool {
    let leader = leader(of: cluster)
    switch subject {
    case .commit(let index, let content): return cluster.commits[index].map { content == nil || $0.entry.content == content } ?? false
    case .elect(let node): return cluster.node(node)?.raft?.basicStatus.softState.role == .leader
    case .fastTrack: return leader?.raft.map { $0.fastStatus.closedReason == nil } ?? false
    case .read(let number): return cluster.readAnswers.contains { $0.request.number == number }
    case .lag(let node):
      guard let leader, let follower = cluster.node(node) else { return false }
      if node == leader.id { return true }
      let known = leader.raft?.replica.tracker.progress[node]?.match ?? 0
      return min(follower.disk.lastIndex(), known) >= leader.lastLogIndex
        && follower.isAlive && follower.application.appliedIndex >= leader.raft?.knownCommit ?? 0
    }
  }
}
