import Raft

/// Something that happened in an event, with all that its explanation needs. Texts are made from facts, never stored.
public enum Fact: Hashable, Sendable {
  /// A client proposed a value.
  case requested(RequestID, EntryValue)
  /// A client asked for a read.
  case readAsked(ReadRequest)
  /// A message arrived.
  case delivered(InFlightMessage)
  /// A message was thrown away.
  case dropped(InFlightMessage)
  /// A message was doubled; this is the copy.
  case duplicated(InFlightMessage)
  /// A message is kept back.
  case held(InFlightMessage)
  /// A message may travel again.
  case released(InFlightMessage)
  /// A message was moved in the order of delivery.
  case reordered(InFlightMessage, ReorderPlace)
  /// A message arrives later.
  case delayed(InFlightMessage, microseconds: UInt64)
  /// A message was lost, because it could not be delivered when it should have arrived.
  case lost(InFlightMessage, MessageStatus)
  /// The clock of a node, or all clocks, ticked.
  case ticked(NodeID?)
  /// A node will crash at its next write.
  case crashArmed(NodeID, CrashPoint)
  /// A node went down.
  case crashed(NodeID, CrashPoint)
  /// A node came up again; `applied` is what its application still knew.
  case restarted(NodeID, applied: LogIndex)
  /// A new node came up with an empty log.
  case joined(NodeID)
  /// Links were cut.
  case linksCut([Link])
  /// Links were mended.
  case linksMended([Link])
  /// Messages of a kind pass no more in these directions, or again.
  case kindBlocked([Link], MessageKind, Bool)
  /// All kinds of messages pass again.
  case everythingPasses
  /// A node's slow disk writes nothing any more, or goes on.
  case diskStalled(NodeID, Bool)
  /// A copy of a node's disk is kept; with `isLying` the next crash goes back to it.
  case diskKept(NodeID, isLying: Bool)
  /// Links lose so many of 100 messages from now on.
  case lossSet([Link], percent: Int)
  /// Messages take at least so long on links from now on.
  case latencySet([Link], microseconds: UInt64)
  /// No link loses messages any more, or has a latency of its own.
  case linksRestored
  /// A node's clock runs at so many percent of the time from now on.
  case clockSet(NodeID, percent: Int)
  /// A node's clock, which is wrong, ticked so often while right ones ticked once.
  case clockRan(NodeID, ticks: Int)
  /// A node has a setting of its own from its next start on.
  case configured(NodeID, NodeSetting, isUp: Bool)
  /// A leader that was handing over to one node hands over to another instead.
  case transferReplaced(NodeID, former: NodeID)
  /// A node that is down got a disk that holds the same as the one before.
  case diskReplaced(NodeID)
  /// A disk did what no disk may.
  case diskFailed(DiskFault)
  /// A node was told to start an election.
  case campaignAsked(NodeID)
  /// The leader was told to hand over its leadership.
  case transferAsked(from: NodeID, to: NodeID)
  /// A node was told to forget its leader.
  case forgetAsked(NodeID)
  /// New fast proposals were allowed or stopped.
  case fastProposalsSwitched(Bool)
  /// A leader was asked to change the membership.
  case memberAsked(MemberChange, leader: NodeID)
  /// A leader was asked to change several members at once.
  case jointAsked(JointChange, leader: NodeID)
  /// A leader was asked to leave a joint configuration.
  case leaveAsked(leader: NodeID)
  /// A write waits for a node's slow disk, the last of so many; what it promises waits too.
  case writeWaits(NodeID, StorageWrite, waiting: Int)
  /// A write reached a node's slow disk; so many still wait.
  case persisted(NodeID, StorageWrite, waiting: Int)
  /// A node went down with so many writes waiting, which are lost.
  case writesLost(NodeID, count: Int)
  /// A node's application takes no committed entries any more, or goes on.
  case applicationHeld(NodeID, Bool)
  /// A node took a snapshot.
  case snapshotTaken(NodeID, LogIndex, SnapshotCause)
  /// A node holds a snapshot that it may not publish yet (rule R15).
  case snapshotWaits(NodeID, LogIndex, commit: LogIndex)
  /// A node dropped its log up to an index.
  case compacted(NodeID, LogIndex)
  /// The sender of a snapshot heard how its transfer ended.
  case snapshotReported(NodeID, to: NodeID, succeeded: Bool)
  /// What a node was when it took the decision that follows.
  case was(NodeID, NodeStanding)
  /// The votes of a term are given, and nobody can win it.
  case voteSplit(SplitVote)
  /// Where the log of a leader ends for whose entries a node cuts its own, as the decision that follows says.
  case leaderReaches(NodeID, LogIndex)
  /// A core recorded a decision.
  case decision(NodeID, Decision)
  /// A node commits another value at the index than was committed there before: a safety rule is broken.
  case committedOtherwise(NodeID, LogIndex, EntryValue)
  /// An application applied an entry.
  case applied(NodeID, LogIndex, Effect)
  /// An application's state was replaced by that of a snapshot.
  case applicationRestored(NodeID, LogIndex)
  /// A read was answered.
  case readAnswered(ReadAnswer)
  /// It was answered by the lease of a leader that had a successor already.
  case leaseOverrun(LeaseOverrun)
  /// A node went down while clients waited there for reads, which nobody will answer.
  case readsLost(NodeID, [ReadRequest])
  /// A client that has heard nothing of its read asks again.
  case readRepeated(ReadRequest)
  /// A node passed something on to its leader.
  case passedOn(NodeID, to: NodeID, Errand)
  /// A leader asks a quorum whether it still leads, before a read may be answered at the index.
  case confirming(NodeID, index: LogIndex)
  /// A leader learnt how far a follower is.
  case progressed(NodeID, NodeID, from: ProgressMark, to: ProgressMark)
  /// Nobody needed the message that arrived.
  case unneeded(NodeID, Unneeded)
  /// A node forgot its leader, for so many more ticks of whose lease it would have answered no other candidate; nil where it did not hold to a lease.
  case forgot(NodeID, leader: NodeID, leaseTicks: Int?)
  /// A leader gave up handing its leadership over, since it took an election timeout.
  case transferGivenUp(NodeID, to: NodeID, ticks: Int)
  /// A leader gave up handing its leadership over, since the node that was to take over has no vote any more.
  case successorDemoted(NodeID, successor: NodeID)
  /// Something that a node was asked for came to nothing.
  case denied(NodeID, Denial)
  /// A core refused an input.
  case refused(NodeID, reason: String)
  /// The input could not be carried out; nothing changed.
  case impossible(reason: String)
  /// A recording says this of the node.
  case recorded(NodeID, RecordedFact)
}
