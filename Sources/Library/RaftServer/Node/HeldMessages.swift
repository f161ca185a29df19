#if RealNodes
  import Raft

  /// A bounded queue of incoming messages that the node cannot process yet. Raft tolerates delays, so holding a message is always safe.
  struct HeldMessages {
    private static let byteCountMax: Int = 64 << 20

    private var held: [(message: Message, deadline: Int)] = []
    private var byteCount: Int = 0

    var isEmpty: Bool { held.isEmpty }
    var isHalfFull: Bool { byteCount > Self.byteCountMax / 2 }

    mutating func hold(_ message: Message, until deadline: Int) {
      if byteCount > Self.byteCountMax { return }
      held.append((message, deadline))
      byteCount += Self.byteCount(of: message)
    }

    mutating func release() -> [Message] {
      defer { (held, byteCount) = ([], 0) }
      return held.map(\.message)
    }

    mutating func expire(at tick: Int) {
      let count: Int = held.prefix { $0.deadline <= tick }.count
      byteCount -= held[..<count].reduce(0) { $0 + Self.byteCount(of: $1.message) }
      held.removeFirst(count)
    }

    private static func byteCount(of message: Message) -> Int { message.entries.reduce(256) { $0 + $1.data.count } }
  }
#endif
