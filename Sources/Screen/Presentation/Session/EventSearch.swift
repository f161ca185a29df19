/// Searches a source's events from its cursor, wrapping around at the ends.
struct EventSearch {
  let source: any EventSource
  let text: String
  let isForward: Bool

  private var cursor: Int { source.bookmark.event }

  /// Returns the actions that go to the next match, or that say why there is none.
  func actions(_ keys: KeyMap) -> [ScreenAction] {
    // A transcript starts out as a search for differences.
    if text.isEmpty && source.transcript != nil { return [nextDifference] }
    if text.isEmpty { return [.problem("No search yet. Press \(keys.name(of: .search)) to search.")] }
    let earlier = 1..<max(cursor, 1)
    let later = cursor + 1..<source.eventCount + 1
    if let event = match(in: isForward ? later : earlier) { return [.seek(event), .inform("/\(text)   event \(event)")] }
    if let event = match(in: isForward ? earlier : later) {
      return [.seek(event), .inform("/\(text)   event \(event), wrapped to the \(isForward ? "start" : "end")")]
    }
    let isHere = match(in: earlier.upperBound..<cursor + 1) != nil
    return [.problem("No \(isHere ? "other " : "")event matches \"\(text)\".")]
  }

  private func match(in events: Range<Int>) -> Int? { source.event(matching: text, in: events, isFirst: isForward) }

  private var nextDifference: ScreenAction {
    if let event = isForward ? source.milestone(after: cursor) : source.milestone(before: cursor) { return .seek(event) }
    if source.milestone(after: 0) == nil { return .inform("All directives match.") }
    return .inform("No \(isForward ? "later" : "earlier") directive differs.")
  }
}
