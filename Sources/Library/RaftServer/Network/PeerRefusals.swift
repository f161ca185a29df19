#if RealNodes
  import Raft

  /// Why connections to peers have been refused recently, so that errors can name the cause.
  struct PeerRefusals {
    private var refusals: [NodeID: (reason: String, since: Int, until: Int)] = [:]
    /// How many ticks a refusal stays current. It is longer than the pause between two attempts to connect.
    private let lifetimeTicks: Int

    init(lifetimeTicks: Int) { self.lifetimeTicks = lifetimeTicks }

    var reasons: [NodeID: String] { refusals.mapValues(\.reason) }

    /// Records a refusal, and returns for how many ticks it has persisted.
    mutating func add(_ reason: String, of peer: NodeID, at tick: Int) -> Int {
      let since: Int = refusals[peer].flatMap { $0.reason == reason ? $0.since : nil } ?? tick
      refusals[peer] = (reason, since, tick + lifetimeTicks)
      return tick - since
    }

    mutating func connected(to peer: NodeID) { refusals[peer] = nil }

    mutating func expire(at tick: Int) { if !refusals.isEmpty { refusals = refusals.filter { $0.value.until > tick } } }
  }
#endif
