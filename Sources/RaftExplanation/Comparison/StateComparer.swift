import Raft
import RaftSimulation

/// Lists the differences between two cluster states: each node in the order of the screen's columns, then the network, then the time, which
/// almost always differs.
struct StateComparer {
  let one: Cluster
  let other: Cluster
  private(set) var differences: [StateDifference] = []

  init(_ one: Cluster, _ other: Cluster) {
    self.one = one
    self.other = other
    let ids = Set((one.nodes + other.nodes).map(\.id)).sorted()
    for id in ids { compareNodes(id, one.node(id), other.node(id)) }
    compareMessages()
    note(nil, "cut links", links(one), links(other))
    note(nil, "new proposals", one.fastProposalsOn ? "fast" : "classic", other.fastProposalsOn ? "fast" : "classic")
    note(nil, "time", milliseconds(one.time), milliseconds(other.time))
    // Catch differences that have no field, such as future latencies, so that an empty list really means identical.
    if differences.isEmpty && one.digest != other.digest {
      note(nil, "future events", "one schedule", "another schedule (links, delays or counters differ)")
    }
  }

  private mutating func note(_ node: NodeID?, _ field: String, _ one: String, _ other: String) {
    if one != other { differences.append(StateDifference(node: node, field: field, one: one, other: other)) }
  }

  private func links(_ cluster: Cluster) -> String {
    cluster.network.cutLinks.isEmpty ? "none" : Explainer.words(for: cluster.network.cutLinks)
  }
}

extension StateComparer {
  private mutating func compareNodes(_ id: NodeID, _ one: SimulatedNode?, _ other: SimulatedNode?) {
    guard let one, let other else {
      note(id, "process", one == nil ? "not started" : "started", other == nil ? "not started" : "started")
      return
    }
    let countBefore = differences.count
    note(id, "process", one.isAlive ? "up" : "down", other.isAlive ? "up" : "down")
    let (mine, theirs) = (NodeFacts(one), NodeFacts(other))
    note(id, mine.diskFields, theirs.diskFields)
    // Volatile state is not comparable if one of the two is down.
    if one.isAlive == other.isAlive { note(id, mine.memoryFields, theirs.memoryFields) }
    compareLogs(id, one, other)
    note(id, mine.applicationFields, theirs.applicationFields)
    if one.isAlive == other.isAlive { note(id, mine.innerFields, theirs.innerFields) }
    // The fields above cover only part of a node's state; the fingerprint covers all of it.
    if differences.count == countBefore && one.fingerprint() != other.fingerprint() { note(id, "internal state", "one", "another") }
  }

  private mutating func note(_ id: NodeID, _ mine: [NodeFacts.Field], _ theirs: [NodeFacts.Field]) {
    for (one, other) in zip(mine, theirs) {
      note(id, one.name, one.value, one.value == other.value && one.key != other.key ? "another" : other.value)
    }
  }

  private mutating func compareLogs(_ id: NodeID, _ one: SimulatedNode, _ other: SimulatedNode) {
    let mine = HeldEntries(one)
    let theirs = HeldEntries(other)
    note(id, "first index", "\(mine.first)", "\(theirs.first)")
    let first = max(mine.first, theirs.first)
    let last = max(mine.last, theirs.last)
    guard first <= last else { return }
    for index in first...last {
      let (left, right) = (mine.entry(at: index), theirs.entry(at: index))
      if left == right { continue }
      let isSlot = (left?.isSlot ?? true) && (right?.isSlot ?? true)
      let (leftText, rightText) = HeldEntries.texts(left, right)
      note(id, isSlot ? "slot \(index)" : "entry \(index)", leftText, rightText)
    }
  }

  private mutating func compareMessages() {
    let mine = Dictionary(uniqueKeysWithValues: one.network.messages.map { ($0.number, $0) })
    let theirs = Dictionary(uniqueKeysWithValues: other.network.messages.map { ($0.number, $0) })
    for number in Set(mine.keys).union(theirs.keys).sorted() where mine[number] != theirs[number] {
      let left = text(of: mine[number], in: one)
      let right = text(of: theirs[number], in: other)
      if left == right {
        note(nil, "message \(number) is due at", due(mine[number]), due(theirs[number]))
      } else {
        note(nil, "message \(number)", left, right)
      }
    }
  }

  private func text(of item: InFlightMessage?, in cluster: Cluster) -> String {
    guard let item else { return "not in flight" }
    let words = "\(item.link) \(item.message.kind) \(Explainer(cluster).text(of: item.message))"
    return item.isHeld ? words + ", held back" : words
  }

  private func due(_ item: InFlightMessage?) -> String { item.map { milliseconds($0.dueAt) } ?? "" }
}
