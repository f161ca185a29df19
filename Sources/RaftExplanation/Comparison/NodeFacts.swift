import Raft
import RaftSimulation

/// The fields by which two states of a node are compared, apart from its log.
struct NodeFacts {
  private let node: SimulatedNode

  init(_ node: SimulatedNode) {
    self.node = node
  }

  struct Field {
    var name: String
    var value: String
    /// Distinguishes values whose text is the same.
    var key: UInt64

    init(_ name: String, _ value: String, key: UInt64 = 0) {
      self.name = name
      self.value = value
      self.key = key
    }
  }

  private var hardState: HardState { node.raft?.basicStatus.hardState ?? node.disk.hardState }

  var diskFields: [Field] {
    let vote = hardState.vote.map(nodeName) ?? "none"
    return [Field("term", "\(hardState.term)"), Field("vote", vote), Field("commit", "\(hardState.commit)")]
  }

  /// The volatile state that the screen shows.
  var memoryFields: [Field] {
    guard let replica = node.raft?.replica else { return [] }
    return [
      Field("role", replica.role.word), Field("leader", replica.leader == noNode ? "unknown" : nodeName(replica.leader)),
      Field("fast frontier", "\(replica.log.fast)"),
    ]
  }

  var applicationFields: [Field] {
    let pairs = node.application.pairs.map { "\($0.key)=\($0.value)" }.joined(separator: " ")
    return [
      Field("applied", "\(node.application.appliedIndex)"), Field("stored values", pairs.isEmpty ? "none" : pairs),
      Field("applied entries", "one sequence of values", key: node.application.history),
      Field("members", Explainer.words(for: node.confState)),
      Field("snapshot", "\(node.disk.snapshot().index)"), Field("incarnation", "\(hardState.incarnation)"),
      Field("starts", "\(node.startCount)"),
    ]
  }

  /// The volatile state that the screen does not show.
  var innerFields: [Field] {
    guard let replica = node.raft?.replica else { return [] }
    return [
      Field("votes counted", tallies(replica)), Field("acknowledged", matches(replica)),
      Field("queued writes", "\(node.waitingWrites.count)"),
      Field("election timer", "\(replica.electionElapsed) of \(replica.randomizedElectionTimeout) ticks"),
    ]
  }

  private func tallies(_ replica: Replica) -> String {
    let words = replica.fastTallies.map { tally in
      let values = tally.candidates.map { "\(EntryValue($0.entry).tag) by \(nodeNames($0.voters))" }
      return "\(tally.index): \(values.joined(separator: ", "))"
    }
    return words.isEmpty ? "none" : words.joined(separator: "; ")
  }

  private func matches(_ replica: Replica) -> String {
    guard replica.role == .leader else { return "none" }
    let voters = replica.tracker.progress.pairs.filter { replica.tracker.voterNodes.contains($0.id) }
    return voters.map { "\(nodeName($0.id)) \($0.progress.match)" }.joined(separator: ", ")
  }
}
