/// The cost of moving the same messages in the same rounds with no protocol logic. This is a lower bound for any implementation in this
/// driver.
///
/// The loop mirrors `CoreDriver`'s. Each node reads every field of each message in its inbox, in order. Wherever the real node handled its
/// `Ready`s, the dummy node queues the same number of messages for the same receivers. These messages are drained like those of a `Ready`,
/// and copied into inboxes that grow as the driver's do.
enum MessageFloor {
  /// An 80-byte message, about the size of a typical Raft message without entries.
  private struct DummyMessage {
    var to: UInt64
    var from: UInt64
    var numbers: (UInt64, UInt64, UInt64, UInt64, UInt64, UInt64, UInt64, UInt64)
  }

  /// A node that sums the fields that it reads, so that the optimizer can't eliminate the reads.
  private struct Node {
    var id: UInt64
    var sum: UInt64 = 0
    private var outgoing: [DummyMessage] = []
    private var outgoingCountLast = 0

    init(id: UInt64) { self.id = id }

    @inline(never)
    mutating func step(_ parcel: DummyMessage) {
      let numbers = parcel.numbers
      sum &+= parcel.to ^ parcel.from ^ numbers.0 ^ numbers.1 ^ numbers.2 ^ numbers.3 ^ numbers.4 ^ numbers.5 ^ numbers.6 ^ numbers.7
    }

    @inline(never)
    mutating func send(to receiver: UInt64) {
      if outgoing.capacity == 0 { outgoing.reserveCapacity(outgoingCountLast) }
      outgoing.append(DummyMessage(to: receiver, from: id, numbers: (sum, receiver, id, sum, receiver, id, sum, receiver)))
    }

    mutating func ready() -> [DummyMessage] {
      var ready: [DummyMessage] = []
      outgoingCountLast = outgoing.count
      swap(&ready, &outgoing)
      return ready
    }
  }

  /// Returns the CPU time needed to replay `traffic`.
  static func nanoseconds(nodes count: Int, traffic: Traffic) -> UInt64 {
    var nodes = (0..<count).map { Node(id: UInt64($0)) }
    var inboxes: [[DummyMessage]] = Array(repeating: [], count: count)
    var outboxes = inboxes
    var turn = 0
    var sent = 0
    let meter = Meter()
    while turn < traffic.turns.count {
      for position in nodes.indices {
        for parcel in inboxes[position].indices { nodes[position].step(inboxes[position][parcel]) }
        inboxes[position].removeAll(keepingCapacity: true)
        for _ in 0..<2 {
          for _ in 0..<traffic.turns[turn] {
            nodes[position].send(to: UInt64(traffic.receivers[sent]))
            sent += 1
          }
          turn += 1
          for parcel in nodes[position].ready() { outboxes[Int(parcel.to)].append(parcel) }
        }
      }
      swap(&inboxes, &outboxes)
    }
    let nanoseconds = meter.nanoseconds
    precondition(nodes.reduce(0) { $0 &+ $1.sum } != 1, "the sums are checked so that the optimizer keeps the reads")
    return max(nanoseconds, 1)
  }
}
