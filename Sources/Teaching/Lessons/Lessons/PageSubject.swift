import ClusterView
import Explanations
import Raft
import Runs
import Simulation

/// What a reader wants explained when they ask "why" on a lesson's page.
package enum PageSubject: Hashable, Sendable {
  case event(Int)
  /// The page points at an entry that cannot commit.
  case stalledEntry
  /// Nothing happens on the page but ticks and heartbeats, so it is about its terms.
  case terms([Glossary.Entry])

  private static let termCountMax: Int = 3

  /// - Parameters:
  ///   - news: The news of the page's movement.
  ///   - run: The lesson's run, at the page's event.
  package init(of stop: LessonStop, news: News?, in run: Run) {
    let events = Array(stride(from: stop.firstEvent + 1, through: stop.event, by: 1))
    let items = events.isEmpty ? [] : (news?.items ?? []).filter { $0.kind != .quiet }
    guard let lead = items.first(where: { !$0.kind.isAction }) ?? items.first else {
      let terms = Self.terms(in: stop.title + " " + stop.prose)
      self = terms.isEmpty ? .event(stop.event) : .terms(terms)
      return
    }
    // A value matters more than the no-op before it, even if that displaces another value.
    let commit = events.last { run.record(of: $0)?.committedRequests.isEmpty == false }
    let hasResult = lead.kind.isMoment && lead.kind != .failedCandidacy
    if lead.kind == .commit || lead.kind == .loss, let commit {
      self = .event(commit)
    } else if hasResult {
      self = .event(lead.event)
    } else if let refusal = events.first(where: { event in run.lines(of: event).contains { $0.kind == .refused } }) {
      self = .event(refusal)
    } else {
      self = Self.pointsAtStalledEntry(stop, in: run.cluster) ? .stalledEntry : .event(lead.event)
    }
  }

  private static func pointsAtStalledEntry(_ stop: LessonStop, in cluster: Cluster) -> Bool {
    let isStalled = cluster.leader != nil && cluster.network.nextDeliverable == nil
    guard isStalled, stop.question == nil else { return false }
    for case .cell(_, let index) in stop.highlights where index > cluster.commits.lastIndex { return true }
    return false
  }

  /// The first terms of the glossary in a text. A term has one word or two.
  private static func terms(in text: String) -> [Glossary.Entry] {
    var words = text.split { !$0.isLetter && $0 != "-" }.map { String($0) }[...]
    var terms: [Glossary.Entry] = []
    while terms.count < termCountMax, let word = words.popFirst() {
      let pair = words.first.flatMap { Glossary.entry(for: word + " " + $0) }
      if pair != nil { words.removeFirst() }
      if let term = pair ?? Glossary.entry(for: word), !terms.contains(term) { terms.append(term) }
    }
    return terms
  }
}
