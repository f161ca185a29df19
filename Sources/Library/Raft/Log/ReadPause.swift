/// Exponential backoff for storage reads after a failure: 1 tick, then 2, 4 and so on.
package struct ReadPause: Hashable, Sendable {
  /// The ticks remaining in the current pause, or 0 if reads are allowed.
  package private(set) var ticksLeft = 0
  /// The length of the next pause.
  private var ticksNext = 1
  /// The error that caused the pause.
  private(set) var error = StorageError.unavailable

  /// Whether reads are currently paused.
  @inline(__always)
  var isActive: Bool { ticksLeft > 0 }

  /// Starts a pause after a storage failure.
  mutating func begin(_ error: StorageError, ticksMax: Int) {
    if isActive { return }
    self.error = error
    ticksLeft = ticksNext
    ticksNext = min(2 * ticksNext, ticksMax)
  }

  /// Advances by one tick. Each tick outside a pause halves the length of the next pause.
  ///
  /// - Returns: Whether a pause just ended.
  mutating func tick() -> Bool {
    if ticksLeft == 0 {
      ticksNext = max(ticksNext / 2, 1)
      return false
    }
    ticksLeft -= 1
    return ticksLeft == 0
  }
}

extension ReadPause: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(ticksLeft)
    encoder.encode(ticksNext)
  }
}

extension ReadPause: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(natural: &ticksLeft)
    archive.serialize(natural: &ticksNext)
    if archive.isReading && isActive { error = .earlierFailure }
  }
}
