/// Rule D3: etcd/raft lets an application call `advance()` before it has applied a `Ready`'s entries. A membership change and the entries
/// after it then count as applied only once the change reaches the node, which would otherwise campaign and count votes with old voters.
struct AwaitedConfChanges: Sendable {
  /// The indexes of the changes that were delivered, but neither applied nor rejected yet, in order.
  private(set) var indexes: [LogIndex] = []
  /// The entries at those indexes. Recordings before release 0.13 don't have them.
  private var changes: [Entry] = []
  /// The entries from the first of those changes on, as far as the application has advanced.
  private var advanced: [Entry] = []
  /// The ticks since the application advanced past the first change.
  private(set) var ticks: Int = 0

  var isEmpty: Bool { indexes.isEmpty }

  var oldest: Entry? { changes.first }

  func change(at index: LogIndex) -> Entry? { changes.first { $0.index == index } }

  /// The first change, if the application has advanced past it.
  var unanswered: LogIndex? { advanced.isEmpty ? nil : indexes.first }

  mutating func noteDelivered(_ change: Entry) {
    indexes.append(change.index)
    changes.append(change)
  }

  /// Takes the entries that the application has finished with, and returns those before the first membership change that it has yet to
  /// apply or reject. Only those count as applied, and the others are kept.
  mutating func advance(past entries: [Entry]) -> [Entry] {
    advanced += entries
    return takeApplied()
  }

  /// Notes that the application has applied or rejected the oldest change, and returns the entries that now count as applied.
  mutating func noteApplied() -> [Entry] {
    let index: LogIndex = indexes.removeFirst()
    changes.removeAll { $0.index <= index }
    ticks = 0
    return takeApplied()
  }

  mutating func tick() {
    if !advanced.isEmpty { ticks = min(ticks + 1, tickCountMax) }
  }

  /// Removes and returns the finished entries that precede the oldest outstanding membership change.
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

  mutating func serializeChanges(through archive: inout some StateArchive) { archive.serialize(&changes) }
}

extension RawNode {
  /// Whether a change counts as applied only once the application has applied or rejected it.
  @inline(__always)
  var awaitsAnswers: Bool { !replica.config.rules.legacy.appliesChangesOnAdvance && !replica.broken.contains(.changeCountedBeforeAnswer) }

  /// Notes the membership changes among the committed entries of a `Ready`. The application must apply or reject each.
  mutating func awaitAnswers(to entries: [Entry]) {
    for position in entries.indices where entries[position].kind.isConfChange { awaitedChanges.noteDelivered(entries[position]) }
  }

  /// Warns once if the application has advanced past a membership change, but has not applied or rejected it for an election timeout. The
  /// node cannot tell a slow application from one that has skipped the change.
  mutating func tickAwaitedConfChanges() {
    awaitedChanges.tick()
    guard let index: LogIndex = awaitedChanges.unanswered else { return }
    let timeouts: Int = awaitedChanges.ticks / replica.config.electionTicks
    if let reason: String = replica.config.rules.legacy.haltReason(forChangeAt: index, unansweredTimeouts: timeouts) {
      replica.halt(reason)
    }
    guard awaitedChanges.ticks == replica.config.electionTicks else { return }
    replica.note(.warning, "\(replica.name) cannot campaign or take a snapshot: \(ConfChangeRefusal.changeUnanswered(index: index))")
  }
}
