/// A search of the events. It goes once around the matches of whole words, and then around those inside longer words.
///
/// A long run is read in sections, and only as far as the next match.
package struct EventSearch: Sendable {
  package struct Match: Hashable, Sendable {
    /// One event, or the step whose headline matches.
    package let events: ClosedRange<Int>
    package let fit: SearchPattern.Fit

    package init(_ events: ClosedRange<Int>, _ fit: SearchPattern.Fit) {
      self.events = events
      self.fit = fit
    }

    package var event: Int { events.upperBound }
  }

  /// Returns the matches that end in a range of events, in order.
  package typealias Reader = (SearchPattern, ClosedRange<Int>) -> [Match]

  private struct Section: Sendable {
    let events: ClosedRange<Int>
    /// Nil until it has been read.
    var matches: [Match]?
  }

  package static let sectionLength: Int = 4000

  package let text: String
  private var sections: [Section] = []
  private var current: Match?
  /// The match at which the present round began, and its direction.
  private var roundStart: Match?
  private var isForward: Bool = true

  package init(_ text: String = "") { self.text = text }

  /// Returns the next match, and a line that says which one it is. Nil if nothing matches.
  package mutating func advance(from cursor: Int, of eventCount: Int, isForward: Bool, read: Reader) -> (match: Match, note: String)? {
    divide(eventCount)
    if current?.event != cursor { current = nil }
    if current == nil || isForward != self.isForward { roundStart = current }
    self.isForward = isForward
    let fit = current?.fit ?? .wholeWords
    var found = next(fit, from: cursor, read)
    if found == nil || found == roundStart {
      found = next(fit == .wholeWords ? .partOfWord : .wholeWords, from: cursor, read) ?? found
      roundStart = nil
    }
    current = found
    roundStart = roundStart ?? found
    return found.map { ($0, note(on: $0, from: cursor)) }
  }

  /// The first section that `advance` would have to read. Nil if it has all that it needs.
  package mutating func unreadSection(from cursor: Int, of eventCount: Int, isForward: Bool) -> ClosedRange<Int>? {
    divide(eventCount)
    var copy = self
    var first: ClosedRange<Int>?
    _ = copy.advance(from: cursor, of: eventCount, isForward: isForward) { _, events in
      first = first ?? events
      return []
    }
    return first
  }

  package mutating func store(_ matches: [Match], ofSection events: ClosedRange<Int>) {
    if let position = sections.firstIndex(where: { $0.events == events }) { sections[position].matches = matches }
  }

  package var readCount: Int { sections.reduce(0) { $0 + ($1.matches == nil ? 0 : $1.events.count) } }

  private mutating func divide(_ eventCount: Int) {
    let known = sections
    sections = stride(from: 1, through: eventCount, by: Self.sectionLength).map { first in
      let events = first...min(first + Self.sectionLength - 1, eventCount)
      return known.first { $0.events == events } ?? Section(events: events)
    }
  }

  private func isAhead(_ event: Int, of cursor: Int) -> Bool { isForward ? event > cursor : event < cursor }

  private mutating func next(_ fit: SearchPattern.Fit, from cursor: Int, _ read: Reader) -> Match? {
    let edge = isForward ? 0 : Int.max
    return nearest(fit, beyond: cursor, read) ?? nearest(fit, beyond: edge, read)
  }

  private mutating func nearest(_ fit: SearchPattern.Fit, beyond event: Int, _ read: Reader) -> Match? {
    for position in isForward ? Array(sections.indices) : sections.indices.reversed() {
      let events = sections[position].events
      guard isAhead(isForward ? events.upperBound : events.lowerBound, of: event) else { continue }
      let matches = sections[position].matches ?? read(SearchPattern(text), events)
      sections[position].matches = matches
      let ahead = matches.filter { $0.fit == fit && isAhead($0.event, of: event) }
      if let match = isForward ? ahead.first : ahead.last { return match }
    }
    return nil
  }

  private func note(on match: Match, from cursor: Int) -> String {
    let isAllRead = sections.allSatisfy { $0.matches != nil }
    let counted = sections.filter { isAllRead || $0.events.contains(match.event) }
    let matches = counted.flatMap { $0.matches ?? [] }
    let alike = matches.filter { $0.fit == match.fit }
    let number = alike.count { $0.event <= match.event }
    var note = "match \(number) of \(alike.count)"
    if match.fit == .partOfWord {
      note += " inside longer words"
    } else if alike.count < matches.count {
      note += " (and \(matches.count - alike.count) inside longer words)"
    }
    if !isAllRead { note += " in events \(counted[0].events.lowerBound) to \(counted[0].events.upperBound)" }
    if isAhead(cursor, of: match.event) { note += ", wrapped to the \(isForward ? "start" : "end")" }
    return note
  }
}

extension SearchPattern {
  package func matches(in events: ClosedRange<Int>, texts: (_ event: Int) -> [String]) -> [EventSearch.Match] {
    events.compactMap { event in fit(in: texts(event)).map { EventSearch.Match(event...event, $0) } }
  }
}
