/// Settings for a ``FlightRecorder``.
public struct RecorderOptions: Sendable {
  /// The number of inputs between state summaries (term, indexes, role and timers), which are used to verify a replay. An input
  /// that answers a read is always followed by a summary.
  public var inputsPerMark = 32
  /// How application payloads are recorded.
  public enum Payloads: Sendable {
    /// Records payloads in full.
    case kept
    /// Records only the length and a hash of each payload. Anyone with the recording can see which payloads are equal and can check whether
    /// a guess matches a payload, but can't otherwise recover the contents.
    case hashed
  }

  /// The maximum total size of a node's files, in bytes. The oldest files are deleted first. Each file starts with the node's complete
  /// state, including the contents of its storage, so set this limit to several times the size of that state.
  ///
  /// The recorder also leaves this much space free on its disk, up to 256 MiB. It deletes its files and pauses if necessary.
  public var bytesMax = 256 << 20
  /// The payload rate, in bytes per second, above which recording to files pauses, or nil for no limit. At high rates, recording would slow
  /// the node down and reach ``bytesMax`` within seconds. A burst of up to three seconds' worth of payloads at this rate is still recorded.
  public var payloadBytesPerSecondMax: Int?
  /// How to record the application payloads in proposals, entries and snapshots.
  public var payloads = Payloads.kept
  /// Returns the wall-clock time in microseconds since the Unix epoch. If nil, the system clock is used. When recordings are merged,
  /// timestamps determine the order of events that are not causally related.
  public var clock: (@Sendable () -> UInt64)?
  /// Called when recording fails, for example because the disk is full, and again when it resumes. The node keeps running either way.
  public var report: (@Sendable (String) -> Void)?
  /// Returns the free space on the disk of a directory. Tests replace it.
  package var freeByteCount: @Sendable (_ directory: String) -> Int? = FileCalls.freeByteCount

  /// Creates the default options.
  public init() {}
}
