import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// A line under the cluster that gives figures which no picture shows. The most important come first.
enum LessonReadout: String, Hashable, Sendable, CaseIterable {
  case contents, reports, ballots, lease, promises, commits, elapsed, delays, latency, members, quorums, snapshots, checks, rules, client
  case forecast
  /// Figure 2 of the Raft paper: the state of the node that the page points at, and the fields of the message.
  case disk, memory, replication, fields

  /// More lines would crowd a small picture.
  private static let defaultCountMax: Int = 2
  private static let electionWords: Set<String> = ["vote", "votes", "elect", "elects", "win", "wins"]

  /// The readouts for a page whose `show` line names none.
  ///
  /// - Parameter records: The events of the page's movement.
  static func defaults(for stop: LessonStop, records: [EventRecord], settings: ClusterSettings) -> [LessonReadout] {
    var wanted = Set(stop.queries.compactMap { LessonReadout(showing: $0) })
    let words = stop.words
    let countsVotes = records.contains { $0.delivered?.message.kind == .voteResponse }
    if countsVotes && !words.isDisjoint(with: electionWords) { wanted.insert(.ballots) }
    if settings.readMethod != .quorum && words.contains("lease") { wanted.insert(.lease) }
    if stop.prose.contains(text: "commit index") { wanted.insert(.commits) }
    if words.contains("client") && records.contains(where: { $0.input.clientAction != nil }) { wanted.insert(.client) }
    if !settings.mutants.isEmpty {
      // A broken rule may change the quorums.
      wanted.remove(.quorums)
      if words.contains("off") { wanted.insert(.rules) }
    }
    // The tally has the same figures.
    if stop.pictures.contains(.votes) { wanted.remove(.quorums) }
    // The line could give away the answer.
    if let asked = stop.question?.query.flatMap({ LessonReadout(showing: $0) }) { wanted.remove(asked) }
    return Array(allCases.filter { wanted.contains($0) }.prefix(defaultCountMax))
  }

  private init?(showing query: LessonQuery) {
    switch query {
    case .reports: self = .reports
    case .grants: self = .ballots
    case .cluster(.commitIndexes): self = .commits
    case .cluster(.delays), .cluster(.delaysAt): self = .delays
    case .members: self = .members
    case .quorum(_, voters: nil): self = .quorums
    case .cluster(.broken): self = .checks
    default: return nil
    }
  }
}

extension Input {
  /// What a client asks for, such as `reads ‘k’ at S1`. Nil for any other input.
  var clientAction: String? {
    switch self {
    case .propose(let node, let value): "proposes ‘\(value)’ at \(nodeName(node))"
    case .put(let node, let key, let value): "writes ‘\(key)=\(value)’ at \(nodeName(node))"
    case .read(let node, let key): "reads ‘\(key)’ at \(nodeName(node))"
    default: nil
    }
  }
}
