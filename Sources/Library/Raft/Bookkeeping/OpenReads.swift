/// The latest read with each context (rule D9). A read travels as an entry whose index is its number, so that a late answer to an earlier
/// read with the same context is not taken for its own.
struct OpenReads: Hashable, Sendable {
  /// An answer that takes longer than this many election timeouts may count as lost.
  private static let timeoutsMax: Int = 10

  private var nextNumber: UInt64
  private var recent: [[UInt8]: UInt64] = [:]
  /// The reads that began before `recent` was last emptied. They are forgotten the next time.
  private var older: [[UInt8]: UInt64] = [:]
  private var ticks: Int = 0

  /// - Parameter firstNumber: It must not be 0, and be far from the numbers of the node's earlier runs.
  init(firstNumber: UInt64) { nextNumber = firstNumber }

  var isEmpty: Bool { recent.isEmpty && older.isEmpty }

  /// Registers a read, and returns the entry that stands for it.
  mutating func begin(context: [UInt8]) -> Entry {
    defer { nextNumber += 1 }
    older[context] = nil
    recent[context] = nextNumber
    return Entry(index: nextNumber, data: context)
  }

  /// Ends a read. Returns false if it has been answered, replaced or forgotten.
  mutating func finish(_ read: Entry) -> Bool {
    guard (recent[read.data] ?? older[read.data]) == read.index else { return false }
    recent[read.data] = nil
    older[read.data] = nil
    if isEmpty { ticks = 0 }
    return true
  }

  /// Forgets the reads that have had no answer for ten to twenty election timeouts.
  mutating func tick(electionTicks: Int) {
    ticks += 1
    guard ticks / electionTicks >= Self.timeoutsMax else { return }
    ticks = 0
    older = recent
    recent = [:]
  }

  private static func entries(of reads: [[UInt8]: UInt64]) -> [Entry] {
    reads.map { Entry(index: $0.value, data: $0.key) }.sorted { $0.index < $1.index }
  }
}

extension OpenReads: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    if !encoder.omits(.counts) { encoder.encode(nextNumber) }
    encoder.encode(Self.entries(of: recent))
    encoder.encode(Self.entries(of: older))
    if !encoder.omits(.clocks) { encoder.encode(ticks) }
  }
}

extension OpenReads: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &nextNumber, from: 1)
    Self.serialize(&recent, with: &archive)
    Self.serialize(&older, with: &archive)
    archive.serialize(natural: &ticks)
  }

  /// The reads are archived as entries, so that their contexts are redacted like any payload.
  private static func serialize(_ reads: inout [[UInt8]: UInt64], with archive: inout some StateArchive) {
    var entries: [Entry] = entries(of: reads)
    archive.serialize(&entries)
    guard archive.isReading else { return }
    reads = [:]
    for entry in entries { reads[entry.data] = entry.index }
  }
}
