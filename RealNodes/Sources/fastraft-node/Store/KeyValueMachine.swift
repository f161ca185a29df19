import RaftServer

enum WriteResult: Hashable {
  /// The revision is nil in version 0.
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

  init(restoring data: [UInt8]) throws {
    if data.starts(with: ByteStore.magic) { store = try ByteStore(restoring: data) } else { legacy = try LegacyStore(restoring: data) }
  }

  var version: UInt16 { store == nil ? 0 : 1 }
  var snapshot: [UInt8] { store?.snapshot ?? legacy.snapshot }
  /// All keys and values as a JSON object.
  var json: [UInt8] { store.map { JSON.object($0.sortedItems.map { ($0.key, $0.value.value) }) } ?? legacy.snapshot }

  mutating func apply(_ command: [UInt8]) -> WriteResult {
    if let result: WriteResult = store?.apply(command) { return result }
    return legacy.apply(command) ? .applied(revision: nil) : .undecodable
  }

  mutating func upgrade(to version: UInt16) { if store == nil { (store, legacy) = (ByteStore(legacy), LegacyStore()) } }

  func lookUp(_ key: [UInt8]) -> (value: [UInt8], revision: UInt64?)? {
    if let store { return store.items[key].map { ($0.value, $0.revision) } }
    return legacy.values[String(decoding: key, as: UTF8.self)].map { (Array($0.utf8), nil) }
  }

  /// Whether the current version would apply `command` exactly.
  func supports(_ command: KeyValueCommand) -> Bool { store != nil || legacy.isFaithful(to: command) }

  /// Whether `command` would grow the keys and values beyond `quota`. Version 0 does not track its size.
  func exceeds(_ quota: Int, with command: KeyValueCommand) -> Bool {
    guard let store, let value: [UInt8] = command.value, !store.hasReceipt(for: command) else { return false }
    let growth: Int = value.count - (store.items[command.key]?.value.count ?? -command.key.count)
    return growth > 0 && store.byteCount + growth > quota
  }
}
