/// What only a leader has, from the moment it is elected until it steps down.
package struct Leadership: Hashable, Sendable {
  /// Whom the leadership is being transferred to, or `noNode`.
  package var transferee: NodeID = noNode
  /// A configuration change may be in the log, unapplied, up to this index.
  package var pendingConfIndex: LogIndex
  /// The payload bytes of the uncommitted tail.
  package private(set) var uncommittedSize: UInt64 = 0
  /// Ticks since the last heartbeat.
  var heartbeatElapsed = 0
  /// Reads that wait for a quorum's confirmation.
  package var readOnly = ReadOnlyRequests()
  /// The index of the snapshot that a member cannot take, once a newer one was asked for; else 0.
  var snapshotOutgrown: LogIndex = 0
  /// The fast track's part.
  package var fast: FastLeadership

  init(pendingConfIndex: LogIndex, noop: LogIndex) {
    self.pendingConfIndex = pendingConfIndex
    fast = FastLeadership(noop: noop)
  }

  /// Whether payload bytes fit into the uncommitted tail. A single proposal always does, and empty ones always do.
  func admits(_ size: UInt64, sizeMax: UInt64) -> Bool { uncommittedSize == 0 || size == 0 || uncommittedSize + size <= sizeMax }

  /// Counts payload bytes into the uncommitted tail.
  mutating func increaseUncommittedSize(by size: UInt64) { uncommittedSize += size }

  /// Takes applied payload bytes out of the uncommitted tail; those of earlier leaders were never counted.
  mutating func reduceUncommittedSize(by size: UInt64) { uncommittedSize -= min(uncommittedSize, size) }
}

extension Leadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(transferee)
    encoder.encode(pendingConfIndex)
    encoder.encode(uncommittedSize)
    encoder.encode(heartbeatElapsed)
    encoder.encode(readOnly)
    encoder.encode(fast)
    if snapshotOutgrown > 0 { encoder.encode(snapshotOutgrown) }
  }
}

extension Leadership: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&transferee)
    archive.pass(counter: &pendingConfIndex)
    archive.pass(counter: &uncommittedSize)
    archive.pass(natural: &heartbeatElapsed)
    archive.pass(&readOnly)
    archive.pass(&fast)
  }
}
