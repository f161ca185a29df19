#if RealNodes
  /// Decides which chunks of a snapshot file to request. Chunks may be lost, duplicated or reordered in transit.
  ///
  /// Heartbeats share the connection, so the window grows only while chunks arrive without queueing. A chunk is requested again when one that
  /// was requested later overtakes it. Silence may be only a pause, so it repeats a single request, at growing intervals.
  struct SnapshotDownload {
    enum Event: Sendable {
      case tick
      case chunk(offset: Int, bytes: [UInt8])
    }

    private struct Request {
      let range: Range<Int>
      let sentAt: Int
      /// The positions of its first and latest transmission in the sequence of all transmissions.
      let firstNumber: Int
      var lastNumber: Int
      var isDue: Bool = false
    }

    private static let chunkByteCountMin: Int = 16 << 10
    private static let windowByteCountMax: Int = 16 * SnapshotSignal.chunkByteCount

    private let byteCount: Int
    private let retryTicks: Int
    private var pending: [Request] = []
    private var inbox: [Int: [UInt8]] = [:]
    private var takenCount: Int = 0
    private var requestedCount: Int = 0
    private var transmissionCount: Int = 0
    private var windowByteCount: Int = 2 * SnapshotDownload.chunkByteCountMin
    private var now: Int = 0
    private var lastArrivalAt: Int = 0
    private var shortestRoundTrip: Int?
    /// The ticks of silence before the first retry, and the number of retries during this silence.
    private var timeoutTicks: Int
    private var retryCount: Int = 0
    private var retryAt: Int

    /// - Parameters:
    ///   - byteCount: the size of the file.
    ///   - retryTicks: the shortest wait before a retry. The longest is 16 times that.
    init(byteCount: Int, retryTicks: Int) {
      (self.byteCount, self.retryTicks) = (byteCount, retryTicks)
      timeoutTicks = retryTicks
      retryAt = timeoutTicks
    }

    var isComplete: Bool { takenCount == byteCount }

    mutating func handle(_ event: Event) {
      switch event {
      case .tick: tick()
      case .chunk(let offset, let bytes): if offset < requestedCount { receive(bytes, at: offset) }
      }
    }

    private mutating func tick() {
      now += 1
      guard now >= retryAt, let oldest: Int = pending.indices.min(by: { pending[$0].lastNumber < pending[$1].lastNumber }) else { return }
      pending[oldest].isDue = true
      retryCount = min(retryCount + 1, 4)
      retryAt = now + min(timeoutTicks << retryCount, 16 * retryTicks)
    }

    private mutating func receive(_ bytes: [UInt8], at offset: Int) {
      let position: Int? = pending.firstIndex { $0.range.lowerBound == offset && $0.range.count == bytes.count }
      let request: Request? = position.map { pending.remove(at: $0) }
      // The first answer to a repeated request says nothing about the link's speed, since it is unknown which transmission it answers.
      if request.map({ $0.firstNumber == $0.lastNumber }) ?? true {
        if let request { adjustWindow(after: request) }
        let expected: Int = max(3 * (now - lastArrivalAt), 2 * (shortestRoundTrip ?? 0))
        timeoutTicks = min(max(expected, timeoutTicks * 3 / 4, retryTicks), 16 * retryTicks)
      }
      (lastArrivalAt, retryCount, retryAt) = (now, 0, now + timeoutTicks)
      guard let request else { return }
      inbox[offset] = bytes
      for other in pending.indices where pending[other].lastNumber < request.firstNumber { pending[other].isDue = true }
    }

    private mutating func adjustWindow(after request: Request) {
      let roundTrip: Int = now - request.sentAt
      let shortest: Int = min(shortestRoundTrip ?? .max, roundTrip)
      shortestRoundTrip = shortest
      let change: Int = roundTrip - shortest <= retryTicks / 2 ? request.range.count : -request.range.count / 2
      windowByteCount = min(max(windowByteCount + change, 2 * Self.chunkByteCountMin), Self.windowByteCountMax)
    }

    /// The next chunk in order, if it has arrived.
    mutating func take() -> [UInt8]? {
      guard let bytes: [UInt8] = inbox.removeValue(forKey: takenCount) else { return nil }
      takenCount += bytes.count
      return bytes
    }

    /// The ranges to request now.
    mutating func requests() -> [Range<Int>] {
      var ranges: [Range<Int>] = []
      for position in pending.indices where pending[position].isDue {
        transmissionCount += 1
        (pending[position].isDue, pending[position].lastNumber) = (false, transmissionCount)
        ranges.append(pending[position].range)
      }
      let size: Int = min(max(windowByteCount / 8, Self.chunkByteCountMin), SnapshotSignal.chunkByteCount)
      while requestedCount < min(byteCount, takenCount + Self.windowByteCountMax),
        pending.isEmpty || pending.reduce(size, { $0 + $1.range.count }) <= windowByteCount
      {
        let range: Range<Int> = requestedCount..<min(requestedCount + size, byteCount)
        (transmissionCount, requestedCount) = (transmissionCount + 1, range.upperBound)
        pending.append(Request(range: range, sentAt: now, firstNumber: transmissionCount, lastNumber: transmissionCount))
        ranges.append(range)
      }
      return ranges
    }
  }
#endif
