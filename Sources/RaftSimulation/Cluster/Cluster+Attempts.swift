import Raft

extension Cluster {
  /// Says why an input comes to nothing.
  mutating func noteImpossible(_ reason: String) { draft.add(.impossible(reason: reason)) }

  /// The position of the node that an input names; where there is no such node, that is said.
  mutating func knownPosition(of id: NodeID) -> Int? {
    let position = position(of: id)
    if position == nil { noteImpossible("there is no \(nodeName(id))") }
    return position
  }

  /// Hands an input to a core and carries out what it wants done. An input that the core refuses is a fact, not an end.
  ///
  /// - Parameters:
  ///   - message: the message that the input is, if it is one.
  ///   - bytes: how many bytes of payload are proposed, where it is no message.
  mutating func attempt(
    at position: Int, with message: Message? = nil, proposing bytes: UInt64 = 0,
    _ input: (inout RawNode<MemoryStorage>) throws(RaftError) -> Void
  ) {
    do throws(RaftError) {
      try input(&nodes[position].raft!.raw)
    } catch {
      collectDecisions(at: position)
      let denial = settings.recordsDecisions ? denial(for: error, at: position, message, proposing: bytes) : nil
      draft.add(denial.map { .denied(nodes[position].id, $0) } ?? .refused(nodes[position].id, reason: error.description))
    }
    pump(at: position)
  }

  /// What a core's error means here, as far as that is known.
  private mutating func denial(for error: RaftError, at position: Int, _ message: Message?, proposing bytes: UInt64) -> Denial? {
    switch error {
    case .proposalDropped(let refusal):
      inspect(position) { [isHeld = nodes[position].isApplicationHeld] node in
        node.replica.denial(
          for: refusal, proposing: message?.entries.reduce(0) { $0 + UInt64($1.data.count) } ?? bytes, isApplicationHeld: isHeld)
      } ?? nil
    case .stepPeerNotFound: message.map { .stranger($0.from) }
    case .malformedMessage: message.flatMap { mismatch(of: $0, at: position) }
    case .halted: .halted
    default: nil
    }
  }

  /// How a message does not fit what the node holds. Nodes that keep to the rules send no such message, so a disk has lost something.
  mutating func mismatch(of message: Message, at position: Int) -> Denial? {
    let id = nodes[position].id
    guard let (committed, last, term) = inspect(position, { ($0.replica.log.committed, $0.replica.log.lastIndex, $0.replica.term) }),
      // What a leader of an older term sends may differ, and is not taken for its term alone.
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
