import Raft

/// A leaky bucket that detects when payloads arrive faster than ``RecorderOptions/payloadBytesPerSecondMax``.
struct PayloadRate {
  /// The bucket holds this many seconds' worth of data at the maximum rate.
  private static let burstSeconds: Double = 3

  private let bytesPerSecondMax: Double
  private var level: Double = 0
  private var drainedAt: UInt64 = 0
  /// Whether the rate limit is exceeded. Set when the bucket fills up, and cleared only once the bucket has drained completely.
  private(set) var isExceeded: Bool = false

  init(bytesPerSecondMax: Int) { self.bytesPerSecondMax = Double(max(bytesPerSecondMax, 1)) }

  /// Counts the payload bytes in an input. `now` is the time in microseconds. It is evaluated only for ticks and inputs with payloads.
  mutating func count(_ input: NodeInput, at now: @autoclosure () -> UInt64) {
    let byteCount: Int
    switch input {
    case .propose(let payloads): byteCount = payloads.reduce(0) { $0 + $1.count }
    case .step(let message) where !message.entries.isEmpty && !message.kind.isLocal: byteCount = Int(message.entries.payloadSizeInBytes)
    case .tick, .tickQuiesced: byteCount = 0
    default: return
    }
    let time: UInt64 = now()
    let seconds: Double = time > drainedAt ? Double(time - drainedAt) / 1e6 : 0
    let capacity: Double = Self.burstSeconds * bytesPerSecondMax
    level = min(max(level - seconds * bytesPerSecondMax, 0) + Double(byteCount), capacity)
    drainedAt = time
    isExceeded = isExceeded ? level > 0 : level >= capacity
  }
}
