import Raft

struct TraceMessage: Sendable {
  let report: SendReport
  let position: Int32
  let from: Node
  let to: Node
  /// The kind of message, or nil if neither its type name nor its fields identify it.
  let kind: MessageKind?
  let isNamed: Bool
  /// Whether a `receive` event matches both this message and another sent message, so that it is unclear which one arrived.
  var isAmbiguous: Bool = false
  /// The trace position at which the message was first received, if it was.
  var receivedAt: Int32?
  /// For a reply, the trace position at which its sender received the request, if that is known.
  fileprivate(set) var requestReceivedAt: Int32?
  /// The index of the previous message with the same ID and receiver, if any.
  fileprivate var twin: Int32?

  var details: SendReport.Details { report.details }
  var isAppend: Bool { kind == .append || kind == .heartbeat }
  /// Whether only a leader sends this kind of message.
  var isFromLeader: Bool { isAppend || kind == .snapshot }
  var isPreVote: Bool { kind == .preVote || kind == .preVoteResponse }
  var isReply: Bool { kind?.isResponse == true }
  var isReplyToLeader: Bool { kind == .appendResponse || kind == .heartbeatResponse }
  var isGrant: Bool { kind == .voteResponse && details.granted == true }
  /// Some programs broadcast to every node, the sender included. No rule says how a node must answer itself.
  var isToSelf: Bool { from == to }
  var hasEntries: Bool { details.entryCount.isAbove(0) }
  /// Whether a `receive` event can be matched to this message and no other.
  var isIdentifiable: Bool { report.id != nil && !isAmbiguous }

  /// Whether the message is known to be from an earlier term than the receiver's.
  func isStale(for receiver: NodeState) -> Bool { details.term.isBelow(receiver.term ?? 0) }
}

/// The messages of a run, with each receive matched to its send.
struct MessageTable: Sendable {
  private(set) var messages: PagedArray<TraceMessage> = PagedArray()
  /// For each receive event that matches more than one send event, the number of matching sends, keyed by the receive's trace position.
  private(set) var ambiguousReceives: [Int32: Int] = [:]
  private(set) var unmatchedCount: Int = 0
  private(set) var kinds: Set<MessageKind> = []
  /// Whether replies to appends have a type of their own, so that an append is a request whatever its fields.
  private(set) var namesAppendReplies: Bool = false
  /// For each trace position, the index in `messages` of the message sent or received there, or -1 if there is none.
  private var numbers: [Int32] = []

  init() {}

  init(events: RunEvents, nodes: [Symbol: Node]) {
    var classifier = MessageClassifier()
    for event in events { if case .send(let send) = event.body { classifier.learn(send.type, events.source.symbols) } }
    namesAppendReplies = classifier.namedReplies.contains(.append)
    numbers = Array(repeating: -1, count: events.count)
    var latest: [Int64: (number: Int32, count: Int32)] = [:]
    var early: [(position: Int, key: Int64)] = []
    for position in events.indices {
      let event: ParsedEvent = events[position]
      guard let node = event.node.flatMap({ nodes[$0] }) else { continue }
      switch event.body {
      case .send(let send):
        guard let to = nodes[send.to] else { continue }
        let (kind, isNamed): (MessageKind?, Bool) = classifier.classify(send)
        var message = TraceMessage(report: send, position: Int32(position), from: node, to: to, kind: kind, isNamed: isNamed)
        numbers[position] = Int32(messages.count)
        if let key = send.id.map({ Self.key($0, to) }) {
          let twin: (number: Int32, count: Int32)? = latest[key]
          message.twin = twin?.number
          latest[key] = (numbers[position], (twin?.count ?? 0) + 1)
        }
        if let kind { kinds.insert(kind) }
        messages.append(message)
      case .receive(let id):
        if let sends = latest[Self.key(id, node)] { match(position, sends) } else { early.append((position, Self.key(id, node))) }
      default: break
      }
    }
    // Match the remaining receives now, because a program may print a send after the message has already arrived.
    for (position, key) in early {
      if let sends = latest[key] { match(position, sends) } else { unmatchedCount += 1 }
    }
  }

  private static func key(_ id: Symbol, _ receiver: Node) -> Int64 { id.key(to: Int32(receiver)) }

  mutating func link(replyAt reply: Int32, toRequestReceivedAt request: Int32) {
    messages[Int(numbers[Int(reply)])].requestReceivedAt = request
  }

  func request(of reply: TraceMessage) -> TraceMessage? { reply.requestReceivedAt.flatMap { message(at: $0) } }

  private mutating func match(_ position: Int, _ sends: (number: Int32, count: Int32)) {
    numbers[position] = sends.number
    guard sends.count > 1 else {
      let first: Int32 = messages[Int(sends.number)].receivedAt ?? .max
      messages[Int(sends.number)].receivedAt = min(first, Int32(position))
      return
    }
    ambiguousReceives[Int32(position)] = Int(sends.count)
    var next: Int32? = sends.number
    while let number = next, !messages[Int(number)].isAmbiguous {
      messages[Int(number)].isAmbiguous = true
      next = messages[Int(number)].twin
    }
  }

  /// The message that the event at `position` sends or receives. Nil if a receive event matches several sent messages that are not known to
  /// be identical.
  func message(at position: Int32) -> TraceMessage? {
    guard position >= 0, numbers[Int(position)] >= 0 else { return nil }
    let message: TraceMessage = messages[Int(numbers[Int(position)])]
    return message.isAmbiguous && !message.details.isIDContent && ambiguousReceives[position] != nil ? nil : message
  }
}
