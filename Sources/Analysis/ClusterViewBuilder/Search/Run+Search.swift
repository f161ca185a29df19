import ClusterView
import RaftExplanation
import RaftSession
import RaftSimulation

extension Run {
  /// Searches the event log, and the headlines of each event, each wave and each of `steps`.
  ///
  /// A longer step counts only if nothing within it matches as well, so that one commit is one match.
  package func matches(of pattern: SearchPattern, in events: ClosedRange<Int>, steps: [ClosedRange<Int>]) -> [EventSearch.Match] {
    var starts: [Int: Set<Int>] = [:]
    for step in waves(endingIn: events) + steps where step.count > 1 { starts[step.upperBound, default: []].insert(step.lowerBound) }
    var replay = self
    replay.seek(to: events.lowerBound - 1)
    var matches: [EventSearch.Match] = []
    for event in events {
      replay.stepForward()
      let texts = replay.lines(of: event).map { $0.sentence } + replay.headlineTexts(from: event)
      if let fit = pattern.fit(in: texts) { matches.append(EventSearch.Match(event...event, fit)) }
      for first in starts[event, default: []].sorted(by: >) {
        let best = matches.reversed().prefix { $0.event >= first }.map { $0.fit }.min()
        guard best != .wholeWords, let fit = pattern.fit(in: replay.headlineTexts(from: first)), fit != best else { continue }
        if matches.last?.event == event { matches.removeLast() }
        matches.append(EventSearch.Match(first...event, fit))
      }
    }
    return matches
  }

  private func waves(endingIn events: ClosedRange<Int>) -> [ClosedRange<Int>] {
    let first = max(events.lowerBound - Self.eventsShownBefore, 1)
    let last = min(events.upperBound + Self.eventsShownBefore, eventCount)
    let ends = [first - 1] + Waves.ends(in: records(first...last)) + [last]
    return zip(ends, ends.dropFirst()).compactMap { $0 < $1 ? $0 + 1...$1 : nil }
  }

  private func headlineTexts(from first: Int) -> [String] {
    news(since: first - 1).map { $0.headline }.map { ["\($0.lead) \($0.detail)"] } ?? []
  }
}
