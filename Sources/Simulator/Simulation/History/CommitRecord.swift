import Raft

/// How an index was first committed, as observed by the simulation.
public struct CommitRecord: Hashable, Sendable {
  public var index: LogIndex
  /// The entry, with the term it had on the node that first committed it.
  public var entry: Entry
  public var track: CommitTrack
  public var committedBy: NodeID
  /// Whether ``committedBy`` is a proposer that counted for itself, before the leader knew (rule E6).
  public var isDirect: Bool = false
  /// The number of the event in which the index was first committed.
  public var event: Int
  /// The votes or acknowledgements that ``committedBy`` counted, separately for each half of a joint configuration. Nil if the node
  /// learned of the commit from another node.
  public var count: QuorumCount?
  /// The client request that proposed the value, if any.
  public var request: RequestID?
  /// The position of that request in the history of requests. Nil if the request was committed at an earlier index too.
  package var requestPosition: Int?
  /// The number of message delays from proposal to the leader's commit, as `expect` counts them. The screen reads the request.
  /// Nil if the commit was triggered by a message unrelated to the proposal or, after a direct commit, has not happened yet.
  public var delaysAtLeader: Int?
  /// The number of message delays from the proposal until each node learned of the commit.
  public var delaysAtNodes: [NodeDelay] = []

  /// The proposers that committed the index on their own count, before or after the leader did (rule E6).
  public var directCommits: [DirectCommit] = []

  public struct DirectCommit: Hashable, Sendable {
    public var node: NodeID
    /// Fast if the node counted votes, and classic if it counted acknowledgements.
    public var track: CommitTrack
    public var count: QuorumCount
    public var event: Int
  }

  /// How long a node took to learn of a commit.
  public struct NodeDelay: Hashable, Sendable {
    public var node: NodeID
    /// The number of message delays from the proposal until the node learned of the commit. Nil if the node learned of the commit through a
    /// message unrelated to the proposal.
    public var delays: Int?
  }

  /// The number of message delays from the proposal until the first node knew of the commit.
  public var delaysToCommit: Int? { isDirect ? delays(at: committedBy) : delaysAtLeader }

  public func delays(at node: NodeID) -> Int? { delaysAtNodes.first { $0.node == node }?.delays }

  public var value: EntryValue { EntryValue(entry) }

  /// A short label for the committed value.
  public var tag: String { value.tag }
}
