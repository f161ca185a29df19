import Raft
import Simulation

/// Why a random schedule failed.
package enum ScheduleFailure: Hashable, Sendable, CustomStringConvertible {
  /// A safety property was violated.
  case violation(Violation)
  /// The cluster did not settle after all faults were removed.
  case stuck(ticks: Int)
  /// A value proposed after all faults were removed was not committed everywhere.
  case unresolved(value: String)

  /// A leader held a self-approved entry or a fast vote at `index` for `ticks` ticks without choosing that index's value (rule L3).
  case overdue(node: NodeID, index: LogIndex, ticks: Int)
  /// A proposer reported an outcome for its proposal at this index that contradicts the commit history (rules L1, E3).
  case wrongOutcome(node: NodeID, index: LogIndex)
  /// After this event, a leader's match index for a follower covered an entry that was not on the follower's disk.
  case falseMatch(leader: NodeID, follower: NodeID, index: LogIndex, event: Int)
  /// In this event, a node committed a value that was not on the disks of a majority.
  case volatileCommit(node: NodeID, index: LogIndex, event: Int)
  /// Fast Raft stalled where classic Raft did not: under the same faults, the fast proposal still had no outcome one election timeout after
  /// classic Raft had committed the value.
  case stalled(value: String)
  /// The leader appended `count` empty entries for proposals, which is more than the proposals made can account for.
  case flooded(count: Int)
  /// The log of an idle cluster grew although every proposal should have expired (rules E4, E5). `value` is the new entry's tag.
  case revived(value: String)
  /// A write was appended or committed again at this index. Only a duplicated forward that reaches two leaders excuses that (rules D4, E4,
  /// E10, E13).
  case repeated(value: String, index: LogIndex)
  /// In this event, one response made a leader repeat `count` appends, which is more than it acknowledged entries for.
  case multiplied(leader: NodeID, follower: NodeID, count: Int, event: Int)
  /// A node dropped a forwarded write as a repeat, although it had never appended it (rule D4).
  case droppedAsRepeat(node: NodeID, value: String)
  /// A node runs, although a heartbeat has proved that it has lost state (rule D6).
  case lostStateUnnoticed(node: NodeID)
  /// A leader sent a snapshot again while an application that reports its transfers was still sending it (rule D10).
  case snapshotRepeated(leader: NodeID, follower: NodeID)
  /// A leader appended a write at this index although its unapplied entries had reached the limit (rule D11).
  case uncommittedOverLimit(leader: NodeID, index: LogIndex)
  /// Long after one stall of links that lose nothing, a write still waited much longer than before it (rule L1).
  case congested(milliseconds: UInt64, usualMilliseconds: UInt64)

  package var description: String {
    switch self {
    case .violation(let violation): "\(violation) (event \(violation.event))"
    case .stuck(let ticks): "the cluster has not settled \(ticks) ticks after the last fault"
    case .overdue(let node, let index, let ticks):
      "\(nodeName(node)) is the leader but has not decided index \(index) for \(ticks) ticks (rule L3)"
    case .wrongOutcome(let node, let index):
      "\(nodeName(node)) reported an outcome for index \(index) that does not match what was committed (rule L1)"
    case .falseMatch(let leader, let follower, let index, let event):
      "\(nodeName(leader)) has the match index \(index) for \(nodeName(follower)), which lacks that entry (event \(event))"
    case .volatileCommit(let node, let index, let event):
      "\(nodeName(node)) commits index \(index) before a majority has it on disk (event \(event))"
    case .stalled(let value): "classic Raft committed \(value), but the fast track had no outcome for it an election timeout later"
    case .flooded(let count): "the leader appended \(count) no-ops, which is more than the proposals can account for"
    case .revived(let value): "the leader of an idle cluster appended \(value) after every proposal should have expired (rules E4, E5)"
    case .repeated(let value, let index): "\(value) is in the log again at index \(index), although nobody retried it (rules L2, D4)"
    case .multiplied(let leader, let follower, let count, let event):
      "\(nodeName(leader)) resends \(count) appends to \(nodeName(follower)) after one response (event \(event))"
    case .droppedAsRepeat(let node, let value): "\(nodeName(node)) drops \(value) as a repeat, but has never appended it (rule D4)"
    case .lostStateUnnoticed(let node): "\(nodeName(node)) runs on after a heartbeat has proved that it has lost state (rule D6)"
    case .snapshotRepeated(let leader, let follower):
      "\(nodeName(leader)) sends \(nodeName(follower)) a snapshot again while the first is on its way (rule D10)"
    case .uncommittedOverLimit(let leader, let index):
      "\(nodeName(leader)) appends index \(index) beyond its limit on uncommitted bytes (rule D11)"
    case .congested(let milliseconds, let usual):
      "long after a stall of half-full links, a write waits \(milliseconds) ms instead of \(usual) ms (rule L1)"
    case .unresolved(let value): "\(value) was proposed after the last fault but is not committed everywhere"
    }
  }
}
