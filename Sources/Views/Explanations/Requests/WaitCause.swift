import Raft
import Simulation

/// What a request is waiting for at one moment.
package enum WaitCause: Hashable, Sendable {
  case messages(MessageKind, to: [NodeID], isOnSlowLinks: Bool)
  case disks([NodeID])
  case obstructed(Obstruction)
  case noLeader
  /// A new leader will finish the request, although the present faults stay.
  case election
  /// A timer will finish the request, without an election or a repair.
  case timer
  /// The leader has no majority, and the client's side can elect another.
  case successor(of: NodeID, isCutOff: Bool)
  /// The leader on the client's side still acts as one, although too many voters have moved to a later term.
  case staleLeader(NodeID, hasSuccessor: Bool)
  /// The leader repeats what is missing with its next heartbeat.
  case heartbeat(leader: NodeID)
  /// What is already under way settles the request, although none of it is the request's own.
  case otherTraffic
  /// The client's node sends the request again when its timer fires.
  case resend(NodeID)
  case moreVotes(leader: NodeID, hasHeldMessages: Bool)
  /// A leader chooses no value while it transfers leadership.
  case transfer(from: NodeID, to: NodeID)
  /// An entry of an earlier term commits only with one of the leader's own.
  case noOp(leader: NodeID)
  case earlierIndex(LogIndex)
  /// The leader has another entry at the request's index, which may never commit.
  case contestedIndex(LogIndex)
  /// Another value is committed at the request's index.
  case rival(LogIndex, EntryValue, proposer: NodeID, isKnown: Bool)
  case handover(NodeID)
  /// The leader lacks the value, and no proposer will send it again.
  case stranded(holders: [NodeID], leader: NodeID)
  /// Every copy is in a message that will be lost or ignored unless the user intervenes.
  case strayMessage(to: NodeID)
  /// No proposer will send the value again, and no rehearsed election recovers it.
  case abandoned(holders: [NodeID])
  /// The node that would pass the value on leaves the cluster first.
  case removedCarrier(NodeID)
  /// The proposer will crash, let the proposal expire, hand it over in vain, or find its index compacted.
  case givingUp(proposer: NodeID)
  case notMember(NodeID)
  /// The client's node is in a later term, and ignores the leader.
  case laterTerm(NodeID, leader: NodeID)

  /// Whether the request needs only what is already under way.
  package var isTravel: Bool {
    switch self {
    case .messages, .otherTraffic, .disks: true
    default: false
    }
  }

  /// Whether it is a message delay, such as every request has.
  package var isOrdinary: Bool {
    switch self {
    case .messages(_, _, let isOnSlowLinks): !isOnSlowLinks
    case .otherTraffic: true
    default: false
    }
  }

  /// Whether it says that the request needs a new leader.
  var needsElection: Bool {
    switch self {
    case .noLeader, .successor, .staleLeader(_, hasSuccessor: false): true
    default: false
    }
  }
}

/// The faults that keep a request from its next step.
package struct Obstruction: Hashable, Sendable {
  enum Need: Hashable, Sendable {
    case majority(leader: NodeID)
    /// Either the leader's majority or another leader would do, and the wait ended before an election.
    case takeover(from: NodeID, isCutOff: Bool)
    case election
    case delivery
    case answer
  }

  let need: Need
  /// Empty if repairing them would not help.
  var faults: [Fault]
  /// The node that is at one end of every faulty link.
  let hub: NodeID
}
