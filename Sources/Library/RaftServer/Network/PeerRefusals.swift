#if RealNodes
  import Raft

  /// Why connections to peers have been refused recently, so that errors can name the cause.
  struct PeerRefusals {
    private var refusals: [NodeID: (reason: String, until: Int)] = [:]
    /// How many ticks a refusal stays current. It is longer than the pause between two attempts to connect.
    private let lifetimeTicks: Int

    init(lifetimeTicks: Int) { self.lifetimeTicks = lifetimeTicks }

    var reasons: [NodeID: String] { refusals.mapValues(\.reason) }

    mutating func add(_ reason: String, of peer: NodeID, at tick: Int) { refusals[peer] = (reason, tick + lifetimeTicks) }

    mutating func connected(to peer: NodeID) { refusals[peer] = nil }

    mutating func expire(at tick: Int) { if !refusals.isEmpty { refusals = refusals.filter { $0.value.until > tick } } }
  }
#endif
