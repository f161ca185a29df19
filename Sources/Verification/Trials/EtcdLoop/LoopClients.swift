import Raft

/// The writes and reads that wait at one ``LoopNode``.
struct LoopClients {
  private struct Write {
    let payload: [UInt8]
    let completedBefore: LogIndex
  }

  private var tracker = ProposalTracker()
  private var writes: [UInt64: Write] = [:]
  /// The index that each read must reach, by its context.
  private var reads: [[UInt8]: LogIndex] = [:]
  private var readCount: Int = 0
  private(set) var committedCount: Int = 0

  mutating func noteWrite(_ payload: [UInt8], _ receipt: ProposalReceipt, _ record: LoopRecord) {
    writes[tracker.follow(receipt, payload: payload)] = Write(payload: payload, completedBefore: record.completed)
  }

  /// Returns the context of a new read.
  mutating func beginRead(at node: NodeID, reusingContext: Bool, _ record: LoopRecord) -> [UInt8] {
    readCount += 1
    let context: [UInt8] = reusingContext ? [] : Array("\(node).\(readCount)".utf8)
    reads[context] = record.completed
    return context
  }

  mutating func forgetRequests() {
    tracker = ProposalTracker()
    writes = [:]
    reads = [:]
  }

  mutating func answer(from ready: Ready, _ record: inout LoopRecord) throws(LoopFailure) {
    for (number, outcome) in tracker.outcomes(in: ready) {
      guard let write: Write = writes.removeValue(forKey: number), case .committed(let index) = outcome else { continue }
      try record.noteCommitted(write.payload, at: index, completedBefore: write.completedBefore)
      committedCount += 1
    }
    for state in ready.readStates {
      guard let needed: LogIndex = reads.removeValue(forKey: state.requestContext), state.index < needed else { continue }
      throw LoopFailure("a read is answered at index \(state.index), although index \(needed) was committed before it began")
    }
  }
}
