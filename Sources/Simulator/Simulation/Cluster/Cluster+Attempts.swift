import Raft

extension Cluster {
  /// Records in the current event that its input could not be applied, and why.
  mutating func noteImpossible(_ reason: String, isCompactionLimit: Bool = false) {
    draft.add(.impossible(reason: reason, isCompactionLimit: isCompactionLimit))
  }

  /// Returns the node's position in `nodes`. If the node does not exist, records that the input could not be applied and returns nil.
  mutating func knownPosition(of id: NodeID) -> Int? {
    let position = position(of: id)
    if position == nil { noteImpossible("there is no \(nodeName(id))") }
    return position
  }

  /// Passes an input to a node and processes each resulting `Ready`. If the node throws, the error is recorded in the current event and the
  /// simulation continues.
  ///
  /// - Parameters:
  ///   - item: The message that the `input` closure passes to the node, if any.
  ///   - bytes: The size of the proposed payload, if the input is not a message.
  mutating func attempt(
    at position: Int, with item: InFlightMessage? = nil, proposing bytes: UInt64 = 0,
    _ input: (inout RawNode<MemoryStorage>) throws(RaftError) -> Void
  ) {
    give(to: position, with: item, proposing: bytes, input)
    pump(at: position)
  }

  /// The same, but it leaves the `Ready`s to the caller.
  mutating func give(
    to position: Int, with item: InFlightMessage? = nil, proposing bytes: UInt64,
    _ input: (inout RawNode<MemoryStorage>) throws(RaftError) -> Void
  ) {
    do throws(RaftError) {
      try input(&nodes[position].raft!.raw)
    } catch {
      collectDecisions(at: position)
      let rejection = settings.recordsDecisions ? rejectionReason(for: error, at: position, item?.message, proposing: bytes) : nil
      draft.add(rejection.map { .denied(nodes[position].id, $0) } ?? .refused(nodes[position].id, reason: error.description))
    }
  }

  /// Translates a Raft error into a more specific reason to show to the user. Returns nil if there is none.
  private mutating func rejectionReason(for error: RaftError, at position: Int, _ message: Message?, proposing bytes: UInt64)
    -> RejectionReason?
  {
    switch error {
    case .proposalDropped(let refusal):
      inspect(position) { [isHeld = nodes[position].isApplicationHeld] node in
        node.replica.rejectionReason(
          for: refusal, proposing: message?.entries.reduce(0) { $0 + UInt64($1.data.count) } ?? bytes, isApplicationHeld: isHeld)
      } ?? nil
    case .stepPeerNotFound: message.map { .stranger($0.from) }
    case .malformedMessage: message.flatMap { mismatch(of: $0, at: position) }
    case .halted, .halting: message.flatMap { $0.kind == .heartbeat ? mismatch(of: $0, at: position) : nil } ?? .halted
    default: nil
    }
  }

  /// Explains how a message contradicts the node's log. Correct nodes never send such a message, so a disk must have lost data.
  mutating func mismatch(of message: Message, at position: Int) -> RejectionReason? {
    let id = nodes[position].id
    guard let (committed, last, term) = inspect(position, { ($0.replica.log.committed, $0.replica.log.lastIndex, $0.replica.term) }),
      // A message from an older term may legitimately conflict with the log. The node rejects such a message anyway, as its term is stale.
      message.term >= term
    else { return nil }
    let fault = diskFaults.last { $0.node == id }
    switch message.kind {
    case .heartbeat where message.commit > last: return .logLost(commit: message.commit, last: last, fault)
    case .appendResponse where message.index > last:
      return .acknowledgedBeyond(index: message.index, last: last, by: message.from, fault)
    case .append:
      let differing = inspect(position) { node in
        message.entries.first { $0.index <= committed && node.replica.log.entry(at: $0.index)?.term != $0.term }
      }
      guard let entry = differing ?? nil else { return nil }
      return .committedDiffers(index: entry.index, leader: message.from, diskFaults(concerning: [message.from]))
    default: return nil
    }
  }
}
