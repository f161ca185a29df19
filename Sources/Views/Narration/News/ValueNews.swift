import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// What became of the clients' values and reads.
struct ValueNews {
  let step: StepFacts

  private var cluster: Cluster { step.cluster }

  var items: [NewsItem] {
    let commits = CommitNews(step: step).items
    return losses + commits + retries + moves + readAnswers + directAnswers + [answers].compactMap { $0 }
  }

  private func request(_ position: Int) -> RequestRecord { cluster.requestHistory.records[position] }

  private var losses: [NewsItem] {
    let found = step.milestones { development -> (position: Int, isRead: Bool, reason: String)? in
      guard case .lost(let position, _) = development, let loss = request(position).loss, cluster.usurpation(by: request(position)) == nil
      else { return nil }
      return (position, request(position).isRead, cluster.words(for: loss, of: request(position)))
    }
    return Group.groups(of: found) { $0.isRead == $1.isRead }.map { group in
      let names = group.values.map { request($0.position).value }.newsNames
      let isOne = group.values.count == 1
      let subject = group.first.isRead ? "The \(isOne ? "read" : "reads") of \(names)" : names
      let shared = isOne ? group.first.reason : sharedReason(forLosing: group.values.map { $0.position })
      let statement = "\(subject) \(isOne ? "is" : "are") lost"
      var item = NewsItem(.loss, event: group.lastEvent, .fault, statement, cause: shared)
      if shared == nil { item.reasons = group.values.prefix(3).map { "\(request($0.position).value.newsName): \($0.reason)." } }
      item.requests = group.values.map { $0.position }
      return item
    }
  }

  /// Several values are usually lost at once because they were proposed during an election.
  private func sharedReason(forLosing positions: [Int]) -> String? {
    let leaderless = positions.compactMap { position -> NodeID? in
      guard case .mishap(let mishap)? = request(position).loss, case .rejected(.noLeader?) = mishap.cause else { return nil }
      return mishap.node
    }
    return leaderless.count == positions.count ? "\(Subject(leaderless).names) knew no leader" : nil
  }

  private var retries: [NewsItem] {
    let found = step.milestones { development -> (node: NodeID, value: EntryValue, from: LogIndex, to: LogIndex?)? in
      guard case .retried(let node, let value, let from, let to) = development else { return nil }
      return (node, value, from, to)
    }
    return Group.groups(of: found) { $0.node == $1.node && $0.value == $1.value }.map { group in
      let retry = group.last
      let handover = cluster.running(retry.node)?.role == .leader ? "takes it to the classic track" : "hands it to the leader"
      let remedy = retry.to.map { "retries it at index \($0)" } ?? handover
      let sentence = "\(retry.value.newsName) did not win index \(retry.from), so \(nodeName(retry.node)) \(remedy)."
      var item = NewsItem(.retry, event: group.lastEvent, .fastTrack, sentence, about: Subject([retry.node]))
      item.indexes = [retry.from]
      // After the news of its commit, the retry would seem to be another one.
      let request = step.cluster.requestHistory.records.last { $0.node == retry.node && $0.value == retry.value }
      if request?.commit != nil { item.standing = .outdated }
      return item
    }
  }

  private var moves: [NewsItem] {
    let found = step.milestones { development -> (leader: NodeID, value: EntryValue, from: LogIndex, to: LogIndex)? in
      guard case .moved(let leader, let value, let from, let to) = development else { return nil }
      return (leader, value, from, to)
    }
    return found.map { milestone in
      let move = milestone.value
      let sentence = "\(move.value.newsName) did not win index \(move.from), so \(nodeName(move.leader)) moves it to index \(move.to)."
      return NewsItem(.retry, event: milestone.event, .fastTrack, sentence, about: Subject([move.leader]))
    }
  }

  private var readAnswers: [NewsItem] {
    step.milestones { if case .readAnswered(let position) = $0 { position } else { nil } }.map { found in
      let read = request(found.value)
      let sentence = "\(nodeName(read.node)) answers the read of \(read.value.newsName)\(cost(ofAnswering: [read]))."
      var item = NewsItem(.read, event: found.event, .commit, sentence, about: Subject([read.node]))
      item.reasons = step.run.results(found.value..<found.value + 1)[0].reasons.prefix(1).map { $0.asSentence + "." }
      item.requests = [found.value]
      return item
    }
  }

  /// The commits that proposers found on their own count, after the value had been announced as committed.
  private var directAnswers: [NewsItem] {
    step.milestones { development -> (node: NodeID, indexes: ClosedRange<LogIndex>)? in
      guard case .countedDirectly(let node, let indexes, _, _) = development else { return nil }
      return (node, indexes)
    }.map { found in
      let direct = found.value
      let commits = direct.indexes.compactMap { cluster.commits[$0] }
      let answered = commits.compactMap { $0.requestPosition }.filter { request($0).answer?.event == found.event }
      let name = nodeName(direct.node)
      var sentence = "\(name) learns directly that \(commits.suffix(1).map { $0.value }.newsNames) is committed."
      if !answered.isEmpty {
        sentence = "\(name) answers its client for \(answered.map { request($0).value }.newsNames) directly"
        sentence += cost(ofAnswering: answered.map(request)) + "."
      }
      var item = NewsItem(.answer, event: found.event, .commit, sentence, about: Subject([direct.node]))
      item.requests = answered
      return item
    }
  }

  /// The answers to writes, except for those that the commit or the proposer's own count already tells.
  private var answers: NewsItem? {
    let all = step.records.flatMap { record in record.answeredRequests.map { Occurrence(event: record.number, value: $0) } }
    let found = all.filter { answer in
      let write = request(answer.value)
      return !write.isRead && write.directTrack == nil && write.commit?.event != answer.event
    }
    guard let group = Group(found) else { return nil }
    let writes = group.values.map(request).sorted { $0.node < $1.node }
    let subject = Subject(writes.map { $0.node })
    let sentence =
      "\(subject.says("answer")) \(subject.own("client")) for \(writes.map { $0.value }.newsNames)\(cost(ofAnswering: writes))."
    var item = NewsItem(.answer, event: group.lastEvent, .commit, sentence, about: subject)
    item.requests = group.values
    if writes.count == 1, let pause = step.run.pauseText(ofRequestAt: group.first) { item.reasons = [pause.asSentence + "."] }
    return item
  }

  /// Empty unless it is the same for all.
  private func cost(ofAnswering requests: [RequestRecord]) -> String {
    let costs = requests.map { $0.cost(until: $0.answer) }
    return costs.allSatisfy { $0 == costs[0] } ? costs.first ?? "" : ""
  }
}
