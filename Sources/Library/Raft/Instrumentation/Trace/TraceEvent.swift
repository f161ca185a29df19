/// A traced event, with the node's state at the time (etcd/raft's `TracingEvent`).
public struct TraceEvent: Hashable, Sendable {
  /// The type of event.
  public var name: TraceEventName
  /// The node that emitted the event.
  public var node: NodeID
  /// The node's term, vote and commit index, whether or not they are durable yet.
  public var state: HardState
  /// The node's role.
  public var role: Role
  /// The last index of the node's log.
  public var lastIndex: LogIndex
  /// The voters in the node's configuration.
  public var voters: JointConfig
  /// The message being sent or received, if any.
  public var message: Message?
  /// Additional data specific to the event.
  public var detail: TraceEventDetail
  /// A summary of the node's log and self-approved entries. Set only in ``TraceForm/full``.
  public var holdings: TraceHoldings?

  /// Creates an event from the node's state at the time it is emitted.
  public init(
    name: TraceEventName, node: NodeID, state: HardState, role: Role, lastIndex: LogIndex, voters: JointConfig, message: Message? = nil,
    detail: TraceEventDetail = .none
  ) {
    self.name = name
    self.node = node
    self.state = state
    self.role = role
    self.lastIndex = lastIndex
    self.voters = voters
    self.message = message
    self.detail = detail
  }
}
