import Raft

/// Every message on its way, and the links it travels on.
///
/// Nothing here moves by itself: the cluster takes messages out when an input says so. The array is kept in the order of delivery,
/// by the time of arrival and, within it, by the order of sending.
public struct Network: Hashable, Sendable {
  /// The messages in flight, in the order in which play mode would deliver them.
  public private(set) var messages: [InFlightMessage] = []
  /// How many messages were sent in the run, lost ones and copies included.
  public private(set) var sentCount = 0

  private var latency: Latency
  /// How many messages each link has carried: the ordinal of its draws.
  private var carried = LinkTable<UInt64>(repeating: 0)
  /// When the last message on each link arrives: a link keeps order unless a person or a schedule breaks it.
  private var lastDue = LinkTable<UInt64>(repeating: 0)
  private var cuts = LinkTable<Bool>(repeating: false)
  /// How many of 100 messages each link loses.
  private var losses = LinkTable<Int>(repeating: 0)
  /// What does not pass, kind by kind, in the order of blocking.
  public private(set) var blocked: [BlockedKind] = []
  private var downNodes: [Bool] = Array(repeating: false, count: LinkTable<Bool>.side)

  public init(latency: Latency) {
    self.latency = latency
  }
}

extension Network {
  /// Whether messages from `from` to `to` are cut off.
  public func isCut(_ link: Link) -> Bool { cuts[link] }

  /// The directions that are cut, in order.
  public var cutLinks: [Link] {
    var links: [Link] = []
    for from in 1..<NodeID(LinkTable<Bool>.side) {
      for to in 1..<NodeID(LinkTable<Bool>.side) where cuts[Link(from: from, to: to)] { links.append(Link(from: from, to: to)) }
    }
    return links
  }

  /// Whether the message can be delivered now, and if not, why. That it is held goes first.
  public func status(of message: InFlightMessage) -> MessageStatus { message.isHeld ? .held : passage(of: message) }

  /// Whether the message would arrive if a person delivered it now, held or not; if not, why: ``MessageStatus/inFlight``,
  /// ``MessageStatus/swallowed``, ``MessageStatus/cutOff`` or ``MessageStatus/receiverDown``.
  public func passage(of message: InFlightMessage) -> MessageStatus {
    if message.isSwallowed { return .swallowed }
    if cuts[message.link] { return .cutOff }
    if !blocked.isEmpty && blocked.contains(BlockedKind(link: message.link, kind: message.message.kind)) { return .cutOff }
    return downNodes[Int(message.message.to)] ? .receiverDown : .inFlight
  }

  /// The message with this number, if it is in flight. Complexity: linear.
  public func message(_ number: MessageNumber) -> InFlightMessage? {
    position(of: number).map { messages[$0] }
  }

  /// The message that play mode would deliver next. Complexity: linear in the number of undeliverable ones.
  public var nextDeliverable: InFlightMessage? {
    messages.first { status(of: $0) == .inFlight }
  }

  private func position(of number: MessageNumber) -> Int? {
    messages.indices.first { messages[$0].number == number }
  }
}

extension Network {
  /// Takes a message from a node. Whether a link loses that of a real node is not drawn here: the recordings say so.
  mutating func send(_ message: Message, from sender: NodeID, at time: UInt64, cause: Cause, event: Int, isReal: Bool = false) {
    sentCount += 1
    let link = Link(from: sender, to: message.to)
    let due = max(time + latency.microseconds(on: link, ordinal: carried[link]), lastDue[link])
    var item = InFlightMessage(
      number: sentCount, message: message, sentAt: time, dueAt: due, sentByEvent: event, delay: cause.delay + 1, request: cause.request)
    if sender != message.from { item.passedOnBy = sender }
    item.isSwallowed =
      !isReal
      && latency.randomness.happens(
        .linkLoss, subject: link.from.value << 8 | link.to.value, ordinal: carried[link], permille: UInt64(losses[link]) * 10)
    carried[link] += 1
    lastDue[link] = due
    insert(item)
  }

  /// Takes a message out, to deliver or to lose it.
  package mutating func take(_ number: MessageNumber) -> InFlightMessage? {
    position(of: number).map { messages.remove(at: $0) }
  }

  /// The same for whoever has the message already.
  mutating func remove(_ number: MessageNumber) {
    if let position = position(of: number) { messages.remove(at: position) }
  }

  /// Puts a second copy right behind a message.
  mutating func duplicate(_ number: MessageNumber) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    sentCount += 1
    var copy = messages[position]
    copy.copyOf = copy.copyOf ?? copy.number
    copy.number = sentCount
    copy.isHeld = false
    copy.isSwallowed = false
    messages.insert(copy, at: position + 1)
    return copy
  }

  /// Keeps a message back, or lets it go.
  mutating func setHeld(_ number: MessageNumber, _ isHeld: Bool) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    messages[position].isHeld = isHeld
    return messages[position]
  }

  /// Moves a message before or behind all others.
  mutating func reorder(_ number: MessageNumber, to place: ReorderPlace) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    var message = messages.remove(at: position)
    switch place {
    case .first:
      message.dueAt = messages.first?.dueAt ?? message.dueAt
      messages.insert(message, at: 0)
    case .last:
      message.dueAt = messages.last?.dueAt ?? message.dueAt
      messages.append(message)
    }
    return message
  }

  /// Lets a message arrive later, behind those that are due before it then.
  mutating func delay(_ number: MessageNumber, by microseconds: UInt64) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    var message = messages.remove(at: position)
    message.dueAt += microseconds
    insert(message)
    return message
  }

  /// Cuts or mends links; returns those that were not so before.
  mutating func setCut(_ links: [Link], _ isCut: Bool) -> [Link] {
    let changed = links.filter { cuts[$0] != isCut }
    for link in changed { cuts[link] = isCut }
    return changed
  }

  /// Lets messages of a kind pass no more, or again; returns the links for which that is new.
  mutating func setBlocked(_ links: [Link], _ kind: MessageKind, _ isBlocked: Bool) -> [Link] {
    let changed = links.filter { blocked.contains(BlockedKind(link: $0, kind: kind)) != isBlocked }
    for link in changed {
      let one = BlockedKind(link: link, kind: kind)
      if isBlocked { blocked.append(one) } else { blocked.removeAll { $0 == one } }
    }
    return changed
  }

  /// Lets links lose so many of 100 messages from now on; returns those for which that is new.
  mutating func setLoss(_ links: [Link], percent: Int) -> [Link] {
    let changed = links.filter { losses[$0] != percent }
    for link in changed { losses[link] = percent }
    return changed
  }

  /// Whether nothing that leaves from now on will arrive: the link is cut, or loses 100 of 100 messages.
  func losesEverything(on link: Link) -> Bool { cuts[link] || losses[link] == 100 }

  /// How many of 100 messages a link loses.
  public func lossPercent(on link: Link) -> Int { losses[link] }

  /// The least that a message takes on a link, in microseconds, if it was given a latency of its own.
  public func ownLatencyMicroseconds(on link: Link) -> UInt64? { latency.own[link] }

  /// Lets messages take at least so long on links from now on, or, with nil, as long as on all others.
  mutating func setLatency(_ links: [Link], microseconds: UInt64?) {
    for link in links { latency.own[link] = microseconds }
  }

  /// Whether a link loses messages, or has a latency of its own.
  public var isImpaired: Bool { losses != LinkTable(repeating: 0) || latency.own != LinkTable(repeating: nil) }

  /// Lets all links lose nothing, and take as long as they did at first.
  mutating func restoreLinks() {
    losses = LinkTable(repeating: 0)
    latency.own = LinkTable(repeating: nil)
  }

  /// Lets every kind pass again; returns whether one did not.
  mutating func unblockAll() -> Bool {
    defer { blocked = [] }
    return !blocked.isEmpty
  }

  /// Notes that a node is down or up.
  mutating func setDown(_ node: NodeID, _ isDown: Bool) {
    downNodes[Int(node)] = isDown
  }

  /// Removes the messages that could not be delivered when they should have arrived. Held ones stay.
  mutating func removeBlocked(dueBy time: UInt64) -> [InFlightMessage] {
    let positions = positionsOfBlocked(dueBy: time)
    let lost = positions.map { messages[$0] }
    if !lost.isEmpty { messages.removeSubranges(RangeSet(positions, within: messages)) }
    return lost
  }

  /// Not inlined: where it may change, the network is copied for each message that is looked at.
  @inline(never)
  private func positionsOfBlocked(dueBy time: UInt64) -> [Int] {
    messages.indices.filter { messages[$0].dueAt <= time && !messages[$0].isHeld && passage(of: messages[$0]) != .inFlight }
  }

  /// Keeps the array ordered by arrival; a message that arrives with others comes last.
  private mutating func insert(_ message: consuming InFlightMessage) {
    var position = messages.count
    while position > 0 && messages[position - 1].dueAt > message.dueAt { position -= 1 }
    if position == messages.count { messages.append(message) } else { messages.insert(message, at: position) }
  }
}

/// A kind of message that does not pass in a direction.
public struct BlockedKind: Hashable, Comparable, Sendable {
  /// The direction.
  public var link: Link
  /// The kind.
  public var kind: MessageKind

  /// Orders by link, then kind.
  public static func < (left: BlockedKind, right: BlockedKind) -> Bool {
    left.link == right.link ? left.kind.rawValue < right.kind.rawValue : left.link < right.link
  }
}

extension BlockedKind: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    for number in [link.from.value, link.to.value, UInt64(kind.rawValue)] { encoder.encode(number) }
  }
}

extension Network: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    cuts.encode(butFor: false, into: &encoder) { _ in 1 }
    losses.encode(butFor: 0, into: &encoder) { UInt64($0) }
    for isDown in downNodes { encoder.encode(isDown) }
    encoder.encode(blocked.sorted())
    if encoder.omits(.arrivals) { return encoder.encode(unordered: messages) }
    encoder.encode(messages)
    encoder.encode(sentCount)
    carried.encode(butFor: 0, into: &encoder) { $0 }
    lastDue.encode(butFor: 0, into: &encoder) { $0 }
    latency.own.encode(butFor: nil, into: &encoder) { $0 ?? 0 }
  }
}
