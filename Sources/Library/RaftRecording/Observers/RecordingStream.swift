import Raft
import Synchronization

/// Streams a node's recording to an observer, in the same format as the files.
///
/// The node's thread only enqueues records that it has already encoded. Another thread frames and sends them. If the queue overflows, the
/// stream ends and the observer must request a new one, which starts from the node's current state. A slow observer therefore never slows
/// down the node.
package final class RecordingStream: Sendable {
  private enum Part {
    case header(RecordingHeader)
    case records(RecordBatch)
  }

  private struct Waiting {
    var parts: [Part] = []
    var byteCount = 0
    var isOver = false
  }

  private let waiting = Mutex(Waiting())
  /// The framing and checksum state. Only the sending thread accesses it.
  private let frames = Mutex(RecordFrames())
  private let byteCountMax: Int
  private let onData: @Sendable () -> Void

  /// Creates a stream.
  ///
  /// - Parameters:
  ///   - byteCountMax: The maximum size of the queued records, not counting the header.
  ///   - onData: Called when data is available or the stream ends. It runs on the node's thread, so it must return quickly.
  package init(byteCountMax: Int, onData: @escaping @Sendable () -> Void) {
    self.byteCountMax = byteCountMax
    self.onData = onData
  }

  /// Returns the bytes to send next, which may be empty, or nil if the stream has ended.
  package func next() -> [UInt8]? {
    let (parts, isOver) = waiting.withLock { waiting in
      defer { (waiting.parts, waiting.byteCount) = ([], 0) }
      return (waiting.parts, waiting.isOver)
    }
    if isOver { return nil }
    return frames.withLock { frames in
      var bytes: [UInt8] = []
      for part in parts {
        switch part {
        case .header(let header):
          var writer = RecordWriter(hashesPayloads: header.hashesPayloads)
          RecordingHeader.write(header, to: &writer)
          bytes = RecordingFormat.magic
          frames.append(writer.bytes)
        case .records(let batch): frames.append(batch)
        }
        bytes += frames.bytes
        frames.removeAll()
      }
      return bytes
    }
  }

  /// Ends the stream and discards any queued data.
  package func end() {
    waiting.withLock { $0 = Waiting(isOver: true) }
    onData()
  }

  /// Starts the stream with the node's current state.
  func begin(with header: RecordingHeader) {
    waiting.withLock { if !$0.isOver { $0.parts = [.header(header)] } }
    onData()
  }

  /// Enqueues a batch of records.
  ///
  /// - Returns: Whether the stream is still open.
  func take(_ batch: RecordBatch) -> Bool {
    let (isOver, shouldNotify) = waiting.withLock { waiting in
      if waiting.isOver { return (true, false) }
      if waiting.byteCount + batch.bytes.count > byteCountMax {
        waiting = Waiting(isOver: true)
        return (true, true)
      }
      waiting.parts.append(.records(batch))
      waiting.byteCount += batch.bytes.count
      return (false, waiting.parts.count == 1)
    }
    if shouldNotify { onData() }
    return !isOver
  }
}
