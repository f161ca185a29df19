import Raft

/// A command that injects a fault into real nodes or controls them, for demos and tests. The syntax matches the simulator's commands.
///
/// ```
/// cut 1>2 2>1     latency 1-3 50     block 1>2 MsgApp     heal     crash 1     pause 2     stall 3 on     put 2 greeting hello
/// ```
public enum FaultCommand: Hashable, Sendable {
  /// A one-way link between two nodes.
  public struct Direction: Hashable, Sendable {
    /// The sending node. Faults on the link are injected at this node.
    public var from: NodeID
    /// The receiver.
    public var to: NodeID

    /// Creates a link from one node to another.
    public init(from: NodeID, to: NodeID) { (self.from, self.to) = (from, to) }
  }

  /// A change to how a link delivers messages.
  public enum LinkChange: Hashable, Sendable {
    /// Drops all messages (`true`) or restores the link (`false`).
    case cut(Bool)
    /// Queues messages at the sender (`true`) or releases them (`false`).
    case hold(Bool)
    /// Drops messages of one kind (`true`) or lets them through again (`false`).
    case block(MessageKind, Bool)
    /// Drops the given percentage of messages.
    case loss(percent: Int)
    /// Delays each message before sending it.
    case latency(milliseconds: Int)
  }

  /// An action on a single node.
  public enum Act: Hashable, Sendable {
    /// Kills, restarts, suspends or resumes the node's process. Only the program that launched the process can do this.
    case crash, restart, pause, resume
    /// Stalls disk writes (`true`) or resumes them (`false`).
    case stall(Bool)
    /// Makes the next disk write fail, which stops the node.
    case fail
    /// Makes the node start an election.
    case campaign
    /// Makes the node ask the leader to transfer leadership to it.
    case transfer
    /// Makes the node propose a value.
    case propose(String)
    /// Makes the node store a value under a key.
    case put(key: String, value: String)
  }

  /// Applies a change to the given links.
  case links([Direction], LinkChange)
  /// Removes all link faults.
  case heal
  /// Performs an action on one node.
  case node(NodeID, Act)

  /// Every node that the command mentions.
  public var namedNodes: [NodeID] {
    guard case .links(let directions, _) = self else { return nodes }
    return directions.flatMap { [$0.from, $0.to] }
  }

  /// The nodes that must execute the command, in ascending order. Empty if the command applies to all nodes.
  public var nodes: [NodeID] {
    switch self {
    case .links(let directions, _): NodeIDSet(directions.map { $0.from }).ids
    case .heal: []
    case .node(let node, _): [node]
    }
  }
}
