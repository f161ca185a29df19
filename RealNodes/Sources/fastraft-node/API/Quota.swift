import Synchronization

/// The limit on the store's size, and the room that this node has promised to writes that it has not applied yet.
///
/// The quota is an option of each node, so it is checked before a write is proposed, and never when it is applied.
final class Quota: Sendable {
  let byteCountMax: Int
  private let inFlight: Atomic<Int> = Atomic(0)
  /// The running totals of the room for writes whose outcome is unknown, and of the part that a later read has accounted for.
  private let unknown: Mutex<(total: Int, observed: Int)> = Mutex((0, 0))

  init(byteCountMax: Int) { self.byteCountMax = byteCountMax }

  var reservedByteCount: Int { inFlight.load(ordering: .relaxed) + unknown.withLock { $0.total - $0.observed } }

  func reserve(_ byteCount: Int) { inFlight.add(byteCount, ordering: .relaxed) }

  /// Ends a reservation. If the write may still be applied, its room stays reserved until the next ``catchUp(by:)``.
  func release(_ byteCount: Int, isOutcomeKnown: Bool) {
    if !isOutcomeKnown { unknown.withLock { $0.total += byteCount } }
    inFlight.subtract(byteCount, ordering: .relaxed)
  }

  /// Runs a linearizable read. The local size then includes every earlier write that has been committed.
  func catchUp(isolation: isolated (any Actor)? = #isolation, by read: () async throws -> Void) async rethrows {
    let total: Int = unknown.withLock { $0.total }
    try await read()
    unknown.withLock { $0.observed = max($0.observed, total) }
  }
}
