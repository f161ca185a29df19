import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// How values got nearer to their commit. Progress is left out if the step also has what it led to.
struct ProgressNews {
  let step: StepFacts
  let moments: [NewsItem]

  private var cluster: Cluster { step.cluster }

  var items: [NewsItem] {
    let choices = choices
    return choices + holdings + counts(except: choices.flatMap { $0.indexes }) + leadersAppends + appends + acknowledgements + learnings
  }

  private struct Choice {
    let leader: NodeID
    let index: LogIndex
    let value: EntryValue
    let votesForValue: Int
    let votes: Int
    let cause: DecisionCause
  }

  private var choices: [NewsItem] {
    step.milestones { development -> Choice? in
      guard case .chosen(let leader, let index, let value, let votesForValue, let votes, _, let cause) = development else { return nil }
      let choice = Choice(leader: leader, index: index, value: value, votesForValue: votesForValue, votes: votes, cause: cause)
      return step.commits(index) ? nil : choice
    }.map { found in
      let choice = found.value
      let start = "\(nodeName(choice.leader)) chooses \(choice.value.newsName) for index \(choice.index)"
      let ground = Self.ground(of: choice)
      var item = NewsItem(.choice, event: found.event, .replication, start + ground.manner, cause: ground.cause, nodes: [choice.leader])
      item.indexes = [choice.index]
      return item
    }
  }

  private static func ground(of choice: Choice) -> (manner: String, cause: String?) {
    switch choice.cause {
    case .quorum where choice.votesForValue == choice.votes: ("", "it has the first \(counted(choice.votes, "vote"))")
    case .quorum: ("", "it has \(choice.votesForValue) of the first \(choice.votes) votes")
    case .overdue(ticks: 0), .askedAlone: (" without waiting for votes", nil)
    case .overdue: ("", "the other votes are overdue")
    case .classicFollows: (", because another entry must follow it", nil)
    case .fastTrackClosed: (" without votes", "the fast track is closed")
    }
  }

  private struct Holding {
    let holders: [NodeID]
    let isWritten: Bool
    let value: EntryValue
    let index: LogIndex
  }

  /// Who holds the values that nodes have self-approved during the step.
  private var holdings: [NewsItem] {
    let filled = step.facts { fact, _ -> (index: LogIndex, content: ContentID)? in
      guard case .decision(let node, .slotFilled(let index, let content, let proposer, _, _)) = fact, node != proposer else { return nil }
      return step.isCommitted(index) ? nil : (index, content)
    }
    let held = Group.groups(of: filled) { $0.content == $1.content && $0.index == $1.index }.flatMap { group -> [Occurrence<Holding>] in
      let slot = group.first
      guard let value = cluster.values.value(of: slot.content) else { return [] }
      let holders = cluster.nodes.filter { $0.isAlive && $0.entry(at: slot.index)?.content == slot.content }
      return [true, false].compactMap { isWritten in
        let ids = holders.filter { $0.hasWritten(slot.content, at: slot.index) == isWritten }.map { $0.id }
        let holding = Holding(holders: ids, isWritten: isWritten, value: value, index: slot.index)
        return ids.isEmpty ? nil : Occurrence(event: group.lastEvent, value: holding)
      }
    }
    let groups = Group.groups(of: held) { $0.holders == $1.holders && $0.isWritten == $1.isWritten }
    guard let event = groups.map({ $0.lastEvent }).max() else { return [] }
    let clauses = groups.prefix(Self.clauseCountMax).map { group in
      let subject = Subject(group.first.holders)
      let values = group.values.map { $0.value }.newsNames
      guard group.first.isWritten else { return "\(subject.says("have", one: "has")) yet to write \(values) to disk" }
      let isAll = subject.nodes.count == cluster.nodes.count && subject.nodes.count > 2
      let start = isAll ? "All \(subject.nodes.count) nodes now hold" : subject.says("now hold")
      return "\(start) \(values)"
    }
    var item = NewsItem(.holding, event: event, .fastTrack, clauses.joined(separator: "; ") + ".")
    item.nodes = Subject(groups.flatMap { $0.first.holders }).nodes
    item.indexes = held.map { $0.value.index }
    return [item]
  }

  private static let clauseCountMax: Int = 3

  private func counts(except chosen: [LogIndex]) -> [NewsItem] {
    let votes = step.facts { fact, record -> (leader: NodeID, index: LogIndex, voter: NodeID, content: ContentID)? in
      guard case .decision(let leader, .fastVoteCounted(let index, let voter, let content, _, _, _)) = fact else { return nil }
      let isNews = !step.isCommitted(index) && !chosen.contains(index) && voter != leader && !record.isUsersAction
      return isNews ? (leader, index, voter, content) : nil
    }
    return Group.groups(of: votes) { $0.leader == $1.leader && $0.index == $1.index && $0.content == $1.content }.map { group in
      let vote = group.last
      let subject = Subject(group.values.map { $0.voter })
      let value = cluster.values.value(of: vote.content)?.newsName ?? "a value"
      let sentence = "\(nodeName(vote.leader)) counts \(subject.owning("vote")) for \(value) at index \(vote.index)."
      var item = NewsItem(.counting, event: group.lastEvent, .fastTrack, sentence, about: subject)
      item.indexes = [vote.index]
      return item
    }
  }

  private func values(at indexes: ClosedRange<LogIndex>, of node: NodeID) -> [EntryValue] {
    guard let holder = cluster.node(node) else { return [] }
    return indexes.compactMap { holder.logEntry(at: $0) }.map { EntryValue($0) }
  }

  /// The forwarded proposals that a leader has appended.
  private var leadersAppends: [NewsItem] {
    let found = step.facts { fact, record -> (leader: NodeID, index: LogIndex)? in
      guard case .decision(let leader, .appended(let index, let term, _, .proposal)) = fact, !record.isUsersAction else { return nil }
      return !step.isCommitted(index) && cluster.node(leader)?.logEntry(at: index)?.term == term ? (leader, index) : nil
    }
    return Group.groups(of: found) { $0.leader == $1.leader }.map { group in
      let indexes = group.values.map { $0.index }
      let names = indexes.flatMap { values(at: $0...$0, of: group.first.leader) }.newsNames
      let sentence = "\(nodeName(group.first.leader)) appends \(names) at \(indexRange(group.first.index, group.last.index))."
      var item = NewsItem(.appending, event: group.lastEvent, .replication, sentence, about: Subject([group.first.leader]))
      item.indexes = indexes
      return item
    }
  }

  /// The entries that followers have taken from a leader.
  private var appends: [NewsItem] {
    let repaired = moments.filter { [.catchUp, .truncation].contains($0.kind) }.flatMap { $0.nodes }
    let found = step.facts { fact, record -> (node: NodeID, leader: NodeID, first: LogIndex, last: LogIndex)? in
      guard case .decision(let node, .appendAccepted(let leader, _, let last, _)) = fact, !repaired.contains(node) else { return nil }
      guard let first = record.firstIndexWritten(at: node), first <= last, !step.commits(last) else { return nil }
      return (node, leader, first, last)
    }
    let byNode = Group.groups(of: found) { $0.node == $1.node && $0.leader == $1.leader }.compactMap { group in
      let indexes = min(group.first.first, group.last.last)...group.last.last
      let append = (node: group.first.node, leader: group.first.leader, indexes: indexes)
      return cluster.node(append.node)?.logEntry(at: indexes.upperBound) == nil ? nil : Occurrence(event: group.lastEvent, value: append)
    }
    return Group.groups(of: byNode) { $0.leader == $1.leader && $0.indexes == $1.indexes }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let names = values(at: group.first.indexes, of: group.first.node).newsNames
      let sentence = "\(subject.says("append")) \(names) from \(nodeName(group.first.leader))."
      var item = NewsItem(.appending, event: group.lastEvent, .replication, sentence, about: subject)
      item.indexes = [group.first.indexes.upperBound]
      return item
    }
  }

  /// The acknowledgements that have not made a majority yet.
  private var acknowledgements: [NewsItem] {
    let found = step.facts { fact, _ -> (leader: NodeID, follower: NodeID, index: LogIndex)? in
      guard case .progressed(let leader, let follower, let from, let to) = fact, to.match > from.match else { return nil }
      return step.isCommitted(to.match) ? nil : (leader, follower, to.match)
    }
    return Group.groups(of: found) { $0.leader == $1.leader && $0.index == $1.index }.reversed().map { group in
      let subject = Subject(group.values.map { $0.follower })
      let index = group.first.index
      let value = values(at: index...index, of: group.first.leader).first.map { $0.newsName + " at " } ?? ""
      let sentence = "\(nodeName(group.first.leader)) learns that \(subject.says("have", one: "has")) \(value)index \(index)."
      var item = NewsItem(.acknowledgement, event: group.lastEvent, .replication, sentence, about: subject)
      item.indexes = [index]
      return item
    }
  }

  private var learnings: [NewsItem] {
    let found = step.facts { fact, record -> (node: NodeID, index: LogIndex)? in
      guard case .applied(let node, let index, _) = fact, let commit = cluster.commits[index] else { return nil }
      let isReplay = record.isUsersAction
      return commit.committedBy == node || isReplay ? nil : (node, index)
    }
    let byNode = Group.groups(of: found) { $0.node == $1.node }.map { group in
      Occurrence(event: group.lastEvent, value: (node: group.first.node, indexes: notable(among: group.values.map { $0.index })))
    }
    return Group.groups(of: byNode) { $0.indexes == $1.indexes }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let indexes = group.first.indexes
      let values = indexes.compactMap(committedValue)
      let names = values.isEmpty ? "index \(indexes[0])" : values.newsNames
      let sentence = "\(subject.says("now know")) that \(names) \(values.count > 1 ? "are" : "is") committed."
      var item = NewsItem(.learning, event: group.lastEvent, .commit, sentence, about: subject)
      item.indexes = indexes
      return item
    }
  }

  /// The indexes that hold clients' values, or else the last one.
  private func notable(among committed: [LogIndex]) -> [LogIndex] {
    let withValues = committed.filter { committedValue(at: $0) != nil }
    return withValues.isEmpty ? Array(committed.suffix(1)) : withValues
  }

  private func committedValue(at index: LogIndex) -> EntryValue? {
    cluster.commits[index].flatMap { $0.entry.isClientsValue ? $0.value : nil }
  }
}

extension SimulatedNode {
  fileprivate func hasWritten(_ content: ContentID, at index: LogIndex) -> Bool {
    waitingWrites.isEmpty || disk.entry(at: index)?.content == content || disk.slots.contains { $0.index == index && $0.content == content }
  }
}
