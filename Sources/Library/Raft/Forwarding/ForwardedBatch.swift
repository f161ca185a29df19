/// Where the leader has appended the entries of one forwarded proposal (rule D4).
///
/// The proposer numbers the entries, and sends the first number in the proposal's `context`. Every append that brings the proposer one of
/// them has the batch in its own `context`. Any transport carries that field, and a node that knows nothing of this ignores it.
struct ForwardedBatch: Hashable, Sendable {
  var firstNumber: UInt64
  var firstIndex: LogIndex
  var count: UInt64

  var lastIndex: LogIndex { firstIndex + count - 1 }

  /// The proposer's number for the entry at `index`, if the entry belongs to this batch.
  func number(at index: LogIndex) -> UInt64? {
    guard index >= firstIndex, index - firstIndex < count else { return nil }
    return firstNumber &+ (index - firstIndex)
  }
}

extension ForwardedBatch {
  /// Appends the batch to a context. Two contexts are merged by concatenating them.
  func write(to context: inout [UInt8]) {
    Varint.write(firstNumber, to: &context)
    Varint.write(firstIndex, to: &context)
    Varint.write(count, to: &context)
  }

  /// Reads the next batch from a peer's context. Returns nil at the end, or if the bytes are damaged.
  init?(readingFrom context: [UInt8], at position: inout Int) {
    do {
      firstNumber = try Varint.read(from: context, at: &position, end: context.count)
      firstIndex = try Varint.read(from: context, at: &position, end: context.count)
      count = try Varint.read(from: context, at: &position, end: context.count)
    } catch { return nil }
  }
}

extension ForwardedBatch: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&firstNumber)
    archive.serialize(counter: &firstIndex)
    archive.serialize(counter: &count, from: 1)
  }
}

extension Message {
  /// In a classic proposal, the proposer's number for the first entry.
  var proposalNumber: UInt64? {
    get {
      guard hasAttachments else { return nil }
      let bytes: [UInt8] = context
      var position: Int = 0
      return try? Varint.read(from: bytes, at: &position, end: bytes.count)
    }
    set {
      guard let newValue else { return }
      var bytes: [UInt8] = []
      Varint.write(newValue, to: &bytes)
      context = bytes
    }
  }
}
