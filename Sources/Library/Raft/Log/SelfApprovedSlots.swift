/// The entries that a node holds beyond the end of its log (Fast Raft's sparse log). They are *self-approved*: the node stored them without
/// a leader's append, or kept them from a truncation. A *slot* is the place for one such entry, and each index has one.
///
/// Every change has a sequence number. Changes are persisted in order, atomically with log entries, and durability is tracked by sequence
/// number rather than by index (rule R11).
package struct SelfApprovedSlots: Hashable, Sendable {
  private(set) var held: FrontTrimmedArray<Entry>
  /// Which of the entries are fresh (rule E5).
  package var fresh: FreshSlots = FreshSlots()
  /// The sequence number of the last durable change.
  private(set) var stableSequence: UInt64 = 0
  /// The sequence number of the last change that was passed to storage.
  private(set) var acceptedSequence: UInt64 = 0
  private var writes: [SlotWrite] = []
  /// Whether removed self-approved entries are saved in `formerEntries`. Only the `formerSlotContentWins` mutant sets this.
  var keepsFormer = false
  package private(set) var formerEntries: [Entry] = []
  /// The size of the previous batch of writes, used to reserve capacity for the next batch.
  private var writeCountLast = 0

  package init(stored: [Entry]) {
    held = FrontTrimmedArray(stored)
  }

  /// The entries in index order.
  package var entries: [Entry] { held.elements }

  package var count: Int { held.count }

  /// The sequence number of the latest change.
  var sequence: UInt64 { acceptedSequence + UInt64(writes.count) }

  /// The changes not yet passed to storage, in order.
  var nextWrites: [SlotWrite] { writes }

  var hasNextWrites: Bool { !writes.isEmpty }

  /// Whether any change is not yet durable.
  var hasUnstableWrites: Bool { stableSequence < sequence }

  package var isEmpty: Bool { held.isEmpty }

  /// The lowest filled index, if any.
  var firstIndex: LogIndex? { held.isEmpty ? nil : held[0].index }

  /// The highest index that has a self-approved entry, or 0 if there is none.
  package var lastIndex: LogIndex { held.isEmpty ? 0 : held[held.count - 1].index }

  /// Returns the self-approved entry at `index`, or nil if there is none. Complexity: logarithmic.
  package func entry(at index: LogIndex) -> Entry? { held.position(at: index).map { held[$0] } }

  @inline(__always)
  func isFilled(at index: LogIndex) -> Bool { held.position(at: index) != nil }

  /// Returns the log index of the entry at `position`.
  func index(at position: Int) -> LogIndex { held[position].index }

  /// Returns the positions of the entries with indexes in `first...last`. Complexity: logarithmic.
  func positions(from first: LogIndex, through last: LogIndex) -> Range<Int> {
    let start = held.position(of: first)
    return start..<max(held.position(of: last + 1), start)
  }

  /// Returns the entry at `first`, which must exist, and those of the same proposer at the following indexes up to `last`.
  func run(from first: LogIndex, through last: LogIndex) -> [Entry] {
    let start: Int = held.start + held.position(of: first)
    return held.storage.part(start..<held.storage.endOfRun(from: start, through: last))
  }

  /// Returns the entries at the positions in `first`, followed by the later ones in `second`.
  func entries(at first: Range<Int>, _ second: Range<Int>) -> [Entry] {
    // Usually a vote is for all of the entries, and can share their array.
    if first.count + second.count == held.count { return held.elements }
    var entries: [Entry] = []
    entries.reserveCapacity(first.count + second.count)
    for position in first { entries.append(held[position]) }
    for position in second { entries.append(held[position]) }
    return entries
  }

  /// Like ``entries(at:_:)``, but with digests in place of the payloads (rule E2).
  func digestEntries(at first: Range<Int>, _ second: Range<Int>, _ digest: PayloadDigest) -> [Entry] {
    var entries: [Entry] = []
    entries.reserveCapacity(first.count + second.count)
    for position in first { entries.append(digest.omittingPayload(of: held[position])) }
    for position in second { entries.append(digest.omittingPayload(of: held[position])) }
    return entries
  }

  /// Whether one of `entries`, which are in index order, has the content ID of the self-approved entry at its index, but another payload.
  func conflicts(with entries: [Entry]) -> Bool {
    var own = entries.isEmpty ? 0 : held.position(of: entries[0].index)
    for position in entries.indices {
      while own < held.count && held[own].index < entries[position].index { own += 1 }
      if own == held.count { return false }
      let isSameValue = held[own].index == entries[position].index && held[own].content == entries[position].content
      if isSameValue && held[own].data != entries[position].data { return true }
      if isSameValue { own += 1 }
    }
    return false
  }

  /// Stores self-approved entries, which are in index order. There must not already be one at any of their indexes.
  mutating func insert(_ entries: [Entry]) {
    reserveWrites(entries.count)
    for position in entries.indices { writes.append(.insert(entries[position])) }
    if entries[0].index > lastIndex { return held.append(contentsOf: entries) }
    for entry in entries {
      precondition(!isFilled(at: entry.index), "a slot is never overwritten (R2)")
      held.insert(entry, at: held.position(of: entry.index))
    }
  }

  /// Removes the self-approved entries at or below `index`, because the log or a snapshot now covers those indexes.
  ///
  /// - Parameter cancelsInserts: Whether to withdraw the inserts that storage has not been given yet. The write that would carry them also
  ///   carries the log entries, and is atomic, so storage ends up the same.
  mutating func removeCovered(through index: LogIndex, cancelsInserts: Bool = false) {
    guard !held.isEmpty, held[0].index <= index else { return }
    let end = held.position(of: index + 1)
    if keepsFormer { formerEntries.append(contentsOf: (0..<end).map { held[$0] }) }
    let storedCount: Int = cancelsInserts ? cancelInserts(before: end) : end
    if storedCount > 0 { reserveWrites(storedCount) }
    for position in 0..<storedCount { writes.append(.remove(held[position].index)) }
    // An empty array can adopt the next batch.
    if end == held.count { held = FrontTrimmedArray() } else { held.removeFirst(end) }
    fresh.remove(through: index)
  }

  /// Withdraws the last pending writes, as far as they insert the entries just before position `end`. Returns the position of the first.
  private mutating func cancelInserts(before end: Int) -> Int {
    var count: Int = 0
    while count < min(end, writes.count), case .insert(let entry) = writes[writes.count - 1 - count] {
      guard entry.index == held[end - 1 - count].index else { break }
      count += 1
    }
    if count > 0 { writes.removeLast(count) }
    return end - count
  }

  /// Removes the self-approved entry at `index`. A correct node does this only if it finds a moved entry there, which
  /// no slot may hold (rule E10.1).
  mutating func remove(at index: LogIndex) {
    guard let position = held.position(at: index) else { return }
    held.remove(at: position)
    fresh.remove(index)
    writes.append(.remove(index))
  }

  /// Injects a bug for tests: empties the slot at the index of `entry` if it holds another value.
  mutating func makeRoom(for entry: Entry) {
    if self.entry(at: entry.index)?.content != entry.content { remove(at: entry.index) }
  }

  /// Injects a bug for tests: fills a slot above all others, and tells the storage nothing.
  mutating func holdWithoutWriting(_ entry: Entry) { held.append(entry) }

  /// Empties all slots. Only the bugs that tests inject do this.
  mutating func removeAll() { removeCovered(through: lastIndex) }

  /// Takes an entry that was truncated from the log and stores it as a self-approved entry (rule R7). The `formerSlotContentWins` mutant
  /// instead restores the self-approved entry that was previously at that index.
  mutating func insert(demoted entry: Entry) {
    var kept = formerEntries.last { $0.index == entry.index } ?? entry
    kept.insertedBy = .self
    insert([kept])
  }

  @inline(__always)
  private mutating func reserveWrites(_ count: Int) {
    if writes.capacity == 0 { writes.reserveCapacity(max(count, writeCountLast)) }
  }

  /// Records that all pending changes have been passed to storage.
  mutating func acceptWrites() {
    writeCountLast = writes.count
    if writes.isEmpty { return }
    acceptedSequence = sequence
    writes = []
  }

  /// Records that all changes up to `sequence` are durable.
  mutating func stable(to sequence: UInt64) {
    stableSequence = max(stableSequence, min(sequence, acceptedSequence))
  }
}

extension SelfApprovedSlots: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(held)
    encoder.encode(encoder.omits(.counts) ? acceptedSequence &- stableSequence : acceptedSequence)
    if !encoder.omits(.counts) { encoder.encode(stableSequence) }
    encoder.encode(writes)
    encoder.encode(formerEntries)
    if fresh.count > 0 { encoder.encode(fresh) }
  }
}

extension SelfApprovedSlots: StateArchivable {
  /// Archives everything but `fresh`, which the replica archives if its settings use it.
  package mutating func serialize(with archive: inout some StateArchive) {
    var elements = held.elements
    archive.serialize(&elements)
    if archive.isReading { held = FrontTrimmedArray(elements) }
    archive.serialize(counter: &stableSequence)
    archive.serialize(counter: &acceptedSequence)
    archive.serialize(&writes, blank: .remove(0))
    archive.serialize(&formerEntries)
  }
}
