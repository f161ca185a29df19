import Runs

/// A change to make to the copy of a place.
package struct PlaceUpdate: Hashable, Sendable {
  /// Tells the places of one start apart.
  package let id: Int
  /// Nil if the place needs no copy any more.
  package let text: String?
}

/// Knows what the copy of a place holds, and encodes each event only once.
struct PlaceKeeper: Sendable {
  /// What tells the states of a run apart, without reading its events.
  struct Version: Equatable, Sendable {
    private let eventCounts: [Int]
    private let names: [String]
    private let captions: [Bookmark: EventCaption]
    private let watched: Expectation?

    init(_ run: Run) {
      let branches = run.branches
      eventCounts = branches.indices.dropFirst(run.isLive ? 1 : 0).map { branches[$0].eventCount }
      names = branches.indices.map { branches[$0].name }
      captions = run.captions
      watched = run.watched
    }
  }

  var id: Int = 0
  /// Nil while the place has no copy.
  var kept: Version?
  private var log: WorkLog?
  private var work: String = ""

  /// The whole run as a ``WorkLog``.
  mutating func work(of run: Run) -> String {
    if log?.canContinue(with: run) != true {
      log = WorkLog(settings: run.mainSettings, known: 0)
      work = log?.firstLine ?? ""
    }
    work += log?.newLines(of: run) ?? ""
    return work
  }
}
