import Narration
import Runs

extension Session {
  /// - Parameter text: Nil to repeat the last search.
  mutating func search(for text: String? = nil, isForward: Bool = true) -> [ScreenAction] {
    let query = text ?? eventSearch.text
    // A transcript starts out as a search for differences.
    if query.isEmpty && source.transcript != nil { return [nextDifference(isForward: isForward)] }
    if query.isEmpty { return [.problem("No search yet. Press \(keys.name(of: .search)) to search.")] }
    if text != nil || searchedBranch != bookmark.branch { eventSearch = EventSearch(query) }
    searchedBranch = bookmark.branch
    return EventSearchJob(eventSearch, in: source, steps: playback.news.longSteps, isForward: isForward).start()
  }

  mutating func showMatch(of search: EventSearch, isForward: Bool) -> [ScreenAction] {
    let query = search.text
    eventSearch = search
    let found = eventSearch.advance(from: cursor, of: source.eventCount, isForward: isForward) { [source, playback] in
      source.matches(of: $0, in: $1, steps: playback.news.longSteps)
    }
    guard let found else { return [.problem("No event matches \"\(query)\".")] }
    let actions = seek(to: found.match.event)
    if let run { playback.news.tell(since: found.match.events.lowerBound - 1, in: run) }
    return actions + [.inform("/\(query)   \(found.note)   \(keys.name(of: .searchNext)) next")]
  }

  private func nextDifference(isForward: Bool) -> ScreenAction {
    if let event = isForward ? source.milestone(after: cursor) : source.milestone(before: cursor) { return .seek(event) }
    if source.milestone(after: 0) == nil { return .inform("All directives match.") }
    return .inform("No \(isForward ? "later" : "earlier") directive differs.")
  }
}
