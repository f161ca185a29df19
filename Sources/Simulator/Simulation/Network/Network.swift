import Raft
import RaftCoding
import TextFormats

/// The in-flight messages and the state of every link.
///
/// The network is passive: the cluster removes messages in response to inputs. Messages are kept in delivery order, sorted by due time and
/// then by send order.
package struct Network: Hashable, Sendable {
  /// The messages in flight, in their scheduled delivery order.
  package private(set) var messages = FrontTrimmedArray<InFlightMessage>()
  /// The number of messages sent in the run, including lost messages and duplicates.
  package private(set) var sentCount = 0

  private var latency: Latency
  /// The number of messages sent on each link. The count is an input to the random draws that determine the next message's latency and
  /// whether that message is lost.
  private var carried = LinkTable<UInt64>(repeating: 0)
  /// The scheduled arrival time of the last message sent on each link. The next message is never scheduled before this time, so links are
  /// FIFO unless a simulation input reorders messages.
  private var lastDue = LinkTable<UInt64>(repeating: 0)
  /// The capacity of each link, if it has a limit.
  private let bytesPerSecond: UInt64?
  /// When each link will have transmitted all that was sent on it.
  private var busyUntil = LinkTable<UInt64>(repeating: 0)
  private var cuts = LinkTable<Bool>(repeating: false)
  /// The loss rate of each link, in percent.
  private var losses = LinkTable<Int>(repeating: 0)
  /// The blocked message kinds, in the order they were blocked.
  package private(set) var blocked: [BlockedKind] = []
  private var downNodes: [Bool] = Array(repeating: false, count: LinkTable<Bool>.side)
  private let dropsWhenDown: Bool

  package init(latency: Latency, bytesPerSecond: UInt64? = nil, dropsWhenDown: Bool = false) {
    self.latency = latency
    self.bytesPerSecond = bytesPerSecond
    self.dropsWhenDown = dropsWhenDown
  }
}

extension Network {
  package func isCut(_ link: Link) -> Bool { cuts[link] }

  /// The cut links, sorted.
  package var cutLinks: [Link] { cuts.changedLinks }

  /// Returns whether the message is deliverable now and, if not, why. A held message is reported as held even if its link is also down.
  package func status(of message: InFlightMessage) -> MessageStatus { message.isHeld ? .held : linkStatus(of: message) }

  /// Like `status(of:)`, but ignores whether the message is held. Returns ``MessageStatus/inFlight``, ``MessageStatus/swallowed``,
  /// ``MessageStatus/cutOff`` or ``MessageStatus/receiverDown``.
  package func linkStatus(of message: InFlightMessage) -> MessageStatus {
    if message.isDroppedByLink { return .swallowed }
    if cuts[message.link] { return .cutOff }
    if !blocked.isEmpty && blocked.contains(BlockedKind(link: message.link, kind: message.message.kind)) { return .cutOff }
    return isDown(message.message.to) ? .receiverDown : .inFlight
  }

  private func isDown(_ node: NodeID) -> Bool { Int(node) < downNodes.count && downNodes[Int(node)] }

  /// Returns the message with this number, if it is in flight. Takes linear time.
  package func message(_ number: MessageNumber) -> InFlightMessage? {
    position(of: number).map { messages[$0] }
  }

  /// The earliest message that can be delivered now. Takes time linear in the number of undeliverable messages.
  package var nextDeliverable: InFlightMessage? {
    messages.first { status(of: $0) == .inFlight }
  }

  /// The same, without a copy of the message.
  var nextDelivery: (number: MessageNumber, dueAt: UInt64)? {
    for position in messages.indices where status(of: messages[position]) == .inFlight {
      return (messages[position].number, messages[position].dueAt)
    }
    return nil
  }

  private func position(of number: MessageNumber) -> Int? {
    messages.indices.first { messages[$0].number == number }
  }
}

extension Network {
  /// Enqueues a message. Messages from real nodes (`isReal`) are exempt from random loss, because the recordings show which of them were
  /// lost.
  mutating func send(_ message: Message, from sender: NodeID, at time: UInt64, cause: Cause, event: Int, isReal: Bool = false) {
    sentCount += 1
    let link = Link(from: sender, to: message.to)
    let departure: UInt64 = transmit(message, on: link, at: time)
    let due = max(departure + latency.microseconds(on: link, ordinal: carried[link]), lastDue[link])
    let isDropped =
      !isReal
      && latency.randomness.happens(
        .linkLoss, subject: link.from.value << 8 | link.to.value, ordinal: carried[link], permille: UInt64(losses[link]) * 10)
    let item = InFlightMessage(
      message, number: sentCount, from: sender, sentAt: time, dueAt: due, event: event, cause: cause, isDroppedByLink: isDropped,
      isLostAtRestart: dropsWhenDown && isDown(message.to))
    carried[link] += 1
    lastDue[link] = due
    insert(item)
  }

  /// Queues a message behind the others on its link, and returns when its last byte leaves.
  private mutating func transmit(_ message: Message, on link: Link, at time: UInt64) -> UInt64 {
    guard let bytesPerSecond else { return time }
    busyUntil[link] = max(time, busyUntil[link]) + UInt64(message.wireByteCount) * 1_000_000 / bytesPerSecond
    return busyUntil[link]
  }

  /// Keeps links with a limited capacity from beginning another message before a time.
  mutating func stall(_ links: [Link], until time: UInt64) {
    for link in links { busyUntil[link] = max(busyUntil[link], time) }
  }

  /// Gives the later messages on these links other random delays and losses.
  mutating func skipDraws(_ count: UInt64, on links: [Link]) {
    for link in links { carried[link] += count }
  }

  /// Removes and returns a message so that it can be delivered or dropped.
  package mutating func take(_ number: MessageNumber) -> InFlightMessage? {
    position(of: number).map { take(at: $0) }
  }

  mutating func remove(_ number: MessageNumber) {
    if let position = position(of: number) { messages.remove(at: position) }
  }

  /// Inserts a copy of a message immediately after the original.
  mutating func duplicate(_ number: MessageNumber) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    sentCount += 1
    let copy = messages[position].duplicate(number: sentCount)
    messages.insert(copy, at: position + 1)
    return copy
  }

  mutating func setCount(_ count: InFlightMessage.Count, at position: Int) { messages[position].count = count }

  mutating func setHeld(_ number: MessageNumber, _ isHeld: Bool) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    messages[position].isHeld = isHeld
    return messages[position]
  }

  /// Moves a message to the front or back of the delivery order.
  mutating func reorder(_ number: MessageNumber, to place: ReorderPlace) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    var message = take(at: position)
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

  /// Postpones a message and moves it to its new position in the delivery order.
  mutating func delay(_ number: MessageNumber, by microseconds: UInt64) -> InFlightMessage? {
    guard let position = position(of: number) else { return nil }
    var message = take(at: position)
    message.dueAt += microseconds
    insert(message)
    return message
  }

  /// Cuts or heals links. Returns the links that changed.
  mutating func setCut(_ links: [Link], _ isCut: Bool) -> [Link] {
    let changed = links.filter { cuts[$0] != isCut }
    for link in changed { cuts[link] = isCut }
    return changed
  }

  /// Blocks or unblocks a message kind. Returns the links that changed.
  mutating func setBlocked(_ links: [Link], _ kind: MessageKind, _ isBlocked: Bool) -> [Link] {
    let changed = links.filter { blocked.contains(BlockedKind(link: $0, kind: kind)) != isBlocked }
    for link in changed {
      let one = BlockedKind(link: link, kind: kind)
      if isBlocked { blocked.append(one) } else { blocked.removeAll { $0 == one } }
    }
    return changed
  }

  /// Sets the loss rate of links. Returns the links that changed.
  mutating func setLoss(_ links: [Link], percent: Int) -> [Link] {
    let changed = links.filter { losses[$0] != percent }
    for link in changed { losses[link] = percent }
    return changed
  }

  /// Returns whether the link is cut or has a loss rate of 100%.
  func losesEverything(on link: Link) -> Bool { cuts[link] || losses[link] == 100 }

  package func lossPercent(on link: Link) -> Int { losses[link] }

  /// Returns the link's minimum latency override, if it has one.
  package func ownLatencyMicroseconds(on link: Link) -> UInt64? { latency.own[link] }

  /// Overrides the minimum latency of links, or removes the override if nil.
  mutating func setLatency(_ links: [Link], microseconds: UInt64?) {
    for link in links { latency.own[link] = microseconds }
  }

  /// Whether any link is lossy or has a latency override.
  package var isImpaired: Bool { losses != LinkTable(repeating: 0) || latency.own != LinkTable(repeating: nil) }

  /// Resets the loss rate and latency of every link.
  mutating func restoreLinks() {
    losses = LinkTable(repeating: 0)
    latency.own = LinkTable(repeating: nil)
  }

  /// Unblocks all message kinds. Returns whether any were blocked.
  mutating func unblockAll() -> Bool {
    defer { blocked = [] }
    return !blocked.isEmpty
  }

  mutating func setDown(_ node: NodeID, _ isDown: Bool) {
    while downNodes.count <= Int(node) { downNodes.append(false) }
    downNodes[Int(node)] = isDown
  }

  /// Removes and returns the messages that a node must not receive after its restart.
  mutating func removeLost(atRestartOf node: NodeID) -> [InFlightMessage] {
    guard dropsWhenDown else { return [] }
    let lost: [InFlightMessage] = messages.filter { $0.isLostAtRestart && $0.message.to == node }
    for message in lost { remove(message.number) }
    return lost
  }

  /// Removes and returns the messages that are due but undeliverable. Held messages are kept.
  mutating func removeBlocked(dueBy time: UInt64) -> [InFlightMessage] {
    let positions = positionsOfBlocked(dueBy: time)
    let lost = positions.map { messages[$0] }
    if lost.isEmpty { return [] }
    let numbers: Set<MessageNumber> = Set(lost.map { $0.number })
    messages.removeAll { numbers.contains($0.number) }
    return lost
  }

  /// Returns the positions of the overdue messages that cannot be delivered. This method must not be inlined into a mutating caller,
  /// because the compiler would then copy the network for every message examined.
  @inline(never)
  private func positionsOfBlocked(dueBy time: UInt64) -> [Int] {
    messages.indices.filter { messages[$0].dueAt <= time && !messages[$0].isHeld && linkStatus(of: messages[$0]) != .inFlight }
  }

  /// Inserts a message in due-time order, after any others that are due at the same time.
  private mutating func insert(_ message: consuming InFlightMessage) {
    let position = endOfMessages(dueBy: message.dueAt)
    messages.insert(message, at: position)
  }

  private func endOfMessages(dueBy time: UInt64) -> Int { messages.partitionPoint(where: { $0.dueAt > time }) }

  private mutating func take(at position: Int) -> InFlightMessage {
    let message = messages[position]
    messages.remove(at: position)
    return message
  }

  /// The position of a message that was sent in the current event. Unlike a search by number alone, this does not read the whole queue.
  func position(ofNew number: MessageNumber, on link: Link) -> Int? {
    let end = endOfMessages(dueBy: lastDue[link])
    return (0..<end).last { messages[$0].number == number }
  }
}

/// A message kind that is blocked on one link.
package struct BlockedKind: Hashable, Comparable, Sendable {
  package var link: Link
  package var kind: MessageKind

  /// Orders by link, then by message kind.
  package static func < (left: BlockedKind, right: BlockedKind) -> Bool {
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
    cuts.encode(omitting: false, into: &encoder) { _ in 1 }
    losses.encode(omitting: 0, into: &encoder) { UInt64($0) }
    for isDown in downNodes { encoder.encode(isDown) }
    encoder.encode(blocked.sorted())
    if encoder.omits(.arrivals) { return encoder.encode(unordered: messages) }
    encoder.encode(messages)
    encoder.encode(sentCount)
    carried.encode(omitting: 0, into: &encoder) { $0 }
    lastDue.encode(omitting: 0, into: &encoder) { $0 }
    latency.own.encode(omitting: nil, into: &encoder) { $0 ?? 0 }
  }
}
