import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// The commits of a step. A value is always more important than the no-op that commits it.
struct CommitNews {
  let step: StepFacts

  private var cluster: Cluster { step.cluster }

  var items: [NewsItem] {
    let ranges = step.milestones { if case .committed(let indexes, _, _) = $0 { indexes } else { nil } }
    let commits = ranges.flatMap { $0.value }.compactMap { cluster.commits[$0] }.map { Occurrence(event: $0.event, value: $0) }
    let duplicates = duplicates
    let values = commits.filter { commit in
      commit.value.entry.isClientsValue && !duplicates.contains { $0.indexes.contains(commit.value.index) }
    }
    let items = Group.groups(of: values) { $0.committedBy == $1.committedBy }.map(item) + duplicates + recommits
    let announced = items.flatMap { $0.nodes }
    let others = commits.filter { !$0.value.entry.isClientsValue && !announced.contains($0.value.committedBy) }
    return items + Group.groups(of: others) { $0.committedBy == $1.committedBy }.map(leadersItem)
  }

  private func item(_ group: Group<CommitRecord>) -> NewsItem {
    let commit = group.last
    let isOne = group.values.count == 1
    let start = "\(nodeName(commit.committedBy)) commits \(group.values.map { $0.value }.newsNames)"
    let detour = isOne ? detour(of: commit) : nil
    let statement = start + (isOne ? circumstances(of: commit, detour: detour) : circumstances(ofSeveral: group.values))
    var item = NewsItem(.commit, event: group.lastEvent, .commit, statement, cause: detour?.text, nodes: [commit.committedBy])
    item.indexes = group.values.map { $0.index }
    item.requests = group.values.compactMap { $0.requestPosition }
    if isOne { item.reasons = reasons(for: commit) }
    return item
  }

  private func delays(of commit: CommitRecord) -> Int? { cluster.request(of: commit)?.commit?.path.count }

  private func hasTimer(_ commit: CommitRecord) -> Bool { cluster.request(of: commit)?.commit?.path.hasTimer == true }

  /// Why a commit is not fast, or why it came late.
  private struct Detour {
    let text: String
    let explainsTrack: Bool
  }

  private func detour(of commit: CommitRecord) -> Detour? {
    guard !commit.isDirect, let position = commit.requestPosition else { return nil }
    let builder = ResultBuilder(cluster: cluster, position: position)
    let request = builder.request
    // A lost index explains the wait, but not the track of the retry.
    let isNotFast = cluster.settings.fastPath && commit.track != .fast && request.lostIndex == nil
    let isRecovered = request.keptBy != nil
    if !isNotFast || isRecovered, let pause = step.run.pauseText(ofRequestAt: position, until: request.commit) {
      return Detour(text: pause, explainsTrack: false)
    }
    // A new leader that kept a fast proposal is not why it missed the fast track.
    let explainsTrack = isNotFast && !(isRecovered && request.isFastProposal)
    return builder.route.last.map { Detour(text: $0, explainsTrack: explainsTrack) }
  }

  private func circumstances(of commit: CommitRecord, detour: Detour?) -> String {
    let cost = after(delays: delays(of: commit))
    if commit.isDirect { return " directly" + cost }
    if let detour { return cost + (detour.explainsTrack ? ", not fast" : "") }
    let path = cost.isEmpty ? nil : cluster.request(of: commit)?.commit?.path
    let timer = path.map { timers(on: $0) } ?? ""
    return (cluster.settings.fastPath ? track(of: commit) : " at index \(commit.index)") + cost + timer
  }

  /// Only what holds for all of them. A value that took a detour was not simply fast.
  private func circumstances(ofSeveral commits: [CommitRecord]) -> String {
    let first = commits[0]
    let cost = commits.allSatisfy { delays(of: $0) == delays(of: first) } ? after(delays: delays(of: first)) : ""
    if commits.allSatisfy({ $0.isDirect }) { return " directly" + cost }
    let isOneTrack = commits.allSatisfy { $0.track == first.track && cluster.request(of: $0)?.lostIndex == nil }
    return (cluster.settings.fastPath && isOneTrack ? track(of: first) : "") + cost
  }

  private func track(of commit: CommitRecord) -> String { commit.track == .fast ? " on the fast track" : " on the classic track" }

  private func reasons(for commit: CommitRecord) -> [String] {
    var sentences: [String] = []
    let request = cluster.request(of: commit)
    let savesOne = commit.track == .fast && !commit.isDirect && delays(of: commit) == 2 && request?.node != commit.committedBy
    let couldForward = request.map { cluster.isConnected($0.node, commit.committedBy) } ?? true
    if savesOne && couldForward && !hasTimer(commit) { sentences.append("Classic Raft needs 3.") }
    if let count = commit.count, count.outgoing == nil {
      sentences.append(commit.isDirect ? count.directCountSentence(on: commit.track) : Self.holders(count.incoming, on: commit.track))
    }
    if request?.answer?.event == commit.event { sentences.append("It answers its client at once.") }
    if commit.delaysAtNodes.count == 1 && cluster.nodes.count > 1 {
      sentences.append("Only \(nodeName(commit.committedBy)) knows about the commit.")
    }
    return sentences
  }

  /// The count is a lower bound, because other nodes may have stored the value without the leader knowing yet.
  private static func holders(_ half: QuorumCount.Half, on track: CommitTrack) -> String {
    let voters = half.voters.count
    if voters == 1 { return "There is only one voter." }
    let all = voters == 2 ? "Both voters" : "All \(voters) voters"
    let holders = half.agreeing.count < voters ? "At least \(half.agreeing.count) of \(voters) voters" : all
    let size = track == .fast ? QuorumSize.fast(voters: voters) : QuorumSize.classic(voters: voters)
    return "\(holders) have it; \(track.quorumName) is \(size)."
  }

  private func leadersItem(_ group: Group<CommitRecord>) -> NewsItem {
    let commit = group.values.last { $0.value != .noop } ?? group.last
    let sentence = "\(nodeName(commit.committedBy)) commits \(commit.value.newsName) at index \(commit.index)."
    var item = NewsItem(.leadersCommit, event: commit.event, .commit, sentence, about: Subject([commit.committedBy]))
    item.indexes = group.values.map { $0.index }
    item.reasons = reasons(for: commit)
    return item
  }

  private var duplicates: [NewsItem] {
    step.milestones { development -> (index: LogIndex, value: EntryValue, first: LogIndex)? in
      guard case .duplicated(let index, let value, let first) = development else { return nil }
      return (index, value, first)
    }.map { found in
      let sentence = "\(found.value.value.newsName) is committed a second time, at index \(found.value.index)."
      var item = NewsItem(.secondCommit, event: found.event, .commit, sentence)
      item.reasons = ["It is also at index \(found.value.first), and the application ignores the copy."]
      item.indexes = [found.value.index]
      return item
    }
  }

  private var recommits: [NewsItem] {
    let found = step.milestones { development -> (leader: NodeID, index: LogIndex, value: EntryValue)? in
      guard case .recommitted(let leader, let index, let value) = development else { return nil }
      return (leader, index, value)
    }
    return Group.groups(of: found) { $0.leader == $1.leader }.map { group in
      let name = nodeName(group.first.leader)
      let recovered = cluster.elections.elections.last { $0.candidate == group.first.leader && $0.isWon }?.recoveries ?? []
      let areRecovered = group.values.allSatisfy { value in recovered.contains { $0.index == value.index } }
      let values = (areRecovered ? "the recovered " : "") + group.values.map { $0.value }.newsNames
      let sentence = "\(name) commits \(values) again, with its no-op."
      var item = NewsItem(.secondCommit, event: group.lastEvent, .commit, sentence, about: Subject([group.first.leader]))
      item.indexes = group.values.map { $0.index }
      if let first = cluster.commits[group.last.index], first.committedBy != group.first.leader {
        item.reasons = ["\(nodeName(first.committedBy)) had committed index \(first.index), but \(name) had not heard of that."]
      }
      return item
    }
  }
}

extension CommitTrack {
  fileprivate var quorumName: String { self == .fast ? "a fast quorum" : "a majority" }
}

extension QuorumCount {
  func directCountSentence(on track: CommitTrack) -> String {
    "It has counted \(counted(incoming.agreeing.count, "node")) itself; \(track.quorumName) is \(incoming.needed)."
  }
}
