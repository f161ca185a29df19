import Raft

/// Remembers what led to each event, so that a ``DelayPath`` can be read backwards from it.
///
/// A delivery follows from the event that sent the message, and a completed write from the event that queued it. A timer or a user's
/// action starts a new chain, which for each request continues the delays that it had counted by then.
struct CausalChains: Sendable {
  /// A position in `links`.
  typealias Position = Int

  private struct ChainLink: Sendable {
    let step: DelayPath.Step
    let previous: Position?
    /// A user's action is not a step of any path.
    var isAction: Bool = false
  }

  private struct NodeChains: Sendable {
    let id: NodeID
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
    for sending in record.sent {
      if messageCauses.isEmpty { firstMessage = sending.number }
      // A duplicate has a number of its own, but is not sent.
      while firstMessage + messageCauses.count < sending.number { messageCauses.append(nil) }
      messageCauses.append(cause(at: sending.link.from, in: record))
    }
  }

  /// A request's path to what a node did in the event that was noted last.
  mutating func path(to node: NodeID, in record: EventRecord, of request: CountedDelays) -> DelayPath {
    let end = cause(at: node, in: record)
    var added: [DelayPath.Step] = []
    let keptCount = walk(from: end, for: request) { added.append($0) }
    return DelayPath(steps: Array(request.path.steps[..<keptCount]) + added.reversed())
  }

  /// The number that a message has among a request's delays.
  func delay(of message: MessageNumber, for request: CountedDelays) -> Int {
    var count = 1
    let keptCount = walk(from: cause(ofSending: message), for: request) { step in
      if step.message != nil { count += 1 }
    }
    return count + request.path.steps[..<keptCount].count { $0.message != nil }
  }

  func isSentByTimer(_ message: MessageNumber) -> Bool {
    guard let position = cause(ofSending: message) else { return false }
    return links[position].step.message == nil && !links[position].isAction
  }

  /// Visits a chain's steps backwards, until it begins or joins the steps that the request has counted.
  ///
  /// - Returns: How many of the counted steps come before the visited ones.
  private func walk(
    from end: Position?, for request: CountedDelays, visit: (DelayPath.Step) -> Void
  ) -> Int {
    let counted = request.path.steps
    var keptCount = counted.count
    var next = end
    while let position = next {
      let link = links[position]
      if link.step.event <= request.start { break }
      while keptCount > 0 && counted[keptCount - 1].event > link.step.event { keptCount -= 1 }
      if keptCount > 0 && counted[keptCount - 1].event == link.step.event { return keptCount }
      if !link.isAction { visit(link.step) }
      if link.step.message == nil {
        // Another node's timer had led to nothing yet.
        while keptCount > 0 && counted[keptCount - 1].message == nil { keptCount -= 1 }
        return keptCount
      }
      next = link.previous
    }
    return 0
  }

  private func cause(ofSending message: MessageNumber) -> Position? {
    let offset = message - firstMessage
    return messageCauses.indices.contains(offset) ? messageCauses[offset] : nil
  }

  private mutating func noteDelivery(of item: InFlightMessage, in record: EventRecord) {
    let step = DelayPath.Step(delivering: item, in: record)
    links.append(ChainLink(step: step, previous: cause(ofSending: item.originalNumber)))
    setCause(links.count - 1, at: place(of: item.message.to), in: record)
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
    let step = DelayPath.Step(timerIn: record)
    let isTimer = if case .tick = record.input { true } else { false }
    links.append(ChainLink(step: step, previous: nil, isAction: !isTimer))
    setCause(links.count - 1, at: place, in: record)
    return links.count - 1
  }

  private mutating func setCause(_ cause: Position?, at place: Int, in record: EventRecord) {
    nodes[place].current = cause
    nodes[place].currentEvent = record.number
  }

  private mutating func place(of node: NodeID) -> Int {
    if let place = nodes.firstIndex(where: { $0.id == node }) { return place }
    nodes.append(NodeChains(id: node))
    return nodes.count - 1
  }
}

extension InFlightMessage {
  var originalNumber: MessageNumber { copyOf ?? number }
}
