import Raft
import RaftSimulation

extension WhyNot {
  /// What time alone brings: all clocks tick, and whatever is sent meanwhile arrives.
  public struct Wait: Hashable, Sendable {
    /// After how many ticks.
    public var ticks: Int
    /// What happens then, in words: `S2 is elected`.
    public var outcome: String
    /// Whether that is what was asked for. Otherwise another value takes the place of the one that was meant.
    public var isEnough: Bool
    /// What else has to go on meanwhile, in words.
    public var condition: String
  }

  /// After how many ticks of all clocks it happens by itself, where no set does it; nil where a few election timeouts are not enough, or bring
  /// something else.
  public var ticks: Int? { wait.flatMap { $0.isEnough ? $0.ticks : nil } }

  /// Whether it has happened in a state, with the value that is meant.
  func isReached(in cluster: Cluster) -> Bool { subject.hasHappened(in: cluster) && replacement(in: cluster) == nil }

  /// What is committed in a state in the place of the value that is meant, if anything is.
  func replacement(in cluster: Cluster) -> CommitRecord? {
    guard case .commit(let index, _) = subject, let expected, let record = cluster.commits[index] else { return nil }
    return record.entry.data == expected.data ? nil : record
  }
}

extension WhyNotBuilder {
  /// What time brings from here on, for a question that no message and no write answers.
  func wait(for answer: WhyNot) -> WhyNot.Wait? {
    let search = WhyNotSearch(from: cluster, steps: []) { answer.isReached(in: $0) || answer.replacement(in: $0) != nil }
    guard let (ticks, end) = search.ticksToGoal() else { return nil }
    let condition = cluster.settings.hasSlowDisks ? "all arrives and is written" : "all arrives"
    var wait = WhyNot.Wait(ticks: ticks, outcome: outcome(of: answer.subject, in: end).0, isEnough: true, condition: condition)
    if answer.replacement(in: end) != nil, let expected = answer.expected {
      wait.isEnough = false
      wait.outcome = answer.subject.outcome(in: end) + " in the place of \(EntryValue(expected).quoted)"
    }
    return wait
  }

  /// The value that a question about an index means: what the leader has placed there, or, while nobody leads, the only one that anybody holds there or that
  /// waits for a leader that is gone.
  func expected(at index: LogIndex) -> Entry? {
    if let leader = cluster.leader { return cluster.running(leader)?.replica.log.entry(at: index) }
    let held = cluster.nodes.compactMap { $0.entry(at: index) }.filter { !$0.data.isEmpty }
    if held.isEmpty { return stuckProposal?.message.entries.first }
    return Set(held.map(\.data)).count == 1 ? held.first : nil
  }
}

extension SimulatedNode {
  /// What the node holds at an index, in its log or in a slot; of a node that is down, what its disk does.
  func entry(at index: LogIndex) -> Entry? {
    logEntry(at: index) ?? (raft?.replica.slots.entries ?? disk.slots).first { $0.index == index }
  }
}
