import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Safety violations, and what the user, a script or a client did.
struct ActionNews {
  let step: StepFacts

  private var cluster: Cluster { step.cluster }

  var items: [NewsItem] { violations + crashes + restarts + [network, proposals, reads].compactMap { $0 } + commands }

  private var violations: [NewsItem] {
    step.milestones { if case .violation(let violation) = $0 { violation } else { nil } }.prefix(1).map { found in
      var item = NewsItem(.violation, event: found.event, .violation, "Safety violation", cause: found.value.plainName)
      item.reasons = [found.value.explanation + "."]
      if let fault = found.value.diskFault { item.reasons.append("The cause is that \(fault).") }
      return item
    }
  }

  /// Keeps the nodes that are up at the end of the step apart from those that are down.
  private func groups(of nodes: [Occurrence<NodeID>]) -> [Group<NodeID>] {
    Group.groups(of: nodes) { cluster.node($0)?.isAlive == cluster.node($1)?.isAlive }
  }

  private var crashes: [NewsItem] {
    groups(of: step.milestones { if case .crashed(let node) = $0 { node } else { nil } }).map { group in
      let subject = Subject(group.values)
      var item = NewsItem(.crash, event: group.lastEvent, .fault, subject.says("crash", one: "crashes") + ".", about: subject)
      item.reasons = lies(of: subject) + unwrittenValues(of: subject)
      return item
    }
  }

  private var restarts: [NewsItem] {
    groups(of: step.milestones { if case .restarted(let node) = $0 { node } else { nil } }).map { group in
      let subject = Subject(group.values)
      let sentence = "\(subject.says("restart")) from \(subject.own("disk"))."
      var item = NewsItem(.restart, event: group.lastEvent, .neutral, sentence, about: subject)
      item.reasons = lies(of: subject)
      return item
    }
  }

  /// Names the values that a crash took from a node's memory.
  private func unwrittenValues(of subject: Subject) -> [String] {
    let losers = step.facts { fact, _ in if case .writesLost(let node, _) = fact { node } else { nil } }
    return losers.compactMap { found in
      guard subject.nodes.contains(found.value), let node = step.run.cluster(after: found.event - 1).node(found.value) else { return nil }
      let held = node.logEntries(from: node.disk.hardState.commit + 1) + node.slotEntries
      let crashed = step.run.cluster(after: found.event).node(node.id)
      let gone = held.filter { $0.isClientsValue && crashed?.entry(at: $0.index)?.data != $0.data }
      return gone.isEmpty ? nil : "\(nodeName(node.id)) had not written \(gone.map { EntryValue($0) }.newsNames) to disk."
    }
  }

  /// Names the nodes whose lying disks lost writes during the step.
  private func lies(of subject: Subject) -> [String] {
    let faults = step.facts { fact, _ in if case .diskFailed(let fault) = fact { fault } else { nil } }.map { $0.value }
    let lies = faults.filter { $0.kind == .lied && subject.nodes.contains($0.node) }
    return lies.isEmpty ? [] : ["\(lies.phrase.asSentence), so acknowledged writes are gone."]
  }

  /// The last change of the network's shape. An earlier one no longer holds.
  private var network: NewsItem? {
    guard let change = step.milestones.last(where: { $0.development == .linksCut || $0.development == .networkHealed }) else {
      return restoredLinks
    }
    if change.development == .networkHealed { return healing(at: change.event) }
    let sides = step.run.network(step.run.linkView).sides
    if sides.isEmpty { return step.run.lines(of: change.event).first.map { NewsItem(.network, line: $0) } }
    let shape = sides.map { $0.nodes.map(nodeName).joined(separator: " ") }.joined(separator: " | ")
    var item = NewsItem(.network, event: change.event, .fault, "The network splits", cause: shape)
    let quorate = sides.filter { $0.hasQuorum }.map { "the side with \(nodeNames($0.nodes))" }
    switch quorate.count {
    case 0: item.reasons = ["No side has a quorum."]
    case 1: item.reasons = ["Only \(quorate[0]) has a quorum."]
    default: item.reasons = ["The nodes disagree about the membership, so \(list(quorate)) each count a quorum."]
    }
    return item
  }

  /// Healing is no milestone if the links were only slow, lossy or blocked.
  private var restoredLinks: NewsItem? {
    guard let record = step.records.last else { return nil }
    let hasHealed = record.facts.contains(.linksRestored) || record.facts.contains(.allKindsUnblocked)
    return hasHealed ? healing(at: record.number) : nil
  }

  private func healing(at event: Int) -> NewsItem { NewsItem(.network, event: event, .neutral, "The network is healed.") }

  private var commands: [NewsItem] {
    step.milestones { if case .acted = $0 { true } else { nil } }.compactMap { action in
      let lines = step.run.lines(of: action.event)
      guard var item = lines.first.map({ NewsItem(.command, line: $0) }) else { return nil }
      let consequence = lines.dropFirst().first { $0.kind == .refused || $0.kind == .fault }
      if let consequence { item.reasons = [consequence.fullSentence] }
      return item
    }
  }

  private var proposals: NewsItem? {
    let found = step.milestones { if case .proposed(let node, let values) = $0 { (node: node, values: values) } else { nil } }
    guard let group = Group(found.filter { $0.value.values.first?.serversPurpose == nil }) else {
      guard let own = found.last, let purpose = own.value.values.first?.serversPurpose else { return nil }
      let node = own.value.node
      return NewsItem(.request, event: own.event, .neutral, "\(nodeName(node)) proposes \(purpose).", about: Subject([node]))
    }
    let subject = Subject(group.values.map { $0.node })
    let values = group.values.flatMap { $0.values }
    let isOnePerNode = !subject.isOne && values.count == subject.nodes.count && values.count <= 3
    let parts = isOnePerNode ? group.values.map { "\($0.values.newsNames) at \(nodeName($0.node))" } : []
    let object = isOnePerNode ? list(parts) : "\(values.newsNames) at \(subject.names)"
    let sentence = (subject.isOne ? "A client proposes " : "Clients propose ") + object + "."
    var item = NewsItem(.request, event: group.lastEvent, .neutral, sentence, about: subject)
    if values.count > 1, let collision { item.reasons = [collision] }
    return item
  }

  private var collision: String? {
    let indexes = step.facts { fact, _ in if case .decision(_, .fastProposed(let index, _, 1)) = fact { index } else { nil } }
    guard indexes.count > 1, let index = indexes.first?.value, indexes.allSatisfy({ $0.value == index }) else { return nil }
    return step.isCommitted(index) ? nil : "They compete for index \(index), and only one can win it."
  }

  private var reads: NewsItem? {
    let found = step.milestones { if case .readAsked(let node, let key) = $0 { (node: node, key: key) } else { nil } }
    guard let group = Group(found) else { return nil }
    let subject = Subject(group.values.map { $0.node })
    let keys = group.values.map { EntryValue.text($0.key) }.newsNames
    let sentence = "\(subject.isOne ? "A client reads" : "Clients read") \(keys) at \(subject.names)."
    return NewsItem(.request, event: group.lastEvent, .neutral, sentence, about: subject)
  }
}
