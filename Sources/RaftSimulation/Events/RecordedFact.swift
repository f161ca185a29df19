import Raft

/// What a recording says of a node, where a simulated cluster has no word for it.
public enum RecordedFact: Hashable, Sendable {
  /// The recording begins: all before is unknown.
  case begins(applied: LogIndex)
  /// It goes on in another file.
  case continues
  /// It begins again: the node was started anew, or something is missing.
  case beginsAgain(applied: LogIndex)
  /// Nothing is known of the node from here on.
  case ends(reason: String)
  /// The node has founded a cluster with these members.
  case founded([NodeID])
  /// The node's application has proposed this.
  case proposed([EntryValue])
  /// The node's application has proposed a change of the membership.
  case proposedChange(EntryValue)
  /// The node has taken over a committed change of the membership.
  case appliedChange(EntryValue)
  /// The node's application has asked for a read.
  case readAsked
  /// A message has arrived whose sending nobody has recorded.
  case arrived(Message)
  /// So many ticks of its clock have passed.
  case ticked(Int)
  /// A message to this node was reported as lost.
  case unreachable(NodeID)
  /// The node's application lets new proposals go fast, or no more.
  case fastProposalsSwitched(Bool)
  /// The node has read its snapshot at this index, to send it.
  case snapshotRead(LogIndex)
  /// The node's disk or application has finished what it had to do.
  case worked
  /// The real nodes have taken an order, in these words.
  case ordered(String)
  /// So many messages had not arrived after a while.
  case lost(count: Int, to: NodeID)

  /// Whether it happens all the time. While a node is down, each heartbeat to it is reported as lost.
  public var isRoutine: Bool {
    switch self {
    case .ticked, .worked, .unreachable: true
    case .arrived(let message): message.kind == .heartbeat || message.kind == .heartbeatResponse
    default: false
    }
  }
}
