/// The outcome of one of this node's fast proposals (rule L1).
public enum FastOutcome: Hashable, Sendable {
  /// The proposal was committed at the index. The entry may not be in this node's log yet, and the index may be above the one that
  /// the proposal targeted.
  case committed(content: ContentID, index: LogIndex)
  /// Another value was committed at the proposal's index, so this node retried the proposal at a new index. Only the rules of
  /// `Config.published(id:)` do that.
  case reproposed(content: ContentID, from: LogIndex, to: LogIndex)
  /// The proposal's index is covered by a snapshot, or the proposal expired, so its outcome is unknown. The node does not retry it.
  case unknown(content: ContentID, index: LogIndex)
}
