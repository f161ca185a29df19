/// A step of rule E6, E7 or E10. These are recorded beside ``Decision``, which is public and so cannot gain cases.
package enum DirectStep: Hashable, Sendable {
  /// The leader allowed `proposer` to commit this index directly (rule E6.1).
  case released(index: LogIndex, proposer: NodeID)
  /// The proposer received a copy of an acknowledgement (rule E6.2).
  case acknowledgementCounted(index: LogIndex, voter: NodeID, count: QuorumCount)
  /// The proposer received a copy of a vote (rule E6.2).
  case voteCounted(index: LogIndex, voter: NodeID, count: QuorumCount)
  /// The proposer committed the entries above `from`, up to `to`, on a classic quorum of acknowledgements (rule E6.3).
  case committedByAcknowledgements(from: LogIndex, to: LogIndex, count: QuorumCount)
  /// The proposer committed an entry on a fast quorum of votes (rule E6.3).
  case committedByVotes(index: LogIndex, count: QuorumCount)
  /// The leader holds a read until it knows that the released index is committed (rule E6.4).
  case readHeld(index: LogIndex, from: NodeID)
  /// The leader dropped the votes for an index that it could not decide for an election timeout (rule E7.1).
  case votesExpired(index: LogIndex)
  /// The node keeps a handover that it can neither append nor forward yet (rule E7.2).
  case handoverHeld(proposer: NodeID, reason: ProposalRefusal)
  /// The node appended or forwarded a handover that it had held.
  case handoverResumed(proposer: NodeID)
  /// The node dropped a held handover, because its proposal expired.
  case handoverExpired(proposer: NodeID)
  /// The leader began or ceased to offer moves (rule E10.2).
  case movesOffered(Bool)
  /// The leader appended a proposal at `to`, because it has another value at the proposal's index (rule E10.4).
  case moved(ContentID, from: LogIndex, to: LogIndex)
  /// The node told the proposer that no moved entry will ever commit for this proposal (rule E10.6).
  case moveRefused(ContentID, index: LogIndex)
}

package struct RecordedDirectStep: Hashable, Sendable {
  package let step: DirectStep
  /// How many of the decisions that ``RawNode/takeDecisions()`` returns next came before this step.
  package let decisionCount: Int
}

/// How far a node has committed directly. No rule reads this. It tells an observer why the fast commit index advanced.
package struct DirectCommitMark: Hashable, Sendable {
  package internal(set) var index: LogIndex = 0
  /// The last index that was committed on acknowledgements rather than votes.
  package internal(set) var acknowledged: LogIndex = 0
}

extension Replica {
  mutating func record(direct step: DirectStep) {
    if config.recordsDecisions { directSteps.append(RecordedDirectStep(step: step, decisionCount: decisions.count)) }
  }
}
