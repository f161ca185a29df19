import Raft
import RaftSimulation

/// The last stretch of a run as a time-space diagram draws it: a lane for each node, the messages between them, and what happened where.
///
/// Everything is taken from the records of the events, the history of commits and the network; nothing is inferred.
public struct TimeSpaceView: Sendable {
  /// The events of the stretch, ascending.
  public var moments: [Moment]
  /// The messages that were sent, arrived or were lost in the stretch or are on their way at its end, in the order of sending. Heartbeats and
  /// their answers are left out.
  public var messages: [TimedMessage]
  /// What happened at the nodes, in the order of the events.
  public var marks: [LaneMark]
  /// What each node was, from event to event; the first stretch of each begins with the view.
  public var lanes: [LaneStretch]

  /// One event on the axis of time.
  public struct Moment: Hashable, Sendable {
    /// The event.
    public var event: Int
    /// The simulation's time after it, in microseconds.
    public var time: UInt64
    /// Whether nothing happened but clocks ticking and heartbeats travelling, so that a diagram may fold it.
    public var isQuiet: Bool
  }
}

/// A message with both ends of its way.
public struct TimedMessage: Hashable, Sendable {
  /// What became of a message.
  public enum Fate: Hashable, Sendable {
    /// It arrived.
    case arrived(event: Int, time: UInt64)
    /// Somebody dropped it, or it could not be delivered when it should have arrived.
    case lost(event: Int, time: UInt64, MessageStatus)
    /// It is on its way, as the so manyth that is delivered from here on, counted from 0; nil when it cannot be.
    case onItsWay(place: Int?, MessageStatus)
  }

  /// The message with all that is known of it.
  public var item: InFlightMessage
  /// What became of it.
  public var fate: Fate

  /// Its number in the run.
  public var number: MessageNumber { item.number }

  /// The event that ended its way, if one has.
  public var endEvent: Int? {
    switch fate {
    case .arrived(let event, _), .lost(let event, _, _): event
    case .onItsWay: nil
    }
  }
}

/// What a node was from an event on, until its next stretch begins.
public struct LaneStretch: Hashable, Sendable {
  /// What a node can be.
  public enum State: Hashable, Sendable {
    /// It is no node yet.
    case absent
    /// It is down.
    case down
    /// It follows, or learns.
    case follower
    /// It stands for election, or asks whether it would win one.
    case candidate
    /// It leads.
    case leader
  }

  /// The node.
  public var node: NodeID
  /// The event from which on it is so.
  public var event: Int
  /// What it is.
  public var state: State
}

/// Something that happened at a node.
public struct LaneMark: Hashable, Sendable {
  /// What can happen.
  public enum Kind: Hashable, Sendable {
    /// Its client proposed a value.
    case proposes(String)
    /// Its client asked for a read.
    case reads
    /// It stood for election in a term.
    case campaigns(Term)
    /// It was elected in a term.
    case elected(Term)
    /// It chose the value of an index from votes.
    case decides(LogIndex)
    /// As a new leader it took over what voters had reported at an index.
    case recovers(LogIndex)
    /// It was the first to commit the indexes.
    case commits(ClosedRange<LogIndex>, CommitTrack)
    /// It went down.
    case crashes
    /// It came up, or joined.
    case starts
    /// Links to or from it were cut.
    case cut
    /// Links to or from it were mended.
    case mended
    /// It took or restored a snapshot.
    case snapshot(LogIndex)
    /// It stopped itself, since its state was broken.
    case halts
  }

  /// The node.
  public var node: NodeID
  /// The event.
  public var event: Int
  /// What happened.
  public var kind: Kind
}
