/// The guarantee that a message gives its recipient. The guarantee determines which writes must be durable before the message is sent.
///
/// With asynchronous storage writes, the node enforces this order: it attaches the messages that depend on a write to the append thread's
/// message (``Message/responses``). With synchronous writes, the application must complete the write before it sends the messages. The
/// exception is ``Order/atOnce`` messages, which it may send first to overlap disk and network I/O.
public struct MessagePromise: Hashable, Sendable {
  /// When a message may be sent.
  public enum Order: Hashable, Sendable {
    /// The message may be sent immediately, because it doesn't depend on any pending write.
    case atOnce
    /// The message may be sent once all the writes that the node requested before it have completed, in order.
    case afterWrites
    /// The message may be sent once the node's incarnation (its start count) is durable. The message's content IDs include the incarnation.
    case afterIncarnation
  }

  /// When the message may be sent.
  public let order: Order
  /// What the message guarantees, and why the ordering given by ``order`` is enough to uphold that guarantee.
  public let reason: String
  /// The rule or Raft thesis section that specifies the ordering.
  public let source: String

  @inline(__always)
  fileprivate init(_ order: Order, _ source: String, _ reason: String) {
    self.order = order
    self.source = source
    self.reason = reason
  }
}

extension MessageKind {
  /// The guarantee that messages of this kind give. This table is the single source of truth for which messages must wait for writes.
  /// Complexity: O(1).
  @inline(__always)
  public var promise: MessagePromise {
    switch self {
    case .vote:
      MessagePromise(
        .afterWrites, "R18",
        """
        Claims a term, the sender's own vote in it, and a log up to an index. A candidate that crashed before it had written them \
        could campaign in the same term again with a shorter log, and win with a vote granted before the crash.
        """)
    case .voteResponse:
      MessagePromise(
        .afterWrites, "Raft thesis, section 3.8; R9, R11",
        "Promises that the sender will vote for no other candidate in the term, and that it holds the reported entries.")
    case .preVote:
      MessagePromise(.atOnce, "Raft thesis, section 9.6", "Only a query: the sender's term and vote do not change.")
    case .preVoteResponse:
      MessagePromise(.afterWrites, "etcd/raft", "Promises nothing, but waits like every response to a candidate in etcd/raft.")
    case .appendResponse:
      MessagePromise(
        .afterWrites, "Raft thesis, section 3.8", "Acknowledges entries; the leader commits what a quorum has acknowledged.")
    case .append:
      MessagePromise(
        .atOnce, "Raft thesis, section 10.2.1",
        """
        Claims to lead the term. The leader's own vote was durable before it requested any other (R18). The entries need not be \
        durable at the leader: it counts itself only afterwards.
        """)
    case .snapshot:
      MessagePromise(.atOnce, "Raft thesis, chapter 5", "Carries a snapshot that the sender's storage holds.")
    case .heartbeat:
      MessagePromise(.atOnce, "Raft thesis, section 6.4", "Claims to lead the term, as an append does.")
    case .heartbeatResponse:
      MessagePromise(
        .atOnce, "Raft thesis, section 6.4",
        "Confirms that the sender knew of no higher term. A quorum stored this term before electing its leader, so no lower term can be won."
      )
    case .readIndexResponse:
      MessagePromise(.atOnce, "Raft thesis, section 6.4", "Names an index that is committed; a quorum holds it durably.")
    case .fastProposal:
      MessagePromise(
        .afterIncarnation, "R11, content ids",
        "Assigns a content ID. A sender that crashed before its incarnation was durable could reuse that ID for another payload.")
    case .fastVote:
      MessagePromise(.afterWrites, "R11", "Promises that the entry is held, and will be reported to every later candidate.")
    case .propose, .readIndex, .transferLeader:
      MessagePromise(.atOnce, "Raft thesis, section 8.1", "A request to the leader. No node relies on the sender's state.")
    case .timeoutNow:
      MessagePromise(
        .atOnce, "Raft thesis, section 3.10", "Asks a follower to campaign. The follower's vote requests then wait for its own disk.")
    case .hup, .beat, .unreachable, .snapshotStatus, .checkQuorum, .forgetLeader:
      MessagePromise(.atOnce, "etcd/raft", "Stays inside the node.")
    case .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse:
      MessagePromise(.atOnce, "etcd/raft", "Travels between the node and its own storage threads.")
    }
  }
}
