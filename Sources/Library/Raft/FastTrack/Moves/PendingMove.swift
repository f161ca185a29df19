/// What a proposer knows about the moved entry that its proposal may have (rule E10.5).
package struct PendingMove: Hashable, Sendable {
  /// The term whose leader may move the proposal, or 0 if no moved entry can commit.
  package internal(set) var term: Term = 0
  /// Whether another value is known to be committed at the proposal's index.
  package internal(set) var hasLostIndex: Bool = false
  /// Whether a snapshot covers entries that the proposer never saw, and that may include the moved one.
  var mayBeInSnapshot: Bool = false
}
