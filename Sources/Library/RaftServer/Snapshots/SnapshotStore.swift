#if RealNodes
  import Raft
  import RaftStorage
  import Synchronization

  /// Stores and loads the serialized state of snapshots. A small state is stored in the snapshot's `data`. A large state is written to a
  /// file, and `data` holds a reference to that file.
  ///
  /// Its methods block the calling thread.
  final class SnapshotStore: Sendable {
    /// The maximum size of a state that is stored inline. Larger states are stored in files.
    static let inlineByteCountMax: Int = 1 << 20

    /// The directory for snapshot files, or nil if the storage has none.
    let directory: String?
    private let isCancelled: Atomic<Bool> = Atomic(false)

    init(directory: String?) { self.directory = directory }

    /// Cancels any save or load in progress, and all later ones, by making them throw.
    func cancel() { isCancelled.store(true, ordering: .relaxed) }

    /// Returns the data for the snapshot at `index`: either the state itself, or a reference to a file that is already durable.
    func save(_ source: ByteSource, at index: LogIndex, inlineByteCountMax: Int) throws -> [UInt8] {
      var inline: [UInt8] = []
      var writer: SnapshotFileWriter?
      try source.forEachChunk { chunk in
        try checkCancellation()
        if writer == nil, let directory, inline.count + chunk.count > inlineByteCountMax {
          writer = try SnapshotFileWriter(index: index, directory: directory)
          try writer?.append(inline)
          inline = []
        }
        if let writer { try writer.append(chunk) } else { inline += chunk }
      }
      try writer?.finish()
      return writer?.contents.reference ?? inline
    }

    /// Reads the serialized state of a snapshot. A file is verified first, unless the caller has just done that.
    func reader(of snapshot: Snapshot, isVerified: Bool = false) throws -> ByteReader {
      guard let file: SnapshotFile = snapshot.file else { return ByteReader(snapshot.data) }
      guard let directory else { throw StartupError("the snapshot refers to a file, but the storage has no snapshot directory") }
      if !isVerified { try file.verify(in: directory) }
      return ByteReader(count: file.byteCount) { range in
        try self.checkCancellation()
        return try file.read(at: range.lowerBound, count: range.count, in: directory)
      }
    }

    func removeFiles(before index: LogIndex) { if let directory { SnapshotFile.removeAll(before: index, in: directory) } }

    func removeFile(referencedBy data: [UInt8]) { if let directory { SnapshotFile(reference: data)?.remove(in: directory) } }

    private func checkCancellation() throws { if isCancelled.load(ordering: .relaxed) { throw CancellationError() } }
  }

  extension Snapshot {
    /// The file that holds the snapshot's state, or nil if the state is stored directly in `data`.
    var file: SnapshotFile? { SnapshotFile(reference: data) }
  }
#endif
