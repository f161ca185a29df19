import Raft

/// Remembers what led to each event, so that a ``DelayPath`` can be read backwards from it.
///
/// A delivery follows from the event that sent the message, and a completed write from the event that queued it. A timer or a user's
/// action follows from the last message that changed anything at its node.
struct CausalChains: Sendable {
  /// A position in `links`.
  typealias Position = Int

  private struct ChainLink: Sendable {
    let step: DelayPath.Step
    let previous: Position?
  }

  private struct NodeChains: Sendable {
    let id: NodeID
    var lastChange: Position?
    /// Like `lastChange`, but also a heartbeat that confirms a read, which changes nothing.
    var lastProgress: Position?
    /// What led to each write that is waiting for the disk, oldest first.
    var writes: [Position?] = []
    /// What led to the node's part in event `currentEvent`.
    var current: Position?
    var currentEvent: Int = 0
  }

  private var links = PagedArray<ChainLink>()
  /// What led to each message, starting with number `firstMessage`.
  private var messageCauses = PagedArray<Position?>()
  private var firstMessage: MessageNumber = 0
  private var nodes: [NodeChains] = []

  mutating func note(_ record: EventRecord) {
    for fact in record.facts {
      switch fact {
      case .delivered(let item): noteDelivery(of: item, in: record)
      case .persisted(let node, _, let waiting): notePersisted(at: node, waitingCount: waiting, in: record)
      case .writeWaits(let node, _, _):
        let cause = cause(at: node, in: record)
        nodes[place(of: node)].writes.append(cause)
      case .crashed(let node, _): nodes[place(of: node)].writes = []
      default: break
      }
    }
    for sending in record.context.sent {
      if messageCauses.isEmpty { firstMessage = sending.number }
      // A duplicate has a number of its own, but is not sent.
      while firstMessage + messageCauses.count < sending.number { messageCauses.append(nil) }
      messageCauses.append(cause(at: sending.link.from, in: record))
    }
  }

  /// The path from event `start` to what a node did in the event that was noted last.
  mutating func path(to node: NodeID, in record: EventRecord, since start: Int) -> DelayPath {
    // This may add a link. As an argument it would be evaluated after `self` has been copied.
    let end = cause(at: node, in: record)
    return path(endingAt: end, since: start)
  }

  /// The path from event `start` to the sending of a message.
  func path(toSending message: MessageNumber, since start: Int) -> DelayPath { path(endingAt: cause(ofSending: message), since: start) }

  /// The number of delays on that path.
  func count(beforeSending message: MessageNumber, since start: Int) -> Int {
    var count = 0
    var next = cause(ofSending: message)
    while let position = next, links[position].step.event > start {
      if links[position].step.message != nil { count += 1 }
      next = links[position].previous
    }
    return count
  }

  /// The longest path from event `start` to the last progress of a node, or of any node.
  func longestPath(since start: Int, to node: NodeID?) -> DelayPath {
    let paths = nodes.filter { node == nil || $0.id == node }.map { path(endingAt: $0.lastProgress, since: start) }
    return paths.max { $0.count < $1.count } ?? DelayPath()
  }

  private func cause(ofSending message: MessageNumber) -> Position? {
    let offset = message - firstMessage
    return messageCauses.indices.contains(offset) ? messageCauses[offset] : nil
  }

  private func path(endingAt end: Position?, since start: Int) -> DelayPath {
    var path = DelayPath()
    var next = end
    while let position = next, links[position].step.event > start {
      path.steps.append(links[position].step)
      next = links[position].previous
    }
    path.steps.reverse()
    return path
  }

  private mutating func noteDelivery(of item: InFlightMessage, in record: EventRecord) {
    let delivery = addLink(item.message.kind, in: record, after: cause(ofSending: item.copyOf ?? item.number))
    let place = place(of: item.message.to)
    setCause(delivery, at: place, in: record)
    if record.changesState { nodes[place].lastChange = delivery }
    let confirmsRead = item.message.kind == .heartbeat && !item.isHeartbeat
    if record.changesState || confirmsRead { nodes[place].lastProgress = delivery }
  }

  private mutating func notePersisted(at node: NodeID, waitingCount: Int, in record: EventRecord) {
    let place = place(of: node)
    // A write that was queued before the chains began is not in the list.
    let isListed = nodes[place].writes.count > waitingCount
    let queuedBy = isListed ? nodes[place].writes.removeFirst() : nil
    setCause(queuedBy, at: place, in: record)
  }

  private mutating func cause(at node: NodeID, in record: EventRecord) -> Position? {
    let place = place(of: node)
    if nodes[place].currentEvent == record.number { return nodes[place].current }
    var cause = nodes[place].lastChange
    if case .tick = record.input { cause = addLink(nil, in: record, after: cause) }
    setCause(cause, at: place, in: record)
    return cause
  }

  private mutating func setCause(_ cause: Position?, at place: Int, in record: EventRecord) {
    nodes[place].current = cause
    nodes[place].currentEvent = record.number
  }

  private mutating func addLink(_ message: MessageKind?, in record: EventRecord, after previous: Position?) -> Position {
    links.append(ChainLink(step: DelayPath.Step(message: message, event: record.number, time: record.time), previous: previous))
    return links.count - 1
  }

  private mutating func place(of node: NodeID) -> Int {
    if let place = nodes.firstIndex(where: { $0.id == node }) { return place }
    nodes.append(NodeChains(id: node))
    return nodes.count - 1
  }
}
