#if RealNodes
  /// Limits how fast a leader's log grows while a follower catches up. Without a limit, the leader might compact its log again before the
  /// follower has loaded the snapshot, so the follower would need one snapshot after another.
  struct WriteThrottle {
    /// The maximum number of ticks by which a batch that exceeds the write budget can delay the next batch.
    private static let debtTicksMax: Int = 5

    /// How many more bytes may be written in this tick, or nil while writes are not limited.
    private var budget: Int?

    var isExhausted: Bool { budget.map { $0 <= 0 } ?? false }

    /// - Parameter bytesPerTick: the limit, or nil for none.
    mutating func tick(bytesPerTick: Int?) {
      budget = bytesPerTick.map { [budget] in max(min(budget ?? 0, 0), -Self.debtTicksMax * $0) + $0 }
    }

    mutating func spend(_ byteCount: @autoclosure () -> Int) { if let left: Int = budget { budget = left - byteCount() } }
  }
#endif
