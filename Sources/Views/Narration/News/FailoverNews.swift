import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Sums up an election that has followed the last action: who leads now, and what has become of the values that were open.
struct FailoverNews {
  /// The last event before the win.
  let start: Int
  private let step: StepFacts
  private let action: Int
  private let election: NewsItem

  /// How many of the latest requests are searched for open values.
  private static let requestCountMax: Int = 64
  /// The sentence takes the place of these.
  private static let summedKinds: [NewsItem.Kind] = [
    .commit, .secondCommit, .leadersCommit, .answer, .loss, .retry, .stepDown, .failedCandidacy, .truncation, .replacement, .catchUp,
  ]

  /// Returns nil unless the latest news follows from the present leader's election.
  init?(_ run: Run, latest: NewsItem) {
    guard Self.summedKinds.contains(latest.kind) else { return nil }
    action = run.lastAction ?? 0
    guard action < run.cursor, let win = run.milestones(in: action + 1...run.cursor).last(where: { $0.kind == .election }) else {
      return nil
    }
    start = win.event - 1
    step = StepFacts(run, since: start)
    guard let election = LeaderNews(step: step).items.first(where: { $0.kind == .election }) else { return nil }
    guard election.nodes.first == run.cluster.actingLeader else { return nil }
    self.election = election
  }

  var news: News { News([summary]) }

  private var summary: NewsItem {
    let requests = openRequests
    let cluster = step.cluster
    func isCommitted(_ request: RequestRecord) -> Bool { request.commit != nil || cluster.usurpation(by: request)?.isCommitted == true }
    let committed = requests.filter(isCommitted)
    let lost = requests.filter(cluster.isLost)
    let waiting = requests.filter { !isCommitted($0) && !cluster.isLost($0) }
    let fates = [fate("committed", of: committed), fate("lost", of: lost), fate("still open", of: waiting)].compactMap { $0 }
    let commit = latestCommit
    guard !fates.isEmpty || commit != nil else { return election }

    let leadership = "\(nodeNames(election.nodes)) now leads term \(election.term ?? 0)"
    let sentence = leadership + (fates.isEmpty ? ", and has committed its no-op." : "; \(list(fates)).")
    let outcome: Headline.Tone = commit == nil ? .election : .commit
    let kind: NewsItem.Kind = commit == nil ? .election : .commit
    var item = NewsItem(kind, event: commit?.event ?? election.event, lost.isEmpty ? outcome : .fault, sentence)
    item.nodes = election.nodes
    item.term = election.term
    item.indexes = commit.map { [$0.index] } ?? []
    return item
  }

  /// The last commit since the election.
  private var latestCommit: CommitRecord? {
    let commits = step.cluster.commits
    return commits[commits.lastIndex].flatMap { $0.event > start ? $0 : nil }
  }

  /// The writes that were neither answered nor lost before the last action.
  private var openRequests: [RequestRecord] {
    let records = step.cluster.requestHistory.records
    var lostSince: [Int] = []
    for milestone in step.run.milestones(in: max(action, 1)...step.run.cursor) {
      if case .lost(let position, _) = milestone.development { lostSince.append(position) }
    }
    let positions = records.indices.suffix(Self.requestCountMax).filter { position in
      let request = records[position]
      if request.isRead { return false }
      if request.commit == nil && request.loss != nil { return lostSince.contains(position) }
      return request.answer?.event ?? .max >= action
    }
    return positions.map { records[$0] }
  }

  private func fate(_ word: String, of requests: [RequestRecord]) -> String? {
    if requests.isEmpty { return nil }
    return "\(requests.map { $0.value }.newsNames) \(requests.count == 1 ? "is" : "are") \(word)"
  }
}
