#if RealNodes
  import Raft

  /// Doubles the election timeout with each election that fails, until a leader has committed an entry of its term.
  ///
  /// An election takes two syncs and a round trip, and can never succeed if that exceeds the timeout. The timeout grows by withholding
  /// ticks from Raft, so Raft's settings stay fixed and a recording replays as any other does. A node that cannot reach a majority fails at
  /// the pre-vote and begins no term, so an outage does not delay the election after it.
  ///
  /// Timed leases stay safe. A slower clock only lengthens a follower's promise. It would also lengthen a leader's lease, so a leader gets
  /// every tick once it may have asked for a promise.
  struct ElectionBackoff {
    private static let doublingCountMax: Int = 4
    /// A new leader's heartbeats slow down with its clock, and must still arrive twice within the default election timeout.
    private static let leaderFactorMax: Int = 5

    private let config: Config
    private var term: Term
    /// How many terms this node has entered since it last saw a leader commit.
    private var termCount: Int = 0
    private var withheldTickCount: Int = 0

    init(config: Config, term: Term) {
      self.config = config
      self.term = term
    }

    /// How many elections in a row have failed.
    var failureCount: Int { max(termCount - 1, 0) }

    /// The election timeout, as a multiple of the configured one.
    var factor: Int { 1 << min(failureCount, Self.doublingCountMax) }

    /// Whether `node` gets this tick. Call it once for each tick of the server.
    mutating func allowsTick(of node: RawNode<MemoryStorage>) -> Bool {
      countTerms(of: node)
      withheldTickCount += 1
      if withheldTickCount < slowdown(of: node) { return false }
      withheldTickCount = 0
      return true
    }

    private mutating func countTerms(of node: RawNode<MemoryStorage>) {
      let state: HardState = node.basicStatus.hardState
      if state.term != term { termCount += 1 }
      term = state.term
      if termCount > 0, (try? node.storage.term(at: state.commit)) == term { termCount = 0 }
    }

    private func slowdown(of node: RawNode<MemoryStorage>) -> Int {
      guard factor > 1, let leader: NodeID = node.basicStatus.softState.leader else { return factor }
      // A follower must notice a leader's crash as quickly as ever.
      if leader != config.id { return 1 }
      if config.readOnlyOption == .leaseBased && mayAskForPromises(node) { return 1 }
      // A new leader steps down unless a quorum responds within its first election timeout.
      return min(factor, Self.leaderFactorMax, config.electionTicks / config.heartbeatTicks / 2)
    }

    /// Rule T3: a leader asks only followers that have acknowledged an entry.
    private func mayAskForPromises(_ node: RawNode<MemoryStorage>) -> Bool {
      var isAcknowledged: Bool = false
      node.withProgress { id, progress in if id != config.id && progress.match > 0 { isAcknowledged = true } }
      return isAcknowledged
    }
  }
#endif
