import RaftServer

/// Version 1 of the state machine: keys and values are bytes, each value has a revision, and retries are deduplicated.
struct ByteStore {
  struct Item: Hashable {
    /// A slice of the log entry that wrote the value, which avoids a copy.
    var value: ArraySlice<UInt8>
    var revision: UInt64
  }

  /// The saved result of a command with an idempotency key. A retry gets this result instead of being executed again.
  private struct Receipt {
    var commandHash: UInt64
    /// The revision that the command created, or 0 if its condition failed.
    var revision: UInt64
  }

  /// How many idempotency keys are remembered. Changing this needs a new state machine version.
  static let receiptCountMax: Int = 100_000
  static let magic: [UInt8] = Array("fastraft store 1\n".utf8)

  private(set) var items: ShardedDictionary<[UInt8], Item> = ShardedDictionary()
  /// The size of all keys and values.
  private(set) var byteCount: Int = 0
  private var revision: UInt64 = 1
  private var receipts: [[UInt8]: Receipt] = [:]
  /// The keys of `receipts`, oldest first.
  private var receiptOrder: ArraySlice<[UInt8]> = []

  init(_ legacy: LegacyStore, revision: UInt64 = 1) {
    self.revision = revision
    for (key, value) in legacy.values { set(Array(key.utf8), to: Item(value: ArraySlice(value.utf8), revision: revision)) }
  }

  /// Leaves `count` revisions unused. Stored values keep theirs.
  mutating func skipRevisions(_ count: UInt64) { revision &+= count }

  /// Sorting a large store takes seconds, so `sink` gets an empty piece now and then, at which it can stop the work.
  func sortedItems(for sink: ByteSource.Sink) throws -> [(key: [UInt8], value: Item)] {
    var comparisonCount: Int = 0
    return try items.elements.sorted { left, right in
      comparisonCount += 1
      if comparisonCount.isMultiple(of: 4096) { try sink([]) }
      return left.key.lexicographicallyPrecedes(right.key)
    }
  }

  func hasReceipt(for command: KeyValueCommand) -> Bool { command.idempotencyKey.flatMap { receipts[$0] } != nil }

  mutating func apply(_ bytes: ArraySlice<UInt8>) -> WriteResult {
    guard let command: KeyValueCommand = KeyValueCommand(decoding: bytes) else { return .undecodable }
    guard let id: [UInt8] = command.idempotencyKey else { return execute(command).map { .applied(revision: $0) } ?? .conditionFailed }
    // Hash the command with FNV-1a.
    let hash: UInt64 = bytes.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    let receipt: Receipt = receipts[id] ?? remember(Receipt(commandHash: hash, revision: execute(command) ?? 0), as: id)
    if receipt.commandHash != hash { return .idempotencyKeyReused }
    return receipt.revision == 0 ? .conditionFailed : .applied(revision: receipt.revision)
  }

  /// Returns the new revision, or nil if a condition fails.
  private mutating func execute(_ command: KeyValueCommand) -> UInt64? {
    let current: UInt64? = items[command.key]?.revision
    if command.ifMatch?.contains(current) == false || command.ifNoneMatch?.contains(current) == true { return nil }
    revision &+= 1
    set(command.key, to: command.value.map { Item(value: $0, revision: revision) })
    return revision
  }

  private mutating func set(_ key: [UInt8], to item: Item?) {
    if let old: Item = items[key] { byteCount -= key.count + old.value.count }
    if let item { byteCount += key.count + item.value.count }
    items[key] = item
  }

  @discardableResult
  private mutating func remember(_ receipt: Receipt, as id: [UInt8]) -> Receipt {
    receipts[id] = receipt
    receiptOrder.append(id)
    if receiptOrder.count > Self.receiptCountMax { receipts[receiptOrder.removeFirst()] = nil }
    return receipt
  }
}

extension ByteStore {
  /// Writes ``magic``, the revision, the items in key order, and the receipts from oldest to newest. Numbers are 64 bits, little-endian,
  /// and each list and byte string is prefixed with its length.
  func writeSnapshot(to sink: ByteSource.Sink) throws {
    func write(_ number: UInt64) throws { try sink(withUnsafeBytes(of: number.littleEndian) { ArraySlice($0) }) }
    func write(bytes: ArraySlice<UInt8>) throws {
      try write(UInt64(bytes.count))
      try sink(bytes)
    }
    let items: [(key: [UInt8], value: Item)] = try sortedItems(for: sink)
    try sink(Self.magic[...])
    try write(revision)
    try write(UInt64(items.count))
    for (key, item) in items {
      try write(bytes: key[...])
      try write(bytes: item.value)
      try write(item.revision)
    }
    try write(UInt64(receiptOrder.count))
    for id in receiptOrder {
      try write(bytes: id[...])
      try write(receipts[id]?.commandHash ?? 0)
      try write(receipts[id]?.revision ?? 0)
    }
  }

  init(readingSnapshot reader: ByteReader) throws {
    func number() throws -> UInt64 { try reader.read(8).withUnsafeBytes { UInt64(littleEndian: $0.loadUnaligned(as: UInt64.self)) } }
    func bytes() throws -> [UInt8] { try reader.read(Int(clamping: number())) }
    _ = try reader.read(Self.magic.count)
    revision = try number()
    for _ in 0..<(try number()) { set(try bytes(), to: Item(value: try bytes()[...], revision: try number())) }
    for _ in 0..<(try number()) {
      let id: [UInt8] = try bytes()
      remember(Receipt(commandHash: try number(), revision: try number()), as: id)
    }
  }
}
