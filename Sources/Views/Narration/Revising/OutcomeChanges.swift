import ClusterView
import ClusterViewBuilder
import Raft
import Simulation
import TextFormats

/// How a run ends, as far as a repetition compares it. Times and indexes differ by chance, so they do not count.
struct RunEnding: Sendable {
  /// By the event that made the request in the original run.
  let outcomes: [Int: RequestResult.Outcome]
  let leader: NodeID?
  /// The highest term of any node.
  let term: Term

  /// - Parameter event: The event of `end`'s run that makes the same request as an event of the original.
  init(_ end: Cluster, original: Cluster, event: (Int) -> Int?) {
    let own = Dictionary(keepingFirst: end.requestHistory.records.map { ($0.event, $0.outcome(in: end.commits)) })
    var outcomes: [Int: RequestResult.Outcome] = [:]
    for request in original.requestHistory.records { outcomes[request.event] = event(request.event).flatMap { own[$0] } }
    self.outcomes = outcomes
    leader = end.leader
    term = end.nodes.reduce(0) { max($0, $1.disk.hardState.term) }
  }
}

/// What ends differently when a run's actions are repeated with a change: safety, the requests' outcomes and the leader.
///
/// A change also shifts the random delays of all later messages. So it is blamed only if no draw of them has the same ending both ways.
struct OutcomeChanges: Sendable {
  /// The requests that have one old outcome and one new outcome.
  private struct Group {
    let old: RequestResult.Outcome
    let new: RequestResult.Outcome
    let first: RequestRecord
    var count: Int = 1

    var changesSuccess: Bool { old.isSuccess != new.isSuccess }
  }

  private let old: Cluster
  private let new: Cluster
  /// Settings such as pre-vote leave the requests alone, and show only in the term.
  private let comparesTerms: Bool
  /// The endings without and with the change: first the two that the user sees, and then one for each other draw.
  private var oldEndings: [RunEnding]
  private(set) var newEndings: [RunEnding]

  init(from old: Cluster, to new: Cluster, comparesTerms: Bool, newEvent: (Int) -> Int?) {
    self.old = old
    self.new = new
    self.comparesTerms = comparesTerms
    oldEndings = [RunEnding(old, original: old) { $0 }]
    newEndings = [RunEnding(new, original: old, event: newEvent)]
  }

  /// Each draw is tried without the change first.
  var awaitsOldEnding: Bool { oldEndings.count == newEndings.count }

  mutating func add(_ ending: RunEnding) {
    if awaitsOldEnding { oldEndings.append(ending) } else { newEndings.append(ending) }
  }

  /// Whether another draw could still take back a difference.
  var hasDifference: Bool { differs { $0.leader } || !groups.isEmpty || !terms.isEmpty }

  private func differs<Value: Equatable>(_ value: (RunEnding) -> Value) -> Bool {
    !oldEndings.contains { before in newEndings.contains { value($0) == value(before) } }
  }

  /// The largest comes first.
  private var groups: [Group] {
    var groups: [Group] = []
    for request in old.requestHistory.records where differs({ $0.outcomes[request.event] }) {
      guard let before = oldEndings[0].outcomes[request.event], let after = newEndings[0].outcomes[request.event] else { continue }
      if let position = groups.firstIndex(where: { $0.old == before && $0.new == after && $0.first.isRead == request.isRead }) {
        groups[position].count += 1
      } else {
        groups.append(Group(old: before, new: after, first: request))
      }
    }
    return groups.sorted { $0.count > $1.count }
  }

  /// The most important comes first. Never empty.
  var clauses: [String] {
    let found = safety + requests + leadership + terms
    if !found.isEmpty { return found }
    if old.leader != new.leader { return ["who leads at the end depends on the message delays"] }
    return [new.leader.map { "\(nodeName($0)) still leads" } ?? "there is still no leader"]
  }

  private var safety: [String] {
    let before = old.violations.first?.checker
    guard let after = new.violations.first?.checker else { return before.map { ["\($0) is no longer violated"] } ?? [] }
    return [before == after ? "\(after) is still violated" : "\(after) is violated"]
  }

  /// Names the largest group, and the largest that succeeds in only one of the runs.
  private var requests: [String] {
    let groups = groups
    let pairs = newEndings[0].outcomes
    let changedCount = pairs.count { $0.value != oldEndings[0].outcomes[$0.key] }
    let chanceCount = changedCount - groups.reduce(0) { $0 + $1.count }
    let subject = counted(chanceCount, "outcome differs", "outcomes differ")
    let chance = chanceCount == 0 ? [] : ["\(subject) here, but not with every draw of the message delays"]
    guard let largest = groups.first else {
      if chanceCount > 0 { return ["no request reliably ends differently"] + chance }
      let isEveryRequest = pairs.count == old.requestHistory.records.count && pairs.count == new.requestHistory.records.count
      return pairs.isEmpty ? [] : ["every \(isEveryRequest ? "request" : "other request") ends as before"]
    }
    let named = [largest] + groups.dropFirst().filter { $0.changesSuccess }.prefix(1)
    let otherCount = groups.reduce(0) { $0 + $1.count } - named.reduce(0) { $0 + $1.count }
    let others = otherCount == 0 ? [] : [counted(otherCount, "more request ends", "more requests end") + " differently"]
    return named.map(Self.clause) + others + chance
  }

  private var leadership: [String] {
    guard differs({ $0.leader }) else { return [] }
    guard let leader = new.leader else { return ["there is no leader at the end"] }
    return ["\(nodeName(leader)) leads " + (old.leader.map { "instead of \(nodeName($0))" } ?? "at the end")]
  }

  private var terms: [String] {
    guard comparesTerms, differs({ $0.term }) else { return [] }
    return ["the run ends in term \(newEndings[0].term) instead of \(oldEndings[0].term)"]
  }

  private static func clause(about group: Group) -> String {
    let ending = "instead of \(group.old.predicates.gerund)"
    if group.count > 1 { return "\(group.count) \(group.first.isRead ? "reads" : "values") \(group.new.predicates.plural) \(ending)" }
    let name = (group.first.isRead ? "the read of " : "") + group.first.value.newsName
    return "\(name) \(group.new.predicates.singular) \(ending)"
  }
}

extension RequestResult.Outcome {
  fileprivate var isSuccess: Bool { self != .lost && self != .waiting }

  var predicates: (singular: String, plural: String, gerund: String) {
    switch self {
    case .fast: ("commits fast", "commit fast", "committing fast")
    case .direct: ("commits directly", "commit directly", "committing directly")
    case .classic: ("takes the classic track", "take the classic track", "taking the classic track")
    case .fellBack: ("falls back", "fall back", "falling back")
    case .read: ("is answered", "are answered", "being answered")
    case .waiting: ("still waits", "still wait", "waiting")
    case .moved, .retried, .recovered, .delayed, .lost: ("is \(rawValue)", "are \(rawValue)", "being \(rawValue)")
    }
  }
}
