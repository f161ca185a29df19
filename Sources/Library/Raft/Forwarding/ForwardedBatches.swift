/// The leader's record of the forwarded entries that their proposers may not have received yet (rule D4).
struct ForwardedBatches: Hashable, Sendable {
  private struct Proposer: Hashable, Sendable {
    var id: NodeID
    /// In index order.
    var batches = FrontTrimmedArray<ForwardedBatch>()
  }

  private var proposers: [Proposer] = []

  var isEmpty: Bool { proposers.isEmpty }

  /// Records where a forwarded proposal of node `id` was appended. Forgets that node's batches that end before `neededFrom`, since it will
  /// not be sent those entries again.
  mutating func add(_ batch: ForwardedBatch, of id: NodeID, neededFrom: LogIndex) {
    let position: Int = proposers.firstIndex { $0.id == id } ?? proposers.count
    if position == proposers.count { proposers.append(Proposer(id: id)) }
    let obsoleteCount: Int = proposers[position].batches.partitionPoint { $0.lastIndex < neededFrom }
    proposers[position].batches.removeFirst(obsoleteCount)
    proposers[position].batches.append(batch)
  }

  /// Encodes which of the entries in `indexes` node `id` has forwarded, and under which numbers, for the `context` of the append that
  /// brings it those entries.
  func context(for id: NodeID, indexes: Range<LogIndex>) -> [UInt8] {
    guard let proposer: Int = proposers.firstIndex(where: { $0.id == id }) else { return [] }
    var context: [UInt8] = []
    var position: Int = proposers[proposer].batches.partitionPoint { $0.lastIndex < indexes.lowerBound }
    while position < proposers[proposer].batches.count && proposers[proposer].batches[position].firstIndex < indexes.upperBound {
      if context.isEmpty { context.reserveCapacity(ForwardedBatch.usualByteCount) }
      proposers[proposer].batches[position].write(to: &context)
      position += 1
    }
    return context
  }
}

extension ForwardedBatches: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(proposers.count)
    for proposer in proposers {
      encoder.encode(proposer.id)
      encoder.encode(context(for: proposer.id, indexes: 0..<LogIndex.max))
    }
  }
}

extension ForwardedBatches: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&proposers, blank: Proposer(id: noNode)) { archive, proposer in
      archive.serialize(&proposer.id)
      archive.serialize(&proposer.batches, blank: ForwardedBatch(firstNumber: 0, firstIndex: 0, count: 1))
    }
  }
}
