import Raft

/// What somebody who watches real nodes asks of them, in a demonstration or a test. It is written in the words that the simulation has for the same.
///
/// ```
/// cut 1>2 2>1     latency 1-3 50     block 1>2 MsgApp     heal     crash 1     pause 2     stall 3 on     put 2 greeting hello
/// ```
public enum ClusterOrder: Hashable, Sendable {
  /// One direction between two nodes.
  public struct Direction: Hashable, Sendable {
    /// The sender, which carries the order out.
    public var from: NodeID
    /// The receiver.
    public var to: NodeID

    /// The direction from one node to another.
    public init(from: NodeID, to: NodeID) { (self.from, self.to) = (from, to) }
  }

  /// What becomes of the messages of a link from now on.
  public enum LinkChange: Hashable, Sendable {
    /// None passes, or they pass again.
    case cut(Bool)
    /// They wait at the sender, or leave.
    case hold(Bool)
    /// Those of a kind do not pass, or pass again.
    case block(MessageKind, Bool)
    /// So many of 100 are lost.
    case loss(percent: Int)
    /// Each waits so long before it leaves.
    case latency(milliseconds: Int)
  }

  /// What is done to a node, or asked of it.
  public enum Act: Hashable, Sendable {
    /// Its process is killed, started, stopped, or continued. Only whoever has started the process does that.
    case crash, restart, pause, resume
    /// Its disk writes nothing, or writes again.
    case stall(Bool)
    /// Its disk fails at the next write, which ends the node.
    case fail
    /// It starts an election.
    case campaign
    /// It asks the leader for the leadership.
    case transfer
    /// It proposes a value.
    case propose(String)
    /// It stores a value under a key.
    case put(key: String, value: String)
  }

  /// A change of links.
  case links([Direction], LinkChange)
  /// All links are as they were at first.
  case heal
  /// Something about one node.
  case node(NodeID, Act)

  /// Every node that it names.
  public var namedNodes: [NodeID] {
    guard case .links(let directions, _) = self else { return nodes }
    return directions.flatMap { [$0.from, $0.to] }
  }

  /// The nodes that have to carry it out, ascending; none for what all do.
  public var nodes: [NodeID] {
    switch self {
    case .links(let directions, _): NodeIDSet(directions.map(\.from)).ids
    case .heal: []
    case .node(let node, _): [node]
    }
  }
}
