/// Rule D3: etcd/raft lets an application call `advance()` before it has applied a `Ready`'s entries. A membership change and the entries
/// after it then count as applied only once the change reaches the node, which would otherwise campaign and count votes with old voters.
struct AwaitedConfChanges: Sendable {
  /// The indexes of the changes that were delivered, but not yet passed to `applyConfChange(_:)`, in order.
  private(set) var indexes: [LogIndex] = []
  /// The entries from the first of those changes on, as far as the application has advanced.
  private var advanced: [Entry] = []
  /// The ticks since the application advanced past the first change.
  private(set) var ticks: Int = 0

  var isEmpty: Bool { indexes.isEmpty }

  mutating func noteDelivered(_ entries: [Entry]) {
    for position in entries.indices where entries[position].kind.isConfChange { indexes.append(entries[position].index) }
  }

  /// Returns those of `entries` that count as applied now, and keeps the others.
  mutating func advance(past entries: [Entry]) -> [Entry] {
    advanced += entries
    return takeApplied()
  }

  /// Returns the entries that count as applied now that the first change is.
  mutating func noteApplied() -> [Entry] {
    indexes.removeFirst()
    ticks = 0
    return takeApplied()
  }

  mutating func tick() {
    if !advanced.isEmpty { ticks += 1 }
  }

  private mutating func takeApplied() -> [Entry] {
    let end: LogIndex = indexes.first ?? .max
    let applied: [Entry] = Array(advanced.prefix { $0.index < end })
    advanced.removeFirst(applied.count)
    return applied
  }
}

extension AwaitedConfChanges: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(indexes.count)
    for index in indexes { encoder.encode(index) }
    encoder.encode(advanced)
    encoder.encode(ticks)
  }
}

extension AwaitedConfChanges: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&indexes)
    archive.serialize(&advanced)
    archive.serialize(natural: &ticks)
  }
}

extension RawNode {
  /// After this many election timeouts, the application is taken to have skipped the change, and not to be slow.
  private static var confChangeTimeoutsMax: Int { 100 }

  /// Halts a node that would otherwise never campaign again, because its application has skipped a change.
  mutating func tickAwaitedConfChanges() {
    awaitedChanges.tick()
    guard awaitedChanges.ticks / replica.config.electionTicks >= Self.confChangeTimeoutsMax else { return }
    replica.halt(
      "the membership change at index \(awaitedChanges.indexes[0]) was never passed to applyConfChange; pass every change that a Ready "
        + "delivers, with node 0 to cancel it")
  }
}
