/// Size limits and timeouts shared by all nodes. Each corresponds to a field of the library's `Config` and has the same default.
package struct NodeLimits: Hashable, Sendable {
  /// How far past the end of its log, in indexes, a node accepts fast proposals (`Config.fastWindow`, rule L5).
  package var fastWindow = 256
  /// The maximum number of unresolved fast proposals per node (`Config.fastProposalsMax`).
  package var fastProposalsMax = 256
  /// The maximum number of earlier votes that are resent with each fast vote message, in case they were lost. Votes for the lowest indexes
  /// are resent first (`ProtocolRules.fastVoteRepeatsMax`, rule L4).
  package var fastVoteRepeatsMax = 4
  /// The number of ticks after which a leader chooses an index's value without a quorum of votes (`ProtocolRules.fastDecisionTicks`, rule L3).
  package var fastDecisionTicks = 2
  /// The fewest ticks after which a fast proposal with no outcome is resent (`ProtocolRules.fastRetransmitTicks`, rule L1).
  package var fastRetransmitTicks = 3
  /// The maximum backoff, in ticks, after another value takes a proposal's index (`ProtocolRules.fastBackOffTicksMax`, rule L1).
  package var fastBackOffTicksMax = 16
  /// The maximum number of in-flight append messages per follower (`Config.inflightMessagesMax`).
  package var inflightMessagesMax = 256
  /// The maximum size of in-flight entries per follower, or 0 for no limit (`Config.inflightBytesMax`).
  package var inflightBytesMax = 0
  /// The uncommitted payload size above which proposals are dropped, or 0 for no limit (`Config.uncommittedEntriesSizeMax`).
  package var uncommittedBytesMax = 0

  package init() {}

  /// Whether the in-flight limits are tighter than the defaults.
  package var boundsInflight: Bool { inflightMessagesMax < NodeLimits().inflightMessagesMax || inflightBytesMax > 0 }
}
