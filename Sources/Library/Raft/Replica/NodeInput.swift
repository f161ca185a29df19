/// An input to a node. A node's behavior is fully determined by its configuration, its initial storage and its inputs.
package enum NodeInput: Hashable, Sendable {
  /// See ``RawNode/bootstrap(peers:)``.
  case bootstrap([Peer])
  /// See ``RawNode/tick()``.
  case tick
  /// See ``RawNode/tickQuiesced()``.
  case tickQuiesced
  /// See ``RawNode/campaign()``.
  case campaign
  /// See ``RawNode/propose(batch:)``.
  case propose([[UInt8]])
  /// See ``RawNode/proposeConfChange(_:)``.
  case proposeConfChange(AnyConfChange)
  /// See ``RawNode/applyConfChange(_:)``.
  case applyConfChange(AnyConfChange)
  /// See ``RawNode/step(_:)``.
  case step(Message)
  /// See ``RawNode/reportUnreachable(_:)``.
  case reportUnreachable(NodeID)
  /// See ``RawNode/reportSnapshot(_:succeeded:)``.
  case reportSnapshot(NodeID, succeeded: Bool)
  /// See ``RawNode/transferLeader(to:)``.
  case transferLeader(to: NodeID)
  /// See ``RawNode/forgetLeader()``.
  case forgetLeader
  /// See ``RawNode/readIndex(context:)``.
  case readIndex(context: [UInt8])
  /// See ``RawNode/fastProposalsSuspended``.
  case suspendFastProposals(Bool)
  /// See ``RawNode/directCommitsSuspended``.
  case suspendDirectCommits(Bool)
  /// See ``RawNode/ready()``.
  case ready
  /// See ``RawNode/advance()``.
  case advance
  /// The application compacted the stored log before this index.
  case compacted(firstIndex: LogIndex)
  /// The node read this snapshot from storage. The application had written the snapshot there.
  case snapshotRead(Snapshot)
}
