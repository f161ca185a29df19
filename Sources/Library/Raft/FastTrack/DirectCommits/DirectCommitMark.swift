/// How far a node has committed directly. No rule reads this. It tells an observer why the fast commit index advanced.
package struct DirectCommitMark: Hashable, Sendable {
  package internal(set) var index: LogIndex = 0
  /// The last index that was committed on acknowledgements rather than votes.
  package internal(set) var acknowledged: LogIndex = 0
}
