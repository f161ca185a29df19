/// Reads waiting for a quorum to confirm the leadership (Raft thesis, section 6.4; etcd/raft's `read_only.go`).
///
/// Each read gets a sequence number. Heartbeats carry the highest one, and acknowledging a number also acknowledges all lower ones, so a
/// lost heartbeat delays reads only until the next heartbeat.
package struct ReadOnlyRequests: Hashable, Sendable {
  package struct Pending: Hashable, Sendable {
    /// The sequence number used in heartbeats and their responses.
    package var number: UInt64
    package var request: Message
    /// The commit index when the request arrived.
    package var index: LogIndex
  }

  struct Acknowledgement: Hashable, Sendable {
    var node: NodeID
    var number: UInt64
  }

  /// The pending reads, oldest first.
  package internal(set) var pending = FrontTrimmedArray<Pending>()
  var number: UInt64 = 0
  var acknowledgements: [Acknowledgement] = []

  /// Adds a read request with the given read index.
  mutating func add(_ request: Message, index: LogIndex) {
    number += 1
    pending.append(Pending(number: number, request: request, index: index))
  }

  /// The context for the next heartbeat: the highest pending sequence number, or empty if no read is pending.
  var context: [UInt8] {
    guard let last = pending.last else { return [] }
    return (0..<8).map { UInt8(truncatingIfNeeded: last.number >> (56 - 8 * $0)) }
  }

  /// Decodes the sequence number from a heartbeat context, or returns nil if the context is malformed.
  package static func number(in context: [UInt8]) -> UInt64? {
    context.count == 8 ? context.reduce(0) { $0 << 8 | UInt64($1) } : nil
  }

  /// Records that `node` acknowledged a heartbeat with this sequence number. Numbers that were never issued are ignored.
  mutating func acknowledge(_ node: NodeID, number acknowledged: UInt64) {
    guard acknowledged <= number else { return }
    if let position = acknowledgements.firstIndex(where: { $0.node == node }) {
      acknowledgements[position].number = max(acknowledgements[position].number, acknowledged)
    } else {
      acknowledgements.append(Acknowledgement(node: node, number: acknowledged))
    }
  }

  /// The highest sequence number that `node` has acknowledged.
  package func acknowledged(by node: NodeID) -> UInt64 { acknowledgements.first { $0.node == node }?.number ?? 0 }

  /// Removes and returns the reads up to `number`, oldest first.
  mutating func release(through number: UInt64) -> [Pending] {
    let count = pending.firstIndex { $0.number > number } ?? pending.count
    let released = Array(pending[..<count])
    pending.removeFirst(count)
    return released
  }
}
