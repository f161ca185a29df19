import Raft

/// How an index was first committed, as observed by the simulation.
package struct CommitRecord: Hashable, Sendable {
  package var index: LogIndex
  /// The entry, with the term it had on the node that first committed it.
  package var entry: Entry
  package var track: CommitTrack
  package var committedBy: NodeID
  /// Whether ``committedBy`` is a proposer that counted for itself, before the leader knew (rule E6).
  package var isDirect: Bool = false
  /// The number of the event in which the index was first committed.
  package var event: Int
  /// The votes or acknowledgements that ``committedBy`` counted, separately for each half of a joint configuration. Nil if the node
  /// learned of the commit from another node.
  package var count: QuorumCount?
  /// The client request that proposed the value, if any.
  package var request: RequestID?
  /// The position of that request in the history of requests. Nil if the request was committed at an earlier index too.
  package var requestPosition: Int?
  /// The number of message delays from proposal to the leader's commit, as `expect` counts them. The screen reads the request.
  /// Nil if the commit was triggered by a message unrelated to the proposal or, after a direct commit, has not happened yet.
  package var delaysAtLeader: Int?
  /// The number of message delays from the proposal until each node learned of the commit.
  package var delaysAtNodes: [NodeDelay] = []

  /// The proposers that committed the index on their own count, before or after the leader did (rule E6).
  package var directCommits: [DirectCommit] = []

  package struct DirectCommit: Hashable, Sendable {
    package var node: NodeID
    /// Fast if the node counted votes, and classic if it counted acknowledgements.
    package var track: CommitTrack
    package var count: QuorumCount
    package var event: Int
  }

  /// How long a node took to learn of a commit.
  package struct NodeDelay: Hashable, Sendable {
    package var node: NodeID
    /// The number of message delays from the proposal until the node learned of the commit. Nil if the node learned of the commit through a
    /// message unrelated to the proposal.
    package var delays: Int?
  }

  /// The number of message delays from the proposal until the first node knew of the commit.
  package var delaysToCommit: Int? { isDirect ? delays(at: committedBy) : delaysAtLeader }

  package func delays(at node: NodeID) -> Int? { delaysAtNodes.first { $0.node == node }?.delays }

  package var value: EntryValue { EntryValue(entry) }

  /// A short label for the committed value.
  package var tag: String { value.tag }
}
