import RaftServer

enum WriteResult: Hashable {
  /// The command was applied. The revision is nil in state machine version 0.
  case applied(revision: UInt64?)
  case conditionFailed
  /// The idempotency key was used for a different command.
  case idempotencyKeyReused
  case undecodable
}

/// The state machine of `fastraft-node`. It starts as a ``LegacyStore``, and becomes a ``ByteStore`` when the cluster upgrades.
struct KeyValueMachine: StateMachine {
  static let latestVersion: UInt16 = 1

  private var legacy: LegacyStore = LegacyStore()
  private var store: ByteStore?

  init() {}

  init(restoring data: [UInt8]) throws { try self.init(readingSnapshot: ByteReader(data)) }

  init(readingSnapshot reader: ByteReader) throws {
    if try reader.peek(min(ByteStore.magic.count, reader.remainingCount)) == ByteStore.magic {
      store = try ByteStore(readingSnapshot: reader)
    } else {
      legacy = try LegacyStore(restoring: reader.read(reader.remainingCount))
    }
  }

  var version: UInt16 { store == nil ? 0 : 1 }
  /// The serialized state. `collect()` cannot fail here, because the source throws only if its sink does.
  var snapshot: [UInt8] { (try? captureSnapshot().collect()) ?? [] }

  func captureSnapshot() -> ByteSource {
    ByteSource { sink in if let store { try store.writeSnapshot(to: sink) } else { try sink(legacy.snapshot[...]) } }
  }

  /// All keys and values as a JSON object.
  var json: ByteSource {
    ByteSource { sink in
      guard let store else { return try sink(legacy.snapshot[...]) }
      try JSON.writeObject(store.sortedItems(for: sink).map { ($0.key, $0.value.value) }, to: sink)
    }
  }

  mutating func apply(_ command: [UInt8]) -> WriteResult { apply(sharing: command[...]) }

  mutating func apply(sharing command: ArraySlice<UInt8>) -> WriteResult {
    if let result: WriteResult = store?.apply(command) { return result }
    return legacy.apply(Array(command)) ? .applied(revision: nil) : .undecodable
  }

  mutating func upgrade(to version: UInt16) { if store == nil { (store, legacy) = (ByteStore(legacy), LegacyStore()) } }

  /// Jumps to a random revision far ahead, so that no ETag from after the backup, or from another restore, is issued again. A store of
  /// version 0 has no revision to carry the jump, so it is upgraded now: every release that knows generations supports version 1.
  mutating func beginGeneration(_ generation: UInt64) {
    let distance: UInt64 = 1 << 40 + generation
    if store == nil { (store, legacy) = (ByteStore(legacy, revision: distance), LegacyStore()) } else { store?.skipRevisions(distance) }
  }

  func lookUp(_ key: [UInt8]) -> (value: ArraySlice<UInt8>, revision: UInt64?)? {
    if let store { return store.items[key].map { ($0.value, $0.revision) } }
    return legacy.values[String(decoding: key, as: UTF8.self)].map { (ArraySlice($0.utf8), nil) }
  }

  /// Whether the current state machine version would apply `command` without misinterpreting it.
  func supports(_ command: KeyValueCommand) -> Bool { store != nil || legacy.appliesExactly(to: command) }

  /// The size of all keys and values. Version 0 does not track it, and has to add it up.
  var byteCount: Int { store?.byteCount ?? legacy.values.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count } }

  var estimatedByteCount: Int? { store?.byteCount }

  /// By how many bytes `command` would grow the keys and values. Always 0 in version 0, which has no quota.
  func growth(by command: KeyValueCommand) -> Int {
    guard let store, let value: ArraySlice<UInt8> = command.value, !store.hasReceipt(for: command) else { return 0 }
    return max(value.count - (store.items[command.key]?.value.count ?? -command.key.count), 0)
  }
}
