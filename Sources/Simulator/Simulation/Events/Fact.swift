import Raft

/// Something that happened during an event, with the data needed to explain it. Display text is generated from facts and never stored.
///
/// It is indirect because some payloads are large, and every loop over an event's facts would copy them.
package indirect enum Fact: Hashable, Sendable {
  /// A client proposed a value.
  case requested(RequestID, EntryValue)
  /// A client requested a read.
  case readAsked(ReadRequest)
  case delivered(InFlightMessage)
  case dropped(InFlightMessage)
  /// A message was duplicated. The associated value is the copy.
  case duplicated(InFlightMessage)
  /// A message was held back, and will not be delivered automatically until it is released.
  case held(InFlightMessage)
  /// A held message was released.
  case released(InFlightMessage)
  /// A message was moved to the front or back of the delivery order.
  case reordered(InFlightMessage, ReorderPlace)
  case delayed(InFlightMessage, microseconds: UInt64)
  /// A message was lost because it was undeliverable when it was due.
  case lost(InFlightMessage, MessageStatus)
  /// One node's clock ticked, or all clocks if nil.
  case ticked(NodeID?)
  /// A crash was scheduled for a node's next disk write.
  case crashArmed(NodeID, CrashPoint)
  case crashed(NodeID, CrashPoint)
  /// A node restarted. `applied` is the last index that its application has already applied.
  case restarted(NodeID, applied: LogIndex)
  /// A new node started with an empty log.
  case joined(NodeID)
  case linksCut([Link])
  case linksHealed([Link])
  /// A message kind was blocked (true) or unblocked (false) on these links.
  case kindBlocked([Link], MessageKind, Bool)
  /// All message kinds were unblocked.
  case allKindsUnblocked
  /// A node's slow disk stalled (true) or resumed (false).
  case diskStalled(NodeID, Bool)
  /// A copy of a node's disk was saved. If `isLying`, the disk acknowledges later writes without persisting them, so the next crash reverts
  /// the disk to this copy.
  case diskCopySaved(NodeID, isLying: Bool)
  /// The loss rate of these links changed.
  case lossSet([Link], percent: Int)
  /// The minimum latency of these links changed.
  case latencySet([Link], microseconds: UInt64)
  /// The loss rate and latency of every link were reset.
  case linksRestored
  /// A node's clock rate was set to `percent` percent of the normal rate.
  case clockSet(NodeID, percent: Int)
  /// A node's fast or slow clock ticked `ticks` times during one normal tick.
  case clockRan(NodeID, ticks: Int)
  /// A setting was overridden for one node, effective from its next start.
  case configured(NodeID, NodeSetting, isUp: Bool)
  /// A new leadership transfer request aborted the transfer to `former`.
  case transferReplaced(NodeID, former: NodeID)
  /// The disk of a crashed node was replaced, but the new disk has the same contents, so nothing was lost.
  case diskReplaced(NodeID)
  /// A disk lost acknowledged writes.
  case diskFailed(DiskFault)
  /// A node was asked to start an election.
  case campaignAsked(NodeID)
  /// A node was asked to transfer leadership.
  case transferAsked(from: NodeID, to: NodeID)
  /// A node was asked to forget its leader.
  case forgetAsked(NodeID)
  /// New fast proposals were enabled or suspended.
  case fastProposalsSwitched(Bool)
  /// A leader was asked to change the membership.
  case memberAsked(MemberChange, leader: NodeID)
  /// A leader was asked to make several membership changes at once.
  case jointAsked(JointChange, leader: NodeID)
  /// A leader was asked to leave a joint configuration.
  case leaveAsked(leader: NodeID)
  /// A write was queued for a node's slow disk, along with the messages that depend on it. `waiting` is the new queue length.
  case writeWaits(NodeID, StorageWrite, waiting: Int)
  /// A write to a node's slow disk completed. `waiting` is the number still queued.
  case persisted(NodeID, StorageWrite, waiting: Int)
  /// A node crashed and lost its queued writes.
  case writesLost(NodeID, count: Int)
  /// A node's application was paused (true) or resumed (false).
  case applicationHeld(NodeID, Bool)
  case snapshotTaken(NodeID, LogIndex, SnapshotCause)
  /// A node took a snapshot but cannot use it until the classic commit index reaches the snapshot's index (rule R15).
  case snapshotWaits(NodeID, LogIndex, commit: LogIndex)
  /// A node compacted its log up to an index.
  case compacted(NodeID, LogIndex)
  /// The outcome of a snapshot transfer was reported to its sender.
  case snapshotReported(NodeID, to: NodeID, succeeded: Bool)
  /// A node's state just before its Raft core recorded a `Decision`. That decision is the next fact in the event.
  case was(NodeID, NodeStateSummary)
  /// The vote is split, so no candidate can win the term.
  case voteSplit(SplitVote)
  /// A leader's last log index. It helps to explain the next fact in the event, in which a follower truncates its log to accept that
  /// leader's entries.
  case leaderLastIndex(NodeID, LogIndex)
  /// A node's Raft core reported a protocol step that it took, such as granting a vote or committing an entry.
  case decision(NodeID, Decision)
  /// A node's fast proposal lost its index, so the node submitted the value on the classic track (rule E4).
  case handedOver(NodeID, FastHandover)
  /// A node committed a different value at an index that was already committed, which is a safety violation.
  case committedConflictingValue(NodeID, LogIndex, EntryValue)
  /// A node's application applied the entry at this index.
  case applied(NodeID, LogIndex, Effect)
  /// An application's state was restored from a snapshot.
  case applicationRestored(NodeID, LogIndex)
  case readAnswered(ReadAnswer)
  /// A read was served under the lease of a leader that had already been superseded.
  case leaseOverrun(LeaseOverrun)
  /// A node crashed with pending reads, which will never be answered.
  case readsLost(NodeID, [ReadRequest])
  /// A client retried a read that had timed out.
  case readRepeated(ReadRequest)
  /// A node forwarded a request to its leader.
  case forwarded(NodeID, to: NodeID, LeaderRequest)
  /// A leader is confirming its leadership with a quorum before serving a read at the index.
  case confirming(NodeID, index: LogIndex)
  /// A leader updated a follower's replication progress.
  case progressed(NodeID, NodeID, from: ProgressSummary, to: ProgressSummary)
  /// A message or request was redundant and had no effect.
  case unneeded(NodeID, IgnoreReason)
  /// A node forgot its leader. `leaseTicks` is how much longer it would have ignored other candidates, or nil if no lease applied.
  case forgot(NodeID, leader: NodeID, leaseTicks: Int?)
  /// A leader aborted a leadership transfer after an election timeout.
  case transferGivenUp(NodeID, to: NodeID, ticks: Int)
  /// A leader aborted a leadership transfer because the transferee is no longer a voter.
  case successorDemoted(NodeID, successor: NodeID)
  /// A node rejected or ignored a request.
  case denied(NodeID, RejectionReason)
  /// A node's Raft core returned an error for an input.
  case refused(NodeID, reason: String)
  /// The input was not applicable, so nothing changed.
  case impossible(reason: String, isCompactionLimit: Bool = false)
  /// Something that happened on a real node, according to its recording.
  case recorded(NodeID, RecordedFact)
}
