import RaftSession
import RaftSimulation

/// A change to make to the autosave file, which preserves unsaved work in case the program crashes.
public enum AutosaveUpdate: Hashable, Sendable {
  /// Nothing is unsaved, so the file can be removed.
  case nothing
  /// Rewrite the file with `text`, which is the whole branch in scenario format.
  case whole(branch: Int, text: String)
  /// Append these lines to the file that was written last.
  case more(String)
}

/// Tracks unsaved work.
struct Autosave: Sendable {
  /// How many actions the user has taken since the run was last saved.
  var unsavedCount: Int = 0
  /// Whether a save has been requested and has not finished.
  var isSaving: Bool = false
  /// The cluster to start if that save succeeds.
  var nextCluster: ClusterSettings?
  /// The branch and event up to which the autosave file is current.
  private var written: Bookmark?

  /// Naming messages by link and kind takes a replay, so a longer run names them by number.
  private static let replayedEventCountMax: Int = 1000

  /// - Returns: The cluster that was waiting for the save.
  mutating func finishSaving() -> ClusterSettings? {
    guard isSaving else { return nil }
    unsavedCount = 0
    isSaving = false
    return nextCluster.take()
  }

  /// Returns the changes since the last call. The first update for a branch contains the whole branch, and later ones only its new lines.
  mutating func takeAutosaveUpdate(of run: Run, hasUnsaved: Bool) -> AutosaveUpdate {
    // Don't autosave live sessions: they are unbounded and hold no user edits.
    if run.isLive && run.branch == 0 { return written == nil ? .nothing : .more("") }
    let before: Bookmark? = written
    written = hasUnsaved ? Bookmark(branch: run.branch, event: run.eventCount) : nil
    guard hasUnsaved else { return .nothing }
    guard let before, before.branch == run.branch, before.event <= run.eventCount else {
      let isShort = run.eventCount <= Self.replayedEventCountMax
      let start = run.journalText(title: "Unsaved session", eventCount: isShort ? 0 : run.eventCount)
      return .whole(branch: run.branch, text: isShort ? start : start + Self.lines(of: run, after: 0))
    }
    return .more(Self.lines(of: run, after: before.event))
  }

  private static func lines(of run: Run, after event: Int) -> String {
    run.acceptedInputs(after: event).map { "\(Command(for: $0))\n" }.joined()
  }

  /// Asks whether to resume a session that ended without being saved.
  static func offerToResume(from path: String) -> ScreenAction {
    // A file name that wraps in the middle is hard to copy, so it gets its own line.
    let parts: [Substring] = path.split(separator: "/", omittingEmptySubsequences: false)
    let lines: [String] = [
      "Your last session ended with unsaved changes.", "File: \(parts.last ?? "")",
      "Folder: \(parts.dropLast().joined(separator: "/"))",
    ]
    return .open(ConfirmationOverlay("Resume your last session?", lines, yes: "open", [.ask(.open(path: path))]))
  }
}
