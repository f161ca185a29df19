/// Size limits and timeouts shared by all nodes. Each corresponds to a field of the library's `Config` and has the same default.
public struct NodeLimits: Hashable, Sendable {
  /// How far past the end of its log, in indexes, a node accepts fast proposals (`Config.fastWindow`, rule L5).
  public var fastWindow = 256
  /// The maximum number of unresolved fast proposals per node (`Config.fastProposalsMax`).
  public var fastProposalsMax = 256
  /// The maximum number of earlier votes that are resent with each fast vote message, in case they were lost. Votes for the lowest indexes
  /// are resent first (`Config.fastVoteRepeatsMax`, rule L4).
  public var fastVoteRepeatsMax = 4
  /// The number of ticks after which a leader chooses an index's value without a quorum of votes (`Config.fastDecisionTicks`, rule L3).
  public var fastDecisionTicks = 2
  /// The number of ticks after which a fast proposal with no outcome is retransmitted (`Config.fastRetransmitTicks`, rule L1).
  public var fastRetransmitTicks = 3
  /// The maximum backoff, in ticks, after another value takes a proposal's index (`Config.fastBackOffTicksMax`, rule L1).
  public var fastBackOffTicksMax = 16
  /// The maximum number of in-flight append messages per follower (`Config.inflightMessagesMax`).
  public var inflightMessagesMax = 256
  /// The maximum size of in-flight entries per follower, or 0 for no limit (`Config.inflightBytesMax`).
  public var inflightBytesMax = 0
  /// The uncommitted payload size above which proposals are dropped, or 0 for no limit (`Config.uncommittedEntriesSizeMax`).
  public var uncommittedBytesMax = 0

  public init() {}

  /// Whether the in-flight limits are tighter than the defaults.
  package var boundsInflight: Bool { inflightMessagesMax < NodeLimits().inflightMessagesMax || inflightBytesMax > 0 }
}
