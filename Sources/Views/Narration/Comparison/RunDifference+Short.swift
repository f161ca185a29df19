import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

extension RunDifference.Ending {
  /// Times and indexes differ by chance, so they do not count.
  fileprivate func outcome(of key: RunDifference.RequestKey) -> RequestResult.Outcome? { request(key).map(cluster.outcome) }

  /// The highest term of any node.
  fileprivate var term: Term { cluster.nodes.reduce(0) { max($0, $1.disk.hardState.term) } }
}

// The difference in a few clauses: safety, the requests' outcomes and the leader.
extension RunDifference {
  /// The requests that have one old outcome and one new outcome.
  private struct Group {
    let old: RequestResult.Outcome
    let new: RequestResult.Outcome
    let first: RequestKey
    var count: Int = 1

    var changesSuccess: Bool { old.isSuccess != new.isSuccess }
  }

  /// Whether another draw could still take back a difference.
  func hasDifference(comparesTerms: Bool) -> Bool { leadersDiffer || !groups.isEmpty || (comparesTerms && !terms.isEmpty) }

  /// The largest comes first.
  private var groups: [Group] {
    var groups: [Group] = []
    for key in keys where differs(in: { $0.outcome(of: key) }) {
      guard let before = oldEndings[0].outcome(of: key), let after = newEndings[0].outcome(of: key) else { continue }
      if let position = groups.firstIndex(where: { $0.old == before && $0.new == after && $0.first.isRead == key.isRead }) {
        groups[position].count += 1
      } else {
        groups.append(Group(old: before, new: after, first: key))
      }
    }
    return groups.sorted { $0.count > $1.count }
  }

  /// The most important comes first. Never empty.
  ///
  /// - Parameter comparesTerms: Settings such as pre-vote leave the requests alone, and show only in the term.
  func clauses(comparesTerms: Bool) -> [String] {
    let found = safety + requests + leadership + (comparesTerms ? terms : [])
    if !found.isEmpty { return found }
    if old.cluster.leader != new.cluster.leader { return ["who leads at the end depends on the message delays"] }
    return [new.cluster.leader.map { "\(nodeName($0)) still leads" } ?? "there is still no leader"]
  }

  private var safety: [String] {
    let before = old.cluster.violations.first?.plainName
    guard let after = new.cluster.violations.first?.plainName else { return before == nil ? [] : ["safety is no longer violated"] }
    return ["safety is \(before == after ? "still " : "")violated: \(after)"]
  }

  /// Names the largest group, and the largest that succeeds in only one of the runs.
  private var requests: [String] {
    let groups = groups
    let pairs = keys.filter { newEndings[0].positions[$0] != nil }
    let changedCount = pairs.count { newEndings[0].outcome(of: $0) != oldEndings[0].outcome(of: $0) }
    let chanceCount = changedCount - groups.reduce(0) { $0 + $1.count }
    let subject = counted(chanceCount, "outcome differs", "outcomes differ")
    let chance = chanceCount == 0 ? [] : ["\(subject) here, but not with every draw of the message delays"]
    guard let largest = groups.first else {
      if chanceCount > 0 { return ["no request reliably ends differently"] + chance }
      let isEveryRequest =
        pairs.count == old.cluster.requestHistory.records.count && pairs.count == new.cluster.requestHistory.records.count
      return pairs.isEmpty ? [] : ["every \(isEveryRequest ? "request" : "other request") ends as before"]
    }
    let named = [largest] + groups.dropFirst().filter { $0.changesSuccess }.prefix(1)
    let otherCount = groups.reduce(0) { $0 + $1.count } - named.reduce(0) { $0 + $1.count }
    let others = otherCount == 0 ? [] : [counted(otherCount, "more request ends", "more requests end") + " differently"]
    return named.map(Self.clause) + others + chance
  }

  private var leadership: [String] {
    guard leadersDiffer else { return [] }
    guard let leader = new.cluster.leader else { return ["there is no leader at the end"] }
    return ["\(nodeName(leader)) leads " + (old.cluster.leader.map { "instead of \(nodeName($0))" } ?? "at the end")]
  }

  private var terms: [String] {
    guard differs(in: { $0.term }) else { return [] }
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
