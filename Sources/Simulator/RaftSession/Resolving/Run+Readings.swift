import Raft
import RaftSimulation

// The answers that expectations and lessons' queries share. Each of them only compares or prints these values.

extension Run {
  /// Resolves a selector to a node's state, whether the node is up or down.
  package func node(_ selector: NodeSelector) throws(CommandFailure) -> SimulatedNode {
    let id: NodeID = try known(selector)
    guard let node: SimulatedNode = cluster.node(id) else { throw unknownNode(id) }
    return node
  }

  package func lastRead(of key: String, at node: NodeID) -> ReadAnswer? {
    cluster.readAnswers.last { $0.request.node == node && $0.request.key == key }
  }

  /// The commit of the newest proposal, or nil if it has not committed.
  package var newestProposalCommit: CommitRecord? {
    cluster.requests.last.flatMap { request in cluster.commits.records.last { $0.request == request.id } }
  }

  /// The message delays until the leader, or every live node, knew of a commit. Nil if no unbroken chain of messages led there.
  package func delays(of commit: CommitRecord, isEverywhere: Bool) -> Int? {
    isEverywhere ? cluster.commits.delays(of: commit.index, at: cluster.nodes.filter { $0.isAlive }.map { $0.id }) : commit.delaysAtLeader
  }

  /// The state of the fast track at the leader, or nil if there is no leader.
  package var leaderFastStatus: FastStatus? { cluster.leader.flatMap { cluster.running($0)?.fastStatus } }

  package var isFastTrackOpen: Bool { settings.fastPath && leaderFastStatus.map { $0.closedReason == nil } == true }
}

/// A running node answers from memory, and a crashed one from its disk.
extension SimulatedNode {
  package var currentTerm: Term { raft?.replica.term ?? disk.hardState.term }

  package var classicCommit: LogIndex { raft?.replica.log.committed ?? disk.hardState.commit }

  package var knownCommit: LogIndex { raft?.knownCommit ?? disk.hardState.commit }

  /// The value of the self-approved entry at `index`.
  package func slotValue(at index: LogIndex) -> String? {
    (raft?.replica.slots.entries ?? disk.slots).first { $0.index == index }.map { EntryValue($0).tag }
  }
}
