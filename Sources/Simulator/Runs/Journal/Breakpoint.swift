import Simulation

/// The condition that `watch` has set. It belongs to the whole run, and changes no event.
package struct Breakpoint: Sendable {
  /// An event in which the condition came about.
  package struct Hit: Sendable {
    package let place: Bookmark
    /// Such as `‘x’ is truncated from S1's log`.
    let clause: String

    package var text: String { "Watch: \(clause) at event \(place.event)." }
  }

  /// What undo needs to know about a `watch` command.
  fileprivate struct Change: Sendable {
    let former: Expectation?
    let event: Int
    let branchCount: Int
  }

  fileprivate var condition: Expectation?
  /// The one that the cursor has passed last.
  fileprivate var hit: Hit?
  fileprivate var changes: [Change] = []
  /// The tracker as it was after the last event, and that event.
  fileprivate var tracked: (tracker: ConditionTracker, place: Bookmark)?
}

extension Run {
  package var watched: Expectation? { breakpoint.condition }

  /// Whether the watched condition came about in the event that led to the cursor.
  package var isAtWatchHit: Bool { breakpoint.hit?.place == bookmark }

  /// The last time that the condition came about, if the cursor has passed it on its way from an event.
  package func watchHit(after event: Int) -> Breakpoint.Hit? {
    guard let hit = breakpoint.hit, hit.place.branch == branch else { return nil }
    return event < hit.place.event && hit.place.event <= cursor ? hit : nil
  }

  /// Sets or clears the watch.
  package mutating func watch(_ condition: Expectation?) {
    guard condition != watched else { return }
    breakpoint.changes.append(Breakpoint.Change(former: watched, event: cursor, branchCount: branches.count))
    breakpoint.condition = condition
    breakpoint.hit = nil
  }

  /// Runs commands that the user's watch must not cut short.
  package mutating func withoutWatch(_ perform: (inout Run) -> Void) {
    let kept = breakpoint
    breakpoint = Breakpoint()
    perform(&self)
    breakpoint = kept
  }

  /// Takes back the last `watch` command, unless the user has acted since. Returns whether it did.
  package mutating func undoWatch() -> Bool {
    guard let change = breakpoint.changes.last, change.event <= cursor else { return false }
    let hasRevised = revision != nil && branch >= change.branchCount
    guard !hasRevised, !hasActed(after: change.event) else { return false }
    breakpoint.changes.removeLast()
    breakpoint.condition = change.former
    breakpoint.hit = nil
    return true
  }

  /// Moves along the branch to an event, but not past the next time that the watched condition comes about.
  package mutating func advance(to event: Int) {
    guard watched != nil else { return seek(to: event) }
    while cursor < min(event, eventCount) {
      stepForward()
      if isAtWatchHit { return }
    }
  }

  /// Call this before an event, and ``noteWatchHit(in:_:)`` after it.
  var watchTracker: ConditionTracker? {
    guard let watched else { return nil }
    if let tracked = breakpoint.tracked, tracked.place == bookmark, tracked.tracker.condition == watched { return tracked.tracker }
    return ConditionTracker(watched, in: self)
  }

  mutating func noteWatchHit(in record: EventRecord, _ tracker: ConditionTracker?) {
    guard var tracker else { return }
    if let clause = tracker.news(of: record, in: self) { breakpoint.hit = Breakpoint.Hit(place: bookmark, clause: clause) }
    breakpoint.tracked = (tracker, bookmark)
  }
}
