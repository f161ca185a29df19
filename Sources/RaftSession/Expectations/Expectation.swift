import Raft
import RaftSimulation

/// A claim about the cluster. ``forms`` gives the syntax and meaning of each.
public indirect enum Expectation: Hashable, Sendable {
  case not(Expectation)
  case members(NodeSelector, [NodeID])
  case commit(NodeSelector, LogIndex)
  case progress(NodeSelector, LogIndex)
  case unanswered(NodeSelector, key: String)
  case committed(CommitExpectation)
  /// Nil means that there is no leader.
  case leader(NodeSelector?)
  case role(NodeSelector, Role)
  case term(NodeSelector, Term)
  case alive(NodeSelector, Bool)
  /// Nil means an empty slot.
  case slot(NodeSelector, LogIndex, String?)
  case log(NodeSelector, String)
  case applied(NodeSelector, LogIndex)
  case value(NodeSelector, key: String, value: String?)
  case read(NodeSelector, key: String, value: String?)
  case delays(Int, isEverywhere: Bool)
  case messages(Int, MessagePattern)
  case fastTrack(isOpen: Bool)
  case violation(String)
}

/// A claim that a value is committed.
public struct CommitExpectation: Hashable, Sendable {
  public var isNegated: Bool
  /// Nil for any index.
  public var index: LogIndex?
  /// The value, as ``EntryValue/tag`` prints it.
  public var tag: String
  /// The nodes that must know of the commit. Nil requires none in particular.
  public var node: NodeSelector?
  /// The track that committed it first. Nil for either.
  public var track: CommitTrack?

  public init(isNegated: Bool = false, index: LogIndex?, tag: String, node: NodeSelector? = nil, track: CommitTrack? = nil) {
    self.isNegated = isNegated
    self.index = index
    self.tag = tag
    self.node = node
    self.track = track
  }
}
