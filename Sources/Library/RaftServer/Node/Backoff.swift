#if RealNodes
  /// Exponential backoff, in ticks.
  struct Backoff {
    private let delays: ClosedRange<Int>
    private var delay: Int = 0
    private var retryAt: Int = 0

    init(_ delays: ClosedRange<Int>) { self.delays = delays }

    func allowsAttempt(at tick: Int) -> Bool { tick >= retryAt }

    mutating func failed(at tick: Int) {
      delay = min(max(2 * delay, delays.lowerBound), delays.upperBound)
      retryAt = tick + delay
    }

    mutating func succeeded() { (delay, retryAt) = (0, 0) }
  }
#endif
