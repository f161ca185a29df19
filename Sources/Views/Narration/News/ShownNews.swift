import ClusterView
import Explanations
import Raft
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

  /// Messages of one kind that are arriving together. Their news is told once, when the last has come.
  private struct Arrivals: Sendable {
    /// The last event before them.
    let start: Int
    private let kind: MessageKind
    private let dueTimes: ClosedRange<UInt64>

    /// A message that takes more than twice as long as the first is not waited for.
    init(beginningWith first: InFlightMessage, in record: EventRecord) {
      start = record.number - 1
      kind = first.message.kind
      let flight = max(first.dueAt, first.sentAt) - first.sentAt
      dueTimes = first.dueAt...max(first.dueAt, record.time) + flight
    }

    func areUnderWay(in network: Network) -> Bool {
      network.messages.contains { $0.message.kind == kind && dueTimes.contains($0.dueAt) && network.status(of: $0) == .inFlight }
    }
  }

  /// A longer jump is told from its last milestone, because nobody could read all that it passed.
  private static let eventCountMax: Int = 4096
  private static let longStepCountMax: Int = 256

  private var current: Entry?
  /// Still on the screen while the last step is animated.
  private var previous: Entry?
  private var arrivals: Arrivals?
  /// Whether proposals are being sent again, and nothing has come of that yet.
  package private(set) var isResending: Bool = false
  /// The latest steps of several events, whose headlines a search must find again.
  package private(set) var longSteps: [ClosedRange<Int>] = []

  package init() {}

  package func at(_ place: Bookmark) -> News? { [current, previous].first { $0?.place == place }??.news }

  package func start(at place: Bookmark) -> Int? { [current, previous].first { $0?.place == place }??.start }

  package func isCurrent(at place: Bookmark) -> Bool { current?.place == place }

  /// Shows the step from event `start` to the cursor, or the last event alone if the cursor is not after `start`.
  package mutating func tell(since start: Int, in run: Run) {
    previous = current
    arrivals = nil
    isResending = false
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

  /// Keeps up with a run that is playing. An outcome stays until the next moment, and what is routine is skipped.
  ///
  /// - Returns: Whether the sentence has changed.
  @discardableResult
  package mutating func follow(from place: Bookmark, in run: Run) -> Bool {
    guard let shown = current, shown.place == place else {
      arrivals = nil
      current = Self.entry(since: place.event, in: run)
      return true
    }
    current?.place = run.bookmark
    guard let next = successor(of: shown.news.lead, since: place.event, in: run) else { return false }
    isResending = next.news.lead.kind == .resend
    current = Self.failover(endingWith: next, in: run) ?? next
    return current?.news.lead.sentence != shown.news.lead.sentence
  }

  /// The news that is due after the events since `event`, if any is.
  private mutating func successor(of shown: NewsItem, since event: Int, in run: Run) -> Entry? {
    let record = run.cursor == event + 1 ? run.record(of: run.cursor) : nil
    if record?.isRoutine != true, let latest = Self.entry(since: event, in: run) {
      let isNews = replaces(shown, with: latest.news.lead, in: run)
      if latest.news.lead.kind == .resend { isResending = true }
      if isNews, latest.news.lead.kind.addsUp, let record, let message = record.delivered {
        arrivals = arrivals ?? Arrivals(beginningWith: message, in: record)
      } else if isNews {
        arrivals = nil
        return latest
      }
    }
    guard let wave = arrivals, !wave.areUnderWay(in: run.cluster.network) else { return nil }
    arrivals = nil
    guard let sum = Self.entry(since: wave.start, in: run), replaces(shown, with: sum.news.lead, in: run) else { return nil }
    return sum
  }

  private func replaces(_ shown: NewsItem, with latest: NewsItem, in run: Run) -> Bool {
    let routineKinds: [NewsItem.Kind] = [.quiet, .lostMessages, .diskWrite]
    if routineKinds.contains(latest.kind) || (latest.kind == .resend && isResending) { return false }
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

extension NewsItem.Kind {
  /// Whether one node after the other brings such news as a wave arrives.
  fileprivate var addsUp: Bool { [.truncation, .replacement, .catchUp].contains(self) || (!isMoment && self != .campaign) }
}
