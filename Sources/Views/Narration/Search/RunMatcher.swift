import ClusterView
import Explanations
import Runs
import Simulation

/// Searches the event log, and the headlines of each event, each wave and each step that the user has taken.
///
/// A longer step counts only if nothing within it matches as well, so that one commit is one match.
package struct RunMatcher: Sendable {
  private let pattern: SearchPattern
  private let lastEvent: Int
  /// The first events of the steps, by their last.
  private var starts: [Int: Set<Int>] = [:]
  private var replay: Run
  package private(set) var matches: [EventSearch.Match] = []

  package init(_ pattern: SearchPattern, in events: ClosedRange<Int>, of run: Run, steps: [ClosedRange<Int>]) {
    self.pattern = pattern
    lastEvent = events.upperBound
    replay = run
    replay.seek(to: events.lowerBound - 1)
    for step in replay.waves(endingIn: events) + steps where step.count > 1 { starts[step.upperBound, default: []].insert(step.lowerBound) }
  }

  package var unreadCount: Int { lastEvent - replay.cursor }

  package mutating func read(eventCountMax: Int) {
    for _ in 0..<min(eventCountMax, unreadCount) { readEvent() }
  }

  private mutating func readEvent() {
    let event = replay.stepForward().number
    let texts = replay.lines(of: event).map { $0.sentence } + replay.headlineTexts(from: event)
    if let fit = pattern.fit(in: texts) { matches.append(EventSearch.Match(event...event, fit)) }
    for first in starts[event, default: []].sorted(by: >) {
      let best = matches.reversed().prefix { $0.event >= first }.map { $0.fit }.min()
      guard best != .wholeWords, let fit = pattern.fit(in: replay.headlineTexts(from: first)), fit != best else { continue }
      if matches.last?.event == event { matches.removeLast() }
      matches.append(EventSearch.Match(first...event, fit))
    }
  }
}

extension Run {
  package func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps: [ClosedRange<Int>]) -> [EventSearch.Match] {
    var matcher = RunMatcher(pattern, in: events, of: self, steps: steps)
    matcher.read(eventCountMax: events.count)
    return matcher.matches
  }

  fileprivate func waves(endingIn events: ClosedRange<Int>) -> [ClosedRange<Int>] {
    let first = max(events.lowerBound - Self.eventsShownBefore, 1)
    let last = min(events.upperBound + Self.eventsShownBefore, eventCount)
    let ends = [first - 1] + Waves.ends(in: records(first...last)) + [last]
    return zip(ends, ends.dropFirst()).compactMap { $0 < $1 ? $0 + 1...$1 : nil }
  }

  fileprivate func headlineTexts(from first: Int) -> [String] {
    news(since: first - 1).map { $0.headline }.map { ["\($0.lead) \($0.detail)"] } ?? []
  }
}
