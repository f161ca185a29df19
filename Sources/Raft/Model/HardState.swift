/// The part of a node's state that must be on disk before it is acted upon (Raft thesis, figure 3.1; etcd/raft's `HardState`).
public struct HardState: Hashable, Sendable {
  /// The latest term that the node has seen.
  public var term: Term
  /// Whom the node voted for in that term, as it is on the wire and on disk.
  package var voteOrNoNode: NodeID
  /// The commit index: the classic frontier, on the fast track too.
  public var commit: LogIndex
  /// How many times the node has been started on this storage. Counted on the fast track only, where it is part of each content identifier.
  public var incarnation: UInt64

  /// A new node's is all 0.
  public init(term: Term = 0, vote: NodeID? = nil, commit: LogIndex = 0, incarnation: UInt64 = 0) {
    self.term = term
    voteOrNoNode = vote ?? noNode
    self.commit = commit
    self.incarnation = incarnation
  }

  /// Whom the node voted for in its term. A storage may keep nil as the number 0: that is read as nil again.
  public var vote: NodeID? {
    get { voteOrNoNode.ifAny }
    set { voteOrNoNode = newValue ?? noNode }
  }

  /// Whether nothing was ever stored.
  public var isEmpty: Bool { self == HardState() }
}

extension HardState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    encoder.encode(voteOrNoNode)
    encoder.encode(commit)
    encoder.encode(incarnation: incarnation)
  }
}

extension HardState: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&term)
    archive.pass(&voteOrNoNode)
    archive.pass(counter: &commit)
    archive.pass(counter: &incarnation)
  }
}
