import Runs

/// The events and captions of a run that exist outside the screen: in what it was opened from, or in a saved file.
///
/// A journal only grows, so the length of each branch stands for its events.
struct StoredWork: Sendable {
  /// Not even the settings are stored, as after `:given`.
  static let nothing = StoredWork()

  private var eventCounts: [Branch.ID: Int] = [:]
  private var captions: [Bookmark: EventCaption] = [:]

  private init() {}

  init(_ run: Run) {
    for branch in run.branches { eventCounts[branch.id] = branch.eventCount }
    captions = run.captions
  }

  /// Whether the run has nothing else. The main branch of a live cluster is not the user's work.
  func holds(_ run: Run) -> Bool {
    guard !eventCounts.isEmpty, captions == run.captions else { return false }
    // New work is usually on the newest branch.
    let newestFirst = run.branches.dropFirst(run.isLive ? 1 : 0).reversed()
    return newestFirst.allSatisfy { $0.eventCount <= max(eventCounts[$0.id] ?? 0, $0.forkEvent) }
  }

  /// Adds what a saved file holds, which is the current branch.
  func adding(branchOf run: Run) -> StoredWork {
    var stored = self
    var count = run.eventCount
    var next: Branch.ID? = run.branch
    while let id = next {
      stored.eventCounts[id] = max(eventCounts[id] ?? 0, count)
      count = min(count, run.branches[id].forkEvent)
      next = run.branches[id].parent
    }
    for place in Array(captions.keys) + Array(run.captions.keys) where run.branch(run.branch, contains: place) {
      stored.captions[place] = run.captions[place]
    }
    return stored
  }

  /// Adds the events that recordings have supplied.
  mutating func addMainBranch(of run: Run) { eventCounts[0] = run.branches[0].eventCount }
}
