import Raft
import Synchronization

/// A compacted copy of a log, which another thread writes while the log itself continues to grow.
final class SuccessorLog: @unchecked Sendable {
  private struct State {
    /// The records that were appended to the current log and have not yet been copied to its replacement.
    var backlog: [LogRecord] = []
    var isAbandoned: Bool = false
    var isReady: Bool = false
  }

  /// The maximum number of passes that copy newly appended records in the background. Copying stops earlier if a pass copies less than
  /// ``remainderByteCountMax``.
  private static let roundCountMax: Int = 8
  private static let remainderByteCountMax: Int = 1 << 20

  /// The index of the snapshot that triggered the compaction.
  let index: LogIndex
  /// Whether this is the newer file of a log that is being split in two. If so, this file's snapshot is first written without its data.
  let isSplit: Bool
  private let path: String
  private let firstLine: [UInt8]
  private let calls: DiskCalls
  private let state: Mutex<State> = Mutex(State())
  /// Only the background thread may access this file until `isReady` is set.
  private var file: LogFile?

  init(index: LogIndex, isSplit: Bool, path: String, firstLine: [UInt8], calls: DiskCalls) {
    (self.index, self.isSplit, self.path, self.firstLine, self.calls) = (index, isSplit, path, firstLine, calls)
  }

  func follow(_ record: LogRecord) { state.withLock { if !$0.isAbandoned { $0.backlog.append(record) } } }

  func abandon() {
    state.withLock { $0 = State(isAbandoned: true) }
    LogFile.remove(path)
  }

  /// Writes the initial records from `image`, then copies most of the records that were appended to the current log in the meantime.
  /// ``finish(adding:)`` copies the rest. Runs on the background thread.
  func write(image: () throws -> [LogRecord]) throws {
    defer { if !state.withLock({ $0.isReady }) { abandon() } }
    let file = try LogFile(path, isNew: true, calls: calls)
    try file.append(firstLine)
    try file.append(image: try image())
    for _ in 0..<Self.roundCountMax {
      let start: Int = file.byteCount
      try copyBacklog(to: file)
      if file.byteCount - start < Self.remainderByteCountMax { break }
    }
    self.file = file
    state.withLock { $0.isReady = !$0.isAbandoned }
  }

  /// Copies the remaining records. Runs on the log's thread.
  ///
  /// - Parameter last: a record to add at the end.
  /// - Returns: the complete and durable file, or nil if ``write(image:)`` has not succeeded.
  func finish(adding last: LogRecord? = nil) throws(SystemError) -> LogFile? {
    guard state.withLock({ $0.isReady }), let file else { return nil }
    if let last { follow(last) }
    // The file's initial records (its image) normally need an end marker. When the log is split, the last `split` record serves as that
    // marker.
    try copyBacklog(to: file, endsImage: !isSplit)
    return file
  }

  private func copyBacklog(to file: LogFile, endsImage: Bool = false) throws(SystemError) {
    let records: [LogRecord] = state.withLock { state in
      defer { state.backlog = [] }
      return state.backlog
    }
    try file.append(image: records)
    if endsImage { try file.endImage() }
    if file.syncedByteCount < file.byteCount { try file.sync() }
  }
}

extension LogFile {
  /// Appends records to the file's image (the initial records, which are written before the file is renamed into place). See ``LogFormat``.
  func append(image records: [LogRecord]) throws(SystemError) {
    for record in records { try appendPaced(LogFormat.record(record, at: byteCount, synced: 0)) }
  }

  /// Marks the end of the image (the file's initial records) by appending an empty write record. A power failure can zero the header of the
  /// next record to be appended. Without the marker, recovery would mistake that record for a damaged part of the image.
  ///
  /// The caller must sync the file before renaming it.
  func endImage() throws(SystemError) { try append(LogFormat.record(.write(StorageWrite()), at: byteCount, synced: byteCount)) }
}
