#if RealNodes
  import Raft
  import RaftStorage

  /// A message that servers exchange to coordinate taking and transferring snapshots.
  ///
  /// A signal is encoded in the `context` field of a `readIndexResponse` message, because every transport carries that field and it is
  /// otherwise unused. The receiving server intercepts the message instead of passing it to Raft.
  enum SnapshotSignal {
    /// The sender is taking a snapshot.
    case busy
    case fetch(SnapshotFile, offset: Int, count: Int)
    case chunk(SnapshotFile, offset: Int, bytes: [UInt8])

    /// The largest size of a chunk.
    static let chunkByteCount: Int = 256 << 10

    init?(_ message: Message) {
      guard message.kind == .readIndexResponse, let tag: UInt8 = message.context.first else { return nil }
      let offset = Int(clamping: message.index)
      switch (tag, SnapshotFile(reference: Array(message.context.dropFirst()))) {
      case (1, _): self = .busy
      case (2, let file?) where offset < file.byteCount:
        let count = Int(clamping: message.commit)
        self = .fetch(file, offset: offset, count: min(count, Self.chunkByteCount))
      case (3, let file?): self = .chunk(file, offset: offset, bytes: message.entries.first?.data ?? [])
      default: return nil
      }
    }

    func message(from sender: NodeID, to receiver: NodeID) -> Message {
      var message = Message(kind: .readIndexResponse, to: receiver, from: sender)
      switch self {
      case .busy: message.context = [1]
      case .fetch(let file, let offset, let count):
        message.context = [2] + file.reference
        (message.index, message.commit) = (LogIndex(offset), LogIndex(count))
      case .chunk(let file, let offset, let bytes):
        message.context = [3] + file.reference
        (message.index, message.entries) = (LogIndex(offset), [Entry(data: bytes)])
      }
      return message
    }
  }
#endif
