/// What a message makes others rely on, and so which writes must be durable before it leaves.
///
/// With asynchronous storage writes the node keeps this order itself: whatever waits for writes travels among the responses of the message to
/// the append thread (``Message/responses``). An application that writes and sends by itself sends everything after the write, or, to let disk
/// and network overlap, sends only what is ``Order/atOnce`` before it.
public struct MessagePromise: Hashable, Sendable {
  /// When a message may leave.
  public enum Order: Hashable, Sendable {
    /// Before the writes that are under way: nothing in it rests on them.
    case atOnce
    /// After every write that the node asked for before the message, in their order.
    case afterWrites
    /// After the write of the count of starts that is part of the names in it; at once when that is durable.
    case afterIncarnation
  }

  /// When it may leave.
  public let order: Order
  /// What it promises, and why that order is enough.
  public let reason: String
  /// The rule, or the section of the Raft thesis, that says so.
  public let source: String

  @inline(__always)
  fileprivate init(_ order: Order, _ source: String, _ reason: String) {
    self.order = order
    self.source = source
    self.reason = reason
  }
}

extension MessageKind {
  /// What messages of this kind promise. This is the one table of what may overtake which writes; the queue behind the writes is made from
  /// it. Complexity: O(1).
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
