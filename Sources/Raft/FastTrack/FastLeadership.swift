/// What a leader keeps for the fast track. None of it is durable.
package struct FastLeadership: Hashable, Sendable {
  /// The leader's own no-op; nothing goes fast before it is classically committed (rule R3).
  package internal(set) var noop: LogIndex
  /// Nothing goes fast before this index is classically committed (rule R14.3).
  package var barrier: LogIndex = 0
  /// The votes (rule R4).
  package var possibleEntries = PossibleEntries()
  /// The end of the window when a proposal beyond it was refused. The proposal stays where it is (rule L1), so the log has to come to it.
  package var wantedThrough: LogIndex = 0
  /// How long the undecided indexes have waited (rule L3).
  package var undecided = UndecidedClock()
  /// Whether the track was open when last looked at, to tell when that changes.
  var wasOpen = false

  init(noop: LogIndex) { self.noop = noop }

  /// Whether the leader's own no-op is classically committed (rules R3, R14.1, R16).
  @inline(__always)
  func isNoopCommitted(_ committed: LogIndex) -> Bool { committed >= noop }
}

extension FastLeadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(noop)
    encoder.encode(barrier)
    encoder.encode(possibleEntries)
    encoder.encode(wantedThrough)
    encoder.encode(undecided)
  }
}

extension FastLeadership: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(counter: &noop)
    archive.pass(counter: &barrier)
    archive.pass(&possibleEntries)
    archive.pass(counter: &wantedThrough)
    archive.pass(&undecided)
    archive.pass(&wasOpen)
  }
}
