import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// How logs were changed or repaired, and how the membership changed.
struct LogNews {
  let step: StepFacts

  var items: [NewsItem] { memberships + truncations + replacements + snapshots + catchUps }

  private struct Truncation {
    let node: NodeID
    let from: LogIndex
    let values: [EntryValue]
    let leader: NodeID
    let isSameValues: Bool
  }

  private var truncations: [NewsItem] {
    let found = step.milestones { development -> Truncation? in
      guard case .truncated(let node, let from, let values, let leader, let isSameValues) = development else { return nil }
      return Truncation(node: node, from: from, values: values, leader: leader, isSameValues: isSameValues)
    }
    let committed = found.isEmpty ? [:] : lastIndexesOfCommittedValues
    return Group.groups(of: found) { $0.values == $1.values && $0.leader == $1.leader && $0.isSameValues == $1.isSameValues }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let cut = group.first
      let leader = nodeName(cut.leader)
      let conflict = cut.values.count == 1 ? "which conflicts" : "which conflict"
      var sentence = "\(subject.says("drop")) \(cut.values.newsNames), \(conflict) with \(leader)'s log."
      if cut.isSameValues { sentence = "\(subject.says("rewrite")) \(cut.values.newsNames) with the term in \(leader)'s log." }
      var item = NewsItem(.truncation, event: group.lastEvent, cut.isSameValues ? .replication : .fault, sentence, about: subject)
      item.indexes = group.values.map { $0.from }
      if !cut.isSameValues && areCommitted(cut.values, after: cut.from, among: committed) { item.standing = .outdated }
      return item
    }
  }

  private var replacements: [NewsItem] {
    let found = step.milestones { development -> (node: NodeID, index: LogIndex, old: EntryValue, new: EntryValue?)? in
      guard case .replaced(let node, let index, let old, let new) = development else { return nil }
      return (node, index, old, new)
    }
    let committed = found.isEmpty ? [:] : lastIndexesOfCommittedValues
    return Group.groups(of: found) { $0.index == $1.index && $0.new == $1.new }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let byNode = group.values.sorted { $0.node < $1.node }
      let old = Group.groups(of: byNode.map { Occurrence(event: 0, value: $0.old) }, areAlike: ==).map { $0.first }
      let sentence = "\(subject.says("replace")) \(old.newsNames) with \(group.first.new?.newsName ?? "the leader's entry")."
      var item = NewsItem(.replacement, event: group.lastEvent, .replication, sentence, about: subject)
      item.indexes = [group.first.index]
      if areCommitted(old, after: group.first.index, among: committed) { item.standing = .outdated }
      return item
    }
  }

  /// Beside the commit of a value, its earlier removal would read as the loss of a committed entry.
  private func areCommitted(_ values: [EntryValue], after index: LogIndex, among committed: [EntryValue: LogIndex]) -> Bool {
    values.allSatisfy { $0 != .noop && committed[$0, default: 0] > index }
  }

  /// The values that have committed in the step, each with the highest index at which it did.
  private var lastIndexesOfCommittedValues: [EntryValue: LogIndex] {
    var indexes: [EntryValue: LogIndex] = [:]
    for commit in step.cluster.commits.records.reversed().prefix(while: { $0.event > step.start }) {
      indexes[commit.value] = max(commit.index, indexes[commit.value] ?? 0)
    }
    return indexes
  }

  private var snapshots: [NewsItem] {
    let found = step.milestones { if case .installedSnapshot(let node, let index) = $0 { (node: node, index: index) } else { nil } }
    return Group.groups(of: found) { $0.index == $1.index }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let sentence = "\(subject.says("catch", one: "catches")) up from a snapshot of the log up to index \(group.first.index)."
      var item = NewsItem(.snapshot, event: group.lastEvent, .replication, sentence, about: subject)
      item.indexes = [group.first.index]
      return item
    }
  }

  private var catchUps: [NewsItem] {
    let found = step.milestones { if case .caughtUp(let node, let indexes) = $0 { (node: node, indexes: indexes) } else { nil } }
    return Group.groups(of: found) { $0.indexes == $1.indexes }.map { group in
      let subject = Subject(group.values.map { $0.node })
      let indexes = group.first.indexes
      let sentence = "\(subject.says("catch", one: "catches")) up on \(counted(indexes.count, "entry", "entries"))."
      var item = NewsItem(.catchUp, event: group.lastEvent, .replication, sentence, about: subject)
      item.indexes = [indexes.lowerBound, indexes.upperBound]
      return item
    }
  }

  private var memberships: [NewsItem] {
    step.milestones { if case .membershipChanged(let from, let to) = $0 { (from: from, to: to) } else { nil } }.reversed().map { found in
      let old = found.value.from
      let new = found.value.to
      let voters = Subject(new.voters.filter { !old.voters.contains($0) })
      let learners = Subject(new.learners.filter { !old.learners.contains($0) })
      let removed = Subject(old.members.filter { !new.members.contains($0) })
      var parts: [String] = []
      if !voters.nodes.isEmpty { parts.append(voters.says("are now voters", one: "is now a voter")) }
      if !learners.nodes.isEmpty { parts.append(learners.says("are now learners", one: "is now a learner")) }
      if !removed.nodes.isEmpty { parts.append(removed.says("are no longer members", one: "is no longer a member")) }
      var statement = parts.isEmpty ? "The voters are now \(nodeNames(new.voters))" : list(parts)
      var cause: String?
      let fastCount = QuorumSize.fast(voters: new.voters.count, broken: step.cluster.settings.mutants.broken)
      let fastQuorum = step.cluster.settings.fastPath ? ", and a fast quorum \(fastCount)" : ""
      var reason =
        "A majority is now \(QuorumSize.classic(voters: new.voters.count)) of \(counted(new.voters.count, "voter"))\(fastQuorum)."
      if !new.votersOutgoing.isEmpty {
        statement = "The configuration is now joint"
        cause = "the new voters are \(nodeNames(new.voters))"
        reason = "A commit also needs a majority of the old voters, \(nodeNames(new.votersOutgoing))."
      } else if !old.votersOutgoing.isEmpty {
        statement = "The joint configuration ends"
        cause = parts.isEmpty ? "the voters are \(nodeNames(new.voters))" : list(parts)
      }
      let changed = Subject(voters.nodes + learners.nodes + removed.nodes)
      var item = NewsItem(.membership, event: found.event, .neutral, statement, cause: cause, nodes: changed.nodes)
      item.reasons = [reason]
      return item
    }
  }
}

extension ConfState {
  fileprivate var members: [NodeID] { voters + votersOutgoing + learners + learnersNext }
}
