import Raft
import Simulation

/// Remembers which events each of the user's actions made, so that undo takes them back together.
package struct ActionHistory: Sendable {
  package struct Entry: Sendable {
    /// The last event before the action.
    package var start: Int
    package var end: Bookmark
    /// The command that made the events, if one did.
    package var command: String?
  }

  private var entries: [Entry] = []
  /// Whether the key that made the last entry is still being handled.
  private var isOpen: Bool = false
  /// The command that is being run.
  package var command: String?

  package init() {}

  /// Records the events from `start` to the cursor. Those of one key press join a single entry.
  package mutating func record(since start: Bookmark, in run: Run) {
    let forkEvent = run.branch == start.branch ? start.event : run.branches[run.branch].forkEvent
    var entry = Entry(start: min(start.event, forkEvent), end: run.bookmark, command: command)
    if isOpen, entries.last?.end == start, let earlier = entries.popLast() {
      entry.start = min(entry.start, earlier.start)
      entry.command = nil
    }
    entries.append(entry)
    isOpen = true
  }

  /// Whether an event is the election with which the program starts a cluster.
  package func isOpening(_ event: Int, in run: Run) -> Bool {
    event == 1 && run.input(of: event) == .campaign(1) && !entries.contains { $0.start == 0 }
  }

  package mutating func finishAction() { isOpen = false }

  /// The action that made an event of the run's current branch. An event from a file or an earlier visit counts as an action of its own.
  package func entry(containing event: Int, in run: Run) -> Entry {
    let found = entries.last { event > $0.start && event <= $0.end.event && run.shares(event, with: $0.end.branch) }
    guard var entry = found else { return Entry(start: event - 1, end: Bookmark(branch: run.branch, event: event)) }
    // The current branch may have forked off in the middle of the action.
    let isWhole = run.shares(entry.end.event, with: entry.end.branch)
    entry.end = Bookmark(branch: run.branch, event: isWhole ? entry.end.event : event)
    return entry
  }
}

extension Run {
  /// Whether the current branch and another have the same history up to an event.
  fileprivate func shares(_ event: Int, with other: Branch.ID) -> Bool { branch(branch, contains: Bookmark(branch: other, event: event)) }

  /// Whether a branch passes through a place, which may be named by another branch.
  package func branch(_ id: Branch.ID, contains place: Bookmark) -> Bool {
    branches.indices.contains(place.branch) && journal.owner(of: place.event, on: place.branch) == journal.owner(of: place.event, on: id)
  }
}
