import Raft
import Simulation

/// The commands that act on individual messages in flight.
extension Command {
  static let messages: [Verb] = [deliver.verb, drop.verb, duplicate.verb, hold.verb, release.verb, reorder.verb, delay.verb]

  package static let deliver = TypedVerb(
    "deliver",
    .messages { @Sendable cluster, item in
      if item.isDroppedByLink { return "message \(item.number) is lost: the link \(item.link) is lossy" }
      if cluster.network.linkStatus(of: item) == .cutOff { return "message \(item.number) is cut off: the link \(item.link) is cut" }
      let isUp = cluster.node(item.message.to)?.isAlive == true
      return isUp ? nil : "message \(item.number) cannot arrive: \(nodeName(item.message.to)) is down"
    }, help: "delivers the message", codes: 5, isForOneRun: true, isSpontaneous: true, input: Input.deliver
  ) { if case .deliver(let number) = $0 { number } else { nil } }

  package static let drop = TypedVerb(
    "drop", .messages(), help: "drops the message", codes: 6, isForOneRun: true, input: Input.drop
  ) { if case .drop(let number) = $0 { number } else { nil } }

  package static let duplicate = TypedVerb(
    "duplicate", .messages(), help: "duplicates the message", codes: 7, isForOneRun: true, input: Input.duplicate
  ) { if case .duplicate(let number) = $0 { number } else { nil } }

  package static let hold = TypedVerb(
    "hold", .messages { @Sendable _, item in item.isHeld ? "message \(item.number) is already held back" : nil },
    help: "holds the message back until it is released", codes: 8, isForOneRun: true, input: Input.hold
  ) { if case .hold(let number) = $0 { number } else { nil } }

  package static let release = TypedVerb(
    "release", .messages { @Sendable _, item in item.isHeld ? nil : "message \(item.number) is not held back" },
    help: "releases a held message", codes: 9, isForOneRun: true, input: Input.release
  ) { if case .release(let number) = $0 { number } else { nil } }

  package static let reorder = TypedVerb(
    "reorder", Pair(.message, .firstOrLast), help: "moves the message to the front or back of the queue", codes: 10, 11, isForOneRun: true,
    input: Input.reorder
  ) { if case .reorder(let number, let place) = $0 { (number, place) } else { nil } }

  package static let delay = TypedVerb(
    "delay", Pair(.message, .delay), help: "delays the message", codes: 30, isForOneRun: true, input: Input.delay
  ) { if case .delay(let number, let microseconds) = $0 { (number, microseconds) } else { nil } }
}
