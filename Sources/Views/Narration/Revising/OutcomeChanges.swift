import ClusterView
import ClusterViewBuilder
import Raft
import Simulation
import TextFormats

/// What ends differently when a run's actions are repeated: safety, the requests' outcomes and the leader. Times and indexes differ by
/// chance, so they do not count.
struct OutcomeChanges {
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
  private var groups: [Group] = []
  /// The number of requests that both runs have.
  private var pairCount: Int = 0

  /// - Parameter newEvent: The event that makes the same request as an event of the old run.
  init(from old: Cluster, to new: Cluster, newEvent: (Int) -> Int?) {
    self.old = old
    self.new = new
    let outcomes = Dictionary(keepingFirst: new.requestHistory.records.map { ($0.event, $0.outcome(in: new.commits)) })
    for request in old.requestHistory.records {
      guard let event = newEvent(request.event), let after = outcomes[event] else { continue }
      pairCount += 1
      let before = request.outcome(in: old.commits)
      if before == after { continue }
      if let position = groups.firstIndex(where: { $0.old == before && $0.new == after && $0.first.isRead == request.isRead }) {
        groups[position].count += 1
      } else {
        groups.append(Group(old: before, new: after, first: request))
      }
    }
    groups.sort { $0.count > $1.count }
  }

  /// The most important comes first. Never empty.
  var clauses: [String] {
    let found = safety + requests + leadership
    if !found.isEmpty { return found }
    return [new.leader.map { "\(nodeName($0)) still leads" } ?? "there is still no leader"]
  }

  private var safety: [String] {
    let before = old.violations.first?.checker
    guard let after = new.violations.first?.checker else { return before.map { ["\($0) is no longer violated"] } ?? [] }
    return [before == after ? "\(after) is still violated" : "\(after) is violated"]
  }

  /// Names the largest group, and the largest that succeeds in only one of the runs.
  private var requests: [String] {
    guard let largest = groups.first else {
      let isEveryRequest = pairCount == old.requestHistory.records.count && pairCount == new.requestHistory.records.count
      return pairCount == 0 ? [] : ["every \(isEveryRequest ? "request" : "other request") ends as before"]
    }
    let named = [largest] + groups.dropFirst().filter { $0.changesSuccess }.prefix(1)
    let otherCount = groups.reduce(0) { $0 + $1.count } - named.reduce(0) { $0 + $1.count }
    let others = otherCount == 0 ? [] : [counted(otherCount, "more request ends", "more requests end") + " differently"]
    return named.map(Self.clause) + others
  }

  private var leadership: [String] {
    if old.leader == new.leader { return [] }
    guard let leader = new.leader else { return ["there is no leader at the end"] }
    return ["\(nodeName(leader)) leads " + (old.leader.map { "instead of \(nodeName($0))" } ?? "at the end")]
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
