#if RealNodes
  /// Chooses the track for a follower's proposals based on each track's latency. The caller measures the latency, so this type never reads
  /// a clock.
  struct TrackChooser {
    private enum Basis { case warmingUp, measured, queue, largeValue }

    /// A track's latency is the median of this many recent samples.
    private static let sampleCountMax: Int = 11
    private static let sampleCountMin: Int = 3
    /// Once every `probeInterval` samples, a batch is sent on the non-preferred track to keep that track's latency estimate up to date.
    private static let probeInterval: Int = 128
    /// If more than this many proposals are pending, the classic track is used. Under such load, throughput matters most, and the classic
    /// track needs fewer messages and disk syncs.
    private static let waitingCountMax: Int = 8
    /// How many ticks to stay on the classic track after too many proposals were pending.
    private static let queueTicks: Int = 20
    /// Larger batches use the classic track, because the fast track sends each value several times.
    private static let valueByteCountMax: Int = 64 << 10

    private var fast: [Duration] = []
    private var classic: [Duration] = []
    private var prefersFast: Bool = false
    private var samplesSinceProbe: Int = 0
    private var queueEndsAt: Int = 0
    private var basis: Basis = .warmingUp

    /// Whether to measure the latest proposal's latency. False if that latency would not be comparable with the other measurements.
    var wantsSample: Bool { basis == .warmingUp || basis == .measured }

    /// Whether proposals have been queueing recently.
    var isUnderLoad: Bool { basis == .queue }

    /// Returns whether the next batch should use the fast track.
    ///
    /// - Parameters:
    ///   - waitingCount: the number of pending local proposals, including the batch.
    ///   - byteCount: the size of the batch.
    ///   - tick: the current time.
    mutating func choose(waitingCount: Int, byteCount: Int, at tick: Int) -> Bool {
      if waitingCount > Self.waitingCountMax { queueEndsAt = tick + Self.queueTicks }
      if tick < queueEndsAt {
        basis = .queue
      } else if byteCount > Self.valueByteCountMax {
        basis = .largeValue
      } else {
        basis = min(fast.count, classic.count) < Self.sampleCountMin ? .warmingUp : .measured
      }
      guard basis == .measured, samplesSinceProbe >= Self.probeInterval - 1 else { return isFast }
      samplesSinceProbe = -1
      return !isFast
    }

    mutating func record(_ latency: Duration, isFast: Bool) {
      let samples: [Duration] = (isFast ? fast : classic).suffix(Self.sampleCountMax - 1) + [latency]
      if isFast { fast = samples } else { classic = samples }
      samplesSinceProbe += 1
      guard let fastLatency: Duration = Self.median(fast), let classicLatency: Duration = Self.median(classic) else { return }
      // The fast track needs more messages and disk syncs, so switch to it only if it is more than 10% faster. Switch back to the classic
      // track only when the fast track becomes the slower of the two.
      prefersFast = prefersFast ? fastLatency <= classicLatency : fastLatency * 10 < classicLatency * 9
    }

    /// Starts measuring both tracks again.
    mutating func discardSamples() {
      fast = []
      classic = []
      prefersFast = false
    }

    private var isFast: Bool { basis == .measured ? prefersFast : basis == .warmingUp && fast.count < Self.sampleCountMin }

    var choice: TrackChoice {
      let reason: String =
        switch basis {
        case .warmingUp: "measuring both tracks"
        case .measured: "fast takes \(Self.text(fast)), classic \(Self.text(classic))"
        case .queue: "proposals are queueing"
        case .largeValue: "the last proposal was larger than \(Self.valueByteCountMax >> 10) KiB"
        }
      return TrackChoice(isFast: isFast, reason: reason)
    }

    private static func median(_ samples: [Duration]) -> Duration? {
      samples.count < sampleCountMin ? nil : samples.sorted()[samples.count / 2]
    }

    private static func text(_ samples: [Duration]) -> String {
      let tenths = Int((median(samples) ?? .zero) / .microseconds(100) + 0.5)
      return "\(tenths / 10).\(tenths % 10) ms"
    }
  }
#endif
