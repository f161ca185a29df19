import Raft
import Simulation

/// Recognizes a message in another run, where its number and its index may differ.
struct MessageLikeness: Hashable, Sendable {
  let link: Link
  let kind: MessageKind
  /// The value of the last entry.
  let value: EntryValue?
  /// How many such messages were ahead of it in the queue.
  private var rank: Int = 0

  init(_ item: InFlightMessage, in state: Cluster) {
    link = item.link
    kind = item.message.kind
    value = Self.value(of: item, in: state)
    let ahead = state.network.messages.prefix { $0.number != item.number }
    rank = ahead.count { matches($0, in: state) }
  }

  func number(in state: Cluster) -> MessageNumber? {
    state.network.messages.filter { matches($0, in: state) }.prefix(rank + 1).last?.number
  }

  private func matches(_ item: InFlightMessage, in state: Cluster) -> Bool {
    item.link == link && item.message.kind == kind && Self.value(of: item, in: state) == value
  }

  /// A vote may have only the content ID.
  private static func value(of item: InFlightMessage, in state: Cluster) -> EntryValue? {
    item.message.entries.last.map { state.values.value(of: $0.content) ?? EntryValue($0) }
  }
}

extension Input {
  /// The message that the input acts on.
  var handledMessage: MessageNumber? {
    switch self {
    case .deliver(let number), .drop(let number), .duplicate(let number), .hold(let number), .release(let number): number
    case .reorder(let number, _), .delay(let number, _): number
    default: nil
    }
  }

  /// The same input for another message.
  func handling(_ number: MessageNumber) -> Input {
    switch self {
    case .deliver: .deliver(number)
    case .drop: .drop(number)
    case .duplicate: .duplicate(number)
    case .hold: .hold(number)
    case .release: .release(number)
    case .reorder(_, let place): .reorder(number, place)
    case .delay(_, let microseconds): .delay(number, microseconds: microseconds)
    default: self
    }
  }
}
