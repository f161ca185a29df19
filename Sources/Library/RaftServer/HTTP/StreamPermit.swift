#if RealNodes
  import Synchronization

  /// The right to stream a response, until the permit is released. A stream holds a thread and a copy of its source for as long as its client
  /// takes to read it, so the process allows only a few.
  final class StreamPermit: Sendable {
    static let countMax: Int = 64
    private static let count: Atomic<Int> = Atomic(0)

    private init() {}

    deinit { Self.count.subtract(1, ordering: .relaxed) }

    static func take() -> StreamPermit? {
      let isFree: Bool = count.add(1, ordering: .relaxed).newValue <= countMax
      let permit = StreamPermit()
      return isFree ? permit : nil
    }
  }
#endif
