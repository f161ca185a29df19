/// Makes a ``ShareToken`` a piece at a time, because that replays the whole branch.
package struct ShareTokenWriter: Sendable {
  private let run: Run
  private var replay: Run
  private var journal = JournalWriter()

  package init(_ run: Run) {
    self.run = run
    replay = run
    replay.seek(to: 0)
  }

  package var progressText: String { "\(replay.cursor) of \(run.eventCount) events" }

  /// Returns nil if there is more to do. Throws as soon as the run is known to be too long.
  package mutating func advance(eventCount: Int) throws(ShareTokenError) -> ShareToken? {
    let last = replay.cursor + eventCount
    journal.write(replaying: &replay, through: last)
    if replay.isAtHead { return try ShareToken(run, digest: run.stateDigest(), journal: journal.bytes) }
    // Base64 has four characters for three bytes.
    if journal.bytes.count * 4 / 3 > ShareToken.characterCountMax { throw .tooLarge(characterCount: nil) }
    return nil
  }
}
