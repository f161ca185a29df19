#if RealNodes
  /// Tracks which chunks of a snapshot file to request. Chunks may be lost, duplicated or reordered in transit.
  struct SnapshotDownload {
    enum Event: Sendable {
      case tick
      case chunk(offset: Int, bytes: [UInt8])
    }

    /// The most bytes that may be requested at once. Heartbeats use the same connection, so this bounds how long they are delayed.
    private static let windowByteCount: Int = 16 * SnapshotSignal.chunkByteCount

    private let byteCount: Int
    private let retryTicks: Int
    private var inbox: [Int: [UInt8]] = [:]
    private var takenCount: Int = 0
    private var requestedCount: Int = 0
    private var idleTicks: Int = 0

    init(byteCount: Int, retryTicks: Int) { (self.byteCount, self.retryTicks) = (byteCount, retryTicks) }

    var isComplete: Bool { takenCount == byteCount }
    var hasTimedOut: Bool { idleTicks > 10 * retryTicks }

    mutating func handle(_ event: Event) {
      switch event {
      case .tick:
        idleTicks += 1
        if idleTicks % retryTicks == 0 { requestedCount = takenCount }
      case .chunk(let offset, let bytes):
        guard (takenCount..<min(takenCount + Self.windowByteCount, byteCount)).contains(offset),
          offset % SnapshotSignal.chunkByteCount == 0,
          bytes.count == min(SnapshotSignal.chunkByteCount, byteCount - offset)
        else { return }
        inbox[offset] = bytes
        idleTicks = 0
      }
    }

    /// The next chunk in order, if it has arrived.
    mutating func take() -> [UInt8]? {
      guard let bytes: [UInt8] = inbox.removeValue(forKey: takenCount) else { return nil }
      takenCount += bytes.count
      return bytes
    }

    /// The offsets to request now.
    mutating func requests() -> [Int] {
      let end: Int = min(takenCount + Self.windowByteCount, byteCount)
      defer { requestedCount = end }
      return stride(from: max(requestedCount, takenCount), to: end, by: SnapshotSignal.chunkByteCount).filter { inbox[$0] == nil }
    }
  }
#endif
