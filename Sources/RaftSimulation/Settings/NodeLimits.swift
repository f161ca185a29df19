/// The sizes and times that every node of a cluster works with; each is a field of the library's `Config`, and the usual value is the library's.
public struct NodeLimits: Hashable, Sendable {
  /// How far beyond its log a node takes proposals into slots, in entries (`Config.fastWindow`, rule L5).
  public var fastWindow = 256
  /// How many fast proposals without a known outcome a node has at most (`Config.fastProposalsMax`).
  public var fastProposalsMax = 256
  /// Of how many of its lowest slots a vote repeats the votes (`Config.fastVoteRepeatsMax`, rule L4).
  public var fastVoteRepeatsMax = 4
  /// After how many ticks an undecided slot is decided by the leader alone (`Config.fastDecisionTicks`, rule L3).
  public var fastDecisionTicks = 2
  /// After how many ticks a proposal without a known outcome is sent again (`Config.fastRetransmitTicks`, rule L1).
  public var fastRetransmitTicks = 3
  /// The most ticks that a proposal backs off after it has lost its index (`Config.fastBackOffTicksMax`, rule L1).
  public var fastBackOffTicksMax = 16
  /// How many append messages may be in flight to one follower (`Config.inflightMessagesMax`).
  public var inflightMessagesMax = 256
  /// How many bytes of entries may be in flight to one follower, or 0 for any number (`Config.inflightBytesMax`).
  public var inflightBytesMax = 0
  /// How many bytes of payload may be uncommitted before proposals are dropped, or 0 for any number (`Config.uncommittedEntriesSizeMax`).
  public var uncommittedBytesMax = 0

  public init() {}

  /// Whether less may be in flight to a follower than usual.
  var boundsInflight: Bool { inflightMessagesMax < NodeLimits().inflightMessagesMax || inflightBytesMax > 0 }
}
