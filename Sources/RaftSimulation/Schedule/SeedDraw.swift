/// The random choices made once per seed or once per phase, used as the subject of ``DrawPurpose/swarm``.
///
/// The raw values are part of each draw's key, so changing one changes the schedule of every seed.
enum SeedDraw: UInt64 {
  /// The rate of each fault and action.
  case disturbances = 0
  /// The cluster settings.
  case settings = 1
  /// Whether a phase is free of faults.
  case calm = 3
  /// The node with the fast clock.
  case fastestClock = 4
  /// The node with the slowest disk.
  case slowestDisk = 5
  /// The nodes' size limits and timeouts.
  case limits = 6
  /// Whether a message kind is delayed in a phase. The kind's raw value is added to this one.
  case stalledKind = 1000
}

extension Randomness {
  /// Returns a random number in `0..<bound` for the seed's `ordinal`-th phase or choice.
  func draw(_ draw: SeedDraw, of element: UInt64 = 0, ordinal: UInt64, below bound: UInt64) -> UInt64 {
    self.draw(.swarm, subject: draw.rawValue + element, ordinal: ordinal, below: bound)
  }

  /// Returns true with a probability of `permille` / 1000 for the seed's `ordinal`-th phase or choice.
  func happens(_ draw: SeedDraw, of element: UInt64 = 0, ordinal: UInt64, permille: UInt64) -> Bool {
    self.draw(draw, of: element, ordinal: ordinal, below: 1000) < permille
  }
}
