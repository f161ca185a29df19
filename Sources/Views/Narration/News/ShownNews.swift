import ClusterView
import Explanations
import Runs
import Simulation

/// The news of the step that led to the cursor.
package struct ShownNews: Sendable {
  private struct Entry: Sendable {
    /// Where the news is shown. While a run plays, this moves on over quiet events.
    var place: Bookmark
    let start: Int
    let news: News
  }

  /// A longer jump is told from its last milestone, because nobody could read all that it passed.
  private static let eventCountMax: Int = 4096
  private static let longStepCountMax: Int = 256

  private var current: Entry?
  /// Still on the screen while the last step is animated.
  private var previous: Entry?
  /// The latest steps of several events, whose headlines a search must find again.
  package private(set) var longSteps: [ClosedRange<Int>] = []

  package init() {}

  package func at(_ place: Bookmark) -> News? { [current, previous].first { $0?.place == place }??.news }

  package func start(at place: Bookmark) -> Int? { [current, previous].first { $0?.place == place }??.start }

  package func isCurrent(at place: Bookmark) -> Bool { current?.place == place }

  /// Shows the step from event `start` to the cursor, or the last event alone if the cursor is not after `start`.
  package mutating func tell(since start: Int, in run: Run) {
    previous = current
    current = Self.entry(since: start, in: run)
    guard let current, run.cursor - current.start > 1 else { return }
    longSteps.append(current.start + 1...run.cursor)
    if longSteps.count > Self.longStepCountMax { longSteps.removeFirst() }
  }

  /// Shows what an action has led to. If that is nothing of note, the action stays the news.
  package mutating func tell(resultOf action: Int, in run: Run) {
    tell(since: action, in: run)
    if let current, let ending = Self.failover(endingWith: current, in: run) { self.current = ending }
    if current?.news.lead.kind.isMoment != true { tell(since: action - 1, in: run) }
  }

  /// Shows what has happened since the last action of a run that has just been opened.
  package mutating func open(_ run: Run) {
    tell(since: run.lastAction ?? 0, in: run)
  }

  /// Keeps up with a run that is playing. A moment stays until the next one, and a wave's messages add up to one sentence.
  package mutating func follow(from place: Bookmark, in run: Run) {
    let shown = current?.place == place ? current : nil
    let isRoutine = run.cursor == place.event + 1 && run.record(of: run.cursor)?.isRoutine == true
    let latest = isRoutine && shown != nil ? nil : Self.entry(since: place.event, in: run)
    guard var shown else {
      current = latest
      return
    }
    guard let latest, Self.replaces(shown.news.lead, with: latest.news.lead, in: run) else {
      shown.place = run.bookmark
      current = shown
      return
    }
    let kind = latest.news.lead.kind
    let continuesWave = kind == shown.news.lead.kind && (!kind.isMoment || kind == .replacement)
    current = Self.failover(endingWith: latest, in: run) ?? (continuesWave ? Self.entry(since: shown.start, in: run) : latest)
  }

  private static func replaces(_ shown: NewsItem, with latest: NewsItem, in run: Run) -> Bool {
    if latest.kind == .quiet { return false }
    let isOutcome = shown.kind.isMoment && !shown.kind.isAction
    guard isOutcome, !latest.kind.isMoment else { return true }
    // Without a leader, the election is the story.
    return latest.kind == .remark || (latest.tone == .election && run.cluster.actingLeader == nil)
  }

  private static func failover(endingWith latest: Entry, in run: Run) -> Entry? {
    guard let failover = FailoverNews(run, latest: latest.news.lead) else { return nil }
    return Entry(place: run.bookmark, start: failover.start, news: failover.news)
  }

  private static func entry(since event: Int, in run: Run) -> Entry? {
    var start = min(event, run.cursor - 1)
    if run.cursor - start > eventCountMax && !run.hasManyRequests(after: start) {
      start = max(start, (run.previousMilestone(before: run.cursor + 1) ?? 0) - 1)
    }
    return run.news(since: start).map { Entry(place: run.bookmark, start: start, news: $0) }
  }
}
