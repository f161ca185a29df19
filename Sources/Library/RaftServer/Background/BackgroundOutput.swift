#if RealNodes
  import Dispatch
  import Logging
  import Synchronization

  #if canImport(Darwin)
    import Darwin
  #elseif canImport(Musl)
    import Musl
  #else
    import Glibc
  #endif

  /// Writes lines on a background thread, so that a pipe that nobody reads, or a stopped terminal, never blocks the caller.
  ///
  /// Up to 1 MiB waits to be written. Further lines are dropped and counted. When the process exits, it waits up to a second for the rest.
  public final class BackgroundOutput: TextOutputStream, Sendable {
    private struct State {
      var waitingByteCount: Int = 0
      var droppedCount: Int = 0
      /// How many of the dropped lines the output has been told about.
      var reportedCount: Int = 0
    }

    /// The process's standard output.
    public static let standardOutput: BackgroundOutput = {
      atexit { BackgroundOutput.standardOutput.flush() }
      return BackgroundOutput(descriptor: STDOUT_FILENO)
    }()

    /// The process's standard error.
    public static let standardError: BackgroundOutput = {
      atexit { BackgroundOutput.standardError.flush() }
      return BackgroundOutput(descriptor: STDERR_FILENO)
    }()

    private static let waitingByteCountMax: Int = 1 << 20

    private let descriptor: Int32
    private let queue = DispatchQueue(label: "raft.output")
    private let state: Mutex<State> = Mutex(State())

    init(descriptor: Int32) { self.descriptor = descriptor }

    /// Makes swift-log write to ``standardError``, in its usual format. Call this once, before any logger is created, in place of
    /// `LoggingSystem.bootstrap`.
    public static func bootstrapLogging() { LoggingSystem.bootstrap { StreamLogHandler(label: $0, stream: standardError) } }

    /// How many lines were dropped, because too much was waiting or the write failed.
    public var droppedLineCount: Int { state.withLock { $0.droppedCount } }

    /// Queues a line, which must end with its newline.
    public func write(_ line: String) {
      let hasRoom: Bool = state.withLock { state in
        guard state.waitingByteCount < Self.waitingByteCountMax else {
          state.droppedCount += 1
          return false
        }
        state.waitingByteCount += line.utf8.count
        return true
      }
      if hasRoom { queue.async { self.writeQueued(line) } }
    }

    private func writeQueued(_ line: String) {
      let isWritten: Bool = writeAll(line, to: descriptor)
      let unreportedCount: Int = state.withLock { state in
        state.waitingByteCount -= line.utf8.count
        if !isWritten { state.droppedCount += 1 }
        guard isWritten && state.waitingByteCount == 0 else { return 0 }
        defer { state.reportedCount = state.droppedCount }
        return state.droppedCount - state.reportedCount
      }
      if unreportedCount > 0 { _ = writeAll("lines dropped because this output did not accept them: \(unreportedCount)\n", to: descriptor) }
    }

    private func flush() {
      let done = DispatchSemaphore(value: 0)
      queue.async { done.signal() }
      _ = done.wait(timeout: .now() + .seconds(1))
    }
  }

  /// Bypasses C's streams, since `exit` may wait for the lock of a stream that is blocked.
  private func writeAll(_ text: String, to descriptor: Int32) -> Bool {
    var rest: ArraySlice<UInt8> = ArraySlice(text.utf8)
    while !rest.isEmpty {
      let count: Int = rest.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
      if count < 0 && errno == EINTR { continue }
      if count <= 0 { return false }
      rest = rest.dropFirst(count)
    }
    return true
  }
#endif
