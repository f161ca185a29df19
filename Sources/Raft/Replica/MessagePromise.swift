/// The guarantee that a message gives its recipient, which determines the writes that must be durable before it is sent.
///
/// With asynchronous storage writes, the node enforces this order by attaching dependent messages to the message for the append thread
/// (``Message/responses``). Otherwise the application must send all messages after the write. To overlap disk and network I/O, it may send
/// the ``Order/atOnce`` messages first.
public struct MessagePromise: Hashable, Sendable {
  /// When a message may be sent.
  public enum Order: Hashable, Sendable {
    /// Immediately, because it doesn't depend on any pending write.
    case atOnce
    /// After all the writes that the node requested before it have completed, in order.
    case afterWrites
    /// Once the node's incarnation, which is part of the message's content IDs, is durable.
    case afterIncarnation
  }

  /// When the message may be sent.
  public let order: Order
  /// What the message guarantees, and why this ordering is sufficient.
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
        "Claims a term, the sender's own vote in it, and a log up to an index. A candidate that crashed before it had written them could campaign "
          + "in the same term again with a shorter log, and win by the grant that its first request got.")
    case .voteResponse:
      MessagePromise(
        .afterWrites, "Raft thesis, section 3.8; R9, R11",
        "Promises to vote for nobody else in the term, and that the reported entries are held.")
    case .preVote:
      MessagePromise(.atOnce, "Raft thesis, section 9.6", "Asks only; neither the term nor the vote of the sender changes.")
    case .preVoteResponse:
      MessagePromise(.afterWrites, "etcd/raft", "Promises nothing; it waits as every answer to a candidate does in etcd/raft.")
    case .appendResponse:
      MessagePromise(
        .afterWrites, "Raft thesis, section 3.8", "Acknowledges entries; the leader commits what a quorum has acknowledged.")
    case .append:
      MessagePromise(
        .atOnce, "Raft thesis, section 10.2.1",
        "Claims to lead the term. The vote of the leader was durable before anybody was asked for another (R18). The entries need not be durable at "
          + "the leader: it counts itself only afterwards.")
    case .snapshot:
      MessagePromise(.atOnce, "Raft thesis, chapter 5", "Carries a snapshot that the sender's storage holds.")
    case .heartbeat:
      MessagePromise(.atOnce, "Raft thesis, section 6.4", "Claims to lead the term, as an append does.")
    case .heartbeatResponse:
      MessagePromise(
        .atOnce, "Raft thesis, section 6.4",
        "Says that the sender knew of no higher term. A quorum had this term on disk before its leader was elected: none below can be won later."
      )
    case .readIndexResponse:
      MessagePromise(.atOnce, "Raft thesis, section 6.4", "Names an index that is committed; a quorum holds it durably.")
    case .fastProposal:
      MessagePromise(
        .afterIncarnation, "R11, content ids",
        "Gives an entry a name. A sender that crashed before its count of starts was durable could give the same name to another payload.")
    case .fastVote:
      MessagePromise(.afterWrites, "R11", "Promises that the entry is held, and will be reported to every later candidate.")
    case .propose, .readIndex, .transferLeader:
      MessagePromise(.atOnce, "Raft thesis, section 8.1", "Asks the leader for something; nobody relies on the sender.")
    case .timeoutNow:
      MessagePromise(
        .atOnce, "Raft thesis, section 3.10", "Asks a follower to campaign. What the follower then claims waits for its own disk.")
    case .hup, .beat, .unreachable, .snapshotStatus, .checkQuorum, .forgetLeader:
      MessagePromise(.atOnce, "etcd/raft", "Stays inside the node.")
    case .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse:
      MessagePromise(.atOnce, "etcd/raft", "Travels between the node and its own storage threads.")
    }
  }
}
