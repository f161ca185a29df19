/// Two sets of voters, each of which must reach a majority (Raft thesis, section 4.3). The outgoing set is empty except during a membership
/// change.
public struct JointConfig: Hashable, Sendable {
  /// The voters of the new configuration.
  public var incoming: MajorityConfig
  /// The voters of the old configuration. Empty unless a membership change is in progress.
  public var outgoing: MajorityConfig

  /// Creates a configuration, which is joint only if `outgoing` is non-empty.
  public init(incoming: MajorityConfig = MajorityConfig(), outgoing: MajorityConfig = MajorityConfig()) {
    self.incoming = incoming
    self.outgoing = outgoing
  }

  /// Whether a joint membership change is in progress.
  @inlinable
  public var isJoint: Bool { !outgoing.isEmpty }

  /// The union of the incoming and outgoing voters.
  public var voters: NodeIDSet { incoming.voters.union(outgoing.voters) }

  /// Whether the node is an incoming or outgoing voter.
  public func contains(_ id: NodeID) -> Bool { incoming.voters.contains(id) || outgoing.voters.contains(id) }

  /// Returns the highest index acknowledged by a majority of both halves; see ``MajorityConfig/committedIndex(of:)``.
  ///
  /// - Parameter acknowledged: Returns a voter's acknowledged index. Called for the voters of each half in ID order.
  @inlinable
  package func committedIndex(of acknowledged: (NodeID) -> LogIndex?) -> LogIndex {
    let index = incoming.committedIndex(of: acknowledged)
    return isJoint ? min(index, outgoing.committedIndex(of: acknowledged)) : index
  }

  /// Returns the result of a vote: won if both halves have won, lost if either has lost, and otherwise pending.
  @inlinable
  package func voteResult(of granted: (NodeID) -> Bool?) -> VoteResult {
    let result = incoming.voteResult(of: granted)
    guard isJoint else { return result }
    let other = outgoing.voteResult(of: granted)
    if result == other { return result }
    return result == .lost || other == .lost ? .lost : .pending
  }

  /// Returns a text chart of the voters' acknowledged indexes; see ``MajorityConfig/describe(_:)``.
  package func describe(_ acknowledged: (NodeID) -> LogIndex?) -> String { MajorityConfig(voters).describe(acknowledged) }
}

extension JointConfig: CustomStringConvertible {
  /// The incoming voters, followed by the outgoing voters if there are any, such as `(2 3 4)&&(1 2 3)`.
  public var description: String { isJoint ? "\(incoming)&&\(outgoing)" : incoming.description }
}
