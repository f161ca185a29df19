/// How much of each ``OnwardBounds`` limit a schedule has used.
struct OnwardBudgetUsed: Hashable, Sendable {
  private(set) var proposals = 0
  private(set) var crashes = 0
  private(set) var restarts = 0
  private(set) var heartbeats = 0
  private(set) var reads = 0
  private(set) var changes = 0
  private(set) var ticks = 0

  mutating func note(_ kind: OnwardChoice.Kind) {
    switch kind {
    case .propose: proposals += 1
    case .crash: crashes += 1
    case .restart: restarts += 1
    case .heartbeat: heartbeats += 1
    case .read: reads += 1
    case .change: changes += 1
    case .tick: ticks += 1
    case .deliver, .persist, .campaign: break
    }
  }

  /// All counters packed into one integer. They fit because no bound exceeds 15 (``OnwardBounds/Setting/range``).
  var packed: UInt64 {
    [proposals, crashes, restarts, heartbeats, reads, changes, ticks].reduce(0) { $0 << 8 | UInt64($1) }
  }
}
