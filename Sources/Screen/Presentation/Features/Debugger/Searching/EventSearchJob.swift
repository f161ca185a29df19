import Narration
import Runs

/// Reads the events as far as a search's next match.
struct EventSearchJob: Job {
  private static let eventsPerPiece: Int = 100

  let name: String = "search"
  private var search: EventSearch
  private let source: any EventSource
  private let steps: [ClosedRange<Int>]
  private let isForward: Bool
  /// The section that is being read. Nil once there is none left.
  private var section: ClosedRange<Int>?
  private var matcher: RunMatcher?

  init(_ search: EventSearch, in source: any EventSource, steps: [ClosedRange<Int>], isForward: Bool) {
    self.search = search
    self.source = source
    self.steps = steps
    self.isForward = isForward
    beginSection()
  }

  var progressText: String {
    let inSection = matcher.map { (section?.count ?? 0) - $0.unreadCount } ?? 0
    return "Searching: \(search.readCount + inSection) of \(source.eventCount) events"
  }

  mutating func advance() -> [ScreenAction]? {
    if let section, let matches = read(section) {
      search.store(matches, ofSection: section)
      beginSection()
    }
    return section == nil ? [.showMatch(search, isForward: isForward)] : nil
  }

  private mutating func beginSection() {
    section = search.unreadSection(from: source.bookmark.event, of: source.eventCount, isForward: isForward)
    guard let section, let run = source.run else { return }
    matcher = RunMatcher(SearchPattern(search.text), in: section, of: run, steps: steps)
  }

  /// Returns nil until the whole section has been read. Only a simulation needs several pieces, because it has to be replayed.
  private mutating func read(_ section: ClosedRange<Int>) -> [EventSearch.Match]? {
    matcher?.read(eventCountMax: Self.eventsPerPiece)
    guard let matcher else { return source.matches(of: SearchPattern(search.text), in: section, steps: steps) }
    return matcher.unreadCount == 0 ? matcher.matches : nil
  }
}
