import Runs
import Simulation

/// A change to make to the autosave file, which preserves unsaved work in case the program crashes.
package enum AutosaveUpdate: Hashable, Sendable {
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
  /// The branch and event up to which the autosave file is current, and the cursor and the watch that it records.
  private var written: (end: Bookmark, cursor: Int, watched: Expectation?)?

  /// - Returns: Whether a save was under way.
  mutating func finishSaving() -> Bool {
    guard isSaving else { return false }
    unsavedCount = 0
    isSaving = false
    return true
  }

  /// Returns the changes since the last call. The first update for a branch contains the whole branch, and later ones only its new lines.
  mutating func takeAutosaveUpdate(of run: Run, hasUnsaved: Bool) -> AutosaveUpdate {
    // Don't autosave live sessions: they are unbounded and hold no user edits.
    if run.isLive && run.branch == 0 { return written == nil ? .nothing : .more("") }
    let before = written.take()
    guard hasUnsaved else { return .nothing }
    written = (Bookmark(branch: run.branch, event: run.eventCount), run.cursor, run.watched)
    guard let before, before.end.branch == run.branch, before.end.event <= run.eventCount, before.watched == run.watched else {
      return .whole(branch: run.branch, text: run.autosaveText)
    }
    return .more(run.autosaveLines(after: before.end.event, formerCursor: before.cursor))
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
