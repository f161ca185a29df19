import Raft

/// What was so around an event, where somebody watches. What an event means often rests on more than what it changed: who leads, whose disk lies, what was
/// sent by it.
public struct Circumstances: Hashable, Sendable {
  /// A message that left in the event.
  public struct Sending: Hashable, Sendable {
    /// Its number.
    public var number: MessageNumber
    /// Its kind.
    public var kind: MessageKind
    /// The way it takes.
    public var link: Link
  }

  /// A node that has led a term.
  public struct Leader: Hashable, Sendable {
    /// The node.
    public var node: NodeID
    /// The term.
    public var term: Term
  }

  struct Standing: Hashable, Sendable {
    var node: NodeID
    var standing: NodeStanding?
  }

  /// Each event has them and few are read, so nothing is hashed.
  var standings: [Standing] = []
  /// Who was elected in the highest term that had had a leader before the event, up or not.
  public internal(set) var newestLeader: Leader?
  /// Whose disks only pretended to write when the event began.
  public internal(set) var lyingDisks: [NodeID] = []
  /// What these disks have acknowledged and not written when the event has happened: the next crash takes it back.
  public internal(set) var lies: [DiskFault] = []
  /// The messages that left in the event, in order.
  public internal(set) var sent: [Sending] = []
  /// Those among them that had waited for a write which reached a disk in the event.
  public internal(set) var released: [Sending] = []
  /// The indexes at which leaders have counted fast votes in the event, as they were afterwards.
  public internal(set) var counted: [CountedIndex] = []
  /// What nodes knew to be committed when the event had happened, and had not applied.
  public internal(set) var backlogs: [NodeID: Backlog] = [:]
  /// Whether the sender of the message that arrives has its receiver among its members; nil where it is down.
  public internal(set) var isReceiverMember: Bool?

  /// Nothing is known.
  package init() {}

  /// What a node was before the event; nil where it was down.
  public func standing(of node: NodeID) -> NodeStanding? { standings.first { $0.node == node }?.standing }

  /// Who has been elected in a later term than the one that a node leads, or takes part in.
  public func successor(of node: NodeID) -> Leader? {
    guard let newestLeader, newestLeader.node != node, let term = standing(of: node)?.term, newestLeader.term > term else { return nil }
    return newestLeader
  }
}
