import Runs
import Simulation
import TextFormats

/// A change to make to the autosave files, which preserve unsaved work in case the program crashes. Each holds one branch.
package struct AutosaveUpdate: Hashable, Sendable {
  package struct Write: Hashable, Sendable {
    package let branch: Int
    /// Lines in scenario format.
    package let text: String
    /// Whether the text replaces the file's. Otherwise it is appended.
    package let isWhole: Bool
  }

  /// The branches that have unsaved work. The files of all others can be removed.
  package var branches: [Int] = []
  package var writes: [Write] = []
  /// Whether the files so far hold work that the run has had to forget, and so must be left for the next start.
  package var leavesEarlierFiles: Bool = false
}

/// Tracks unsaved work. A saved file holds one branch, so it saves only the changes that lie on that branch.
struct Autosave: Sendable {
  /// What an autosave file records.
  private struct Contents: Sendable {
    let eventCount: Int
    let cursor: Int
    let watched: Expectation?
  }

  /// The end of each action that no saved file holds, oldest first.
  private(set) var changes: [Bookmark] = []
  /// The end of the branch that is being saved.
  var saving: Bookmark?
  private var written: [Branch.ID: Contents] = [:]
  private var hasForgottenChanges: Bool = false

  var unsavedCount: Int { changes.count }

  /// The branches on which those actions were taken.
  var changedBranches: [Branch.ID] { Set(changes.map { $0.branch }).sorted() }

  mutating func noteChange(at place: Bookmark) { changes.append(place) }

  /// Takes over the changes of an earlier visit, of which only the number is known. Any branch may have had one.
  mutating func assumeChanges(count: Int, in run: Run) {
    let ends: [Bookmark] = run.branches.map { Bookmark(branch: $0.id, event: $0.eventCount) }
    let others: [Bookmark] = Array(ends.filter { $0.branch != run.branch }.prefix(max(count, 0)))
    changes = others + Array(repeating: ends[run.branch], count: max(count - others.count, 0))
  }

  /// The user has agreed to lose the changes.
  mutating func discardChanges() { changes = [] }

  /// The run has lost its branches, and the user was not asked.
  mutating func forgetChanges() {
    hasForgottenChanges = hasForgottenChanges || !changes.isEmpty
    changes = []
    written = [:]
  }

  /// - Returns: Whether a save was under way.
  mutating func finishSaving(of run: Run) -> Bool {
    guard let end = saving.take() else { return false }
    changes.removeAll { $0.event <= end.event && run.branch(end.branch, contains: $0) }
    return true
  }

  /// Returns what has changed since the last call. The first write of a branch is whole, and later ones have only its new lines.
  mutating func takeUpdate(of run: Run) -> AutosaveUpdate {
    var update = AutosaveUpdate(branches: changedBranches.filter { $0 != run.branch }, leavesEarlierFiles: hasForgottenChanges)
    hasForgottenChanges = false
    for branch in update.branches where written[branch]?.eventCount != run.branches[branch].eventCount {
      var other = run
      other.checkout(branch)
      update.writes += takeWrites(of: other)
    }
    // A live cluster's own branch is unbounded, and holds no action of the user's.
    let isLiveBranch = run.isLive && run.branch == 0
    if !isLiveBranch && changes.contains(where: { run.branch(run.branch, contains: $0) }) {
      update.branches.append(run.branch)
      update.writes += takeWrites(of: run)
    }
    for branch in Array(written.keys) where !update.branches.contains(branch) { written[branch] = nil }
    return update
  }

  private mutating func takeWrites(of run: Run) -> [AutosaveUpdate.Write] {
    let before = written.updateValue(Contents(eventCount: run.eventCount, cursor: run.cursor, watched: run.watched), forKey: run.branch)
    guard let before, before.eventCount <= run.eventCount, before.watched == run.watched else {
      return [AutosaveUpdate.Write(branch: run.branch, text: run.autosaveText, isWhole: true)]
    }
    let lines = run.autosaveLines(after: before.eventCount, formerCursor: before.cursor)
    return lines.isEmpty ? [] : [AutosaveUpdate.Write(branch: run.branch, text: lines, isWhole: false)]
  }

  /// Asks whether to resume a session that ended without being saved.
  ///
  /// - Parameter otherCount: How many more files were left beside it.
  static func offerToResume(from path: String, otherCount: Int) -> ScreenAction {
    // A file name that wraps in the middle is hard to copy, so it gets its own line.
    let parts: [Substring] = path.split(separator: "/", omittingEmptySubsequences: false)
    var lines: [String] = [
      "Your last session ended with unsaved changes.", "File: \(parts.last ?? "")",
      "Folder: \(parts.dropLast().joined(separator: "/"))",
    ]
    if otherCount > 0 { lines.append("That folder also has \(counted(otherCount, "other unsaved branch", "other unsaved branches")).") }
    return .open(ConfirmationOverlay("Resume your last session?", lines, yes: "open", [.ask(.open(path: path))]))
  }
}
