import Raft
import Runs
import Simulation

extension RunDifference {
  /// Something about the two runs, in words.
  package struct Topic: Hashable, Sendable {
    package let heading: String
    /// One for each run.
    package let texts: [String]

    package init(heading: String, texts: [String]) {
      self.heading = heading
      self.texts = texts
    }

    package var differs: Bool { !texts[0].utf8.elementsEqual(texts[1].utf8) }
  }

  /// The fields of state that differ. The nodes come first, then the network. The time comes last, because it almost always differs.
  package var fields: [Topic] { FieldList(old.cluster, new.cluster, names: old.messageNames).differences }
}

private struct FieldList {
  private(set) var differences: [RunDifference.Topic] = []

  init(_ one: Cluster, _ other: Cluster, names: MessageNames) {
    for id in Set((one.nodes + other.nodes).map { $0.id }).sorted() {
      note(id, "process", one, other) { $0.node(id) == nil ? "not started" : "started" }
      if let left = one.node(id), let right = other.node(id) { compare(left, right) }
    }
    for number in Set((one.network.messages.elements + other.network.messages.elements).map { $0.number }).sorted() {
      let count: Int = differences.count
      note(nil, "message \(number)", one, other) { Self.text(ofMessage: number, in: $0, names: names) }
      guard differences.count == count else { continue }
      note(nil, "message \(number) is due at", one, other) { milliseconds($0.network.message(number)?.dueAt ?? 0) }
    }
    note(nil, "cut links", one, other) { Explainer.words(for: $0.network.cutLinks) }
    note(nil, "new proposals", one, other) { $0.fastProposalsOn ? "fast" : "classic" }
    note(nil, "time", one, other) { milliseconds($0.time) }
    // The digest also covers state that is not compared above, such as future latencies. Check it, so that an empty list of differences
    // means that the states are identical.
    if differences.isEmpty && one.digest != other.digest {
      note(nil, "future events", "one schedule", "another schedule (links, delays or counters differ)") { $0 }
    }
  }

  /// Records a field if its text differs between two states.
  private mutating func note<State>(_ node: NodeID?, _ field: String, _ one: State, _ other: State, _ text: (State) -> String) {
    let texts: [String] = [one, other].map(text).map { $0.isEmpty ? "none" : $0 }
    let heading: String = node.map { "\(nodeName($0)) \(field)" } ?? field
    if texts[0] != texts[1] { differences.append(RunDifference.Topic(heading: heading, texts: texts)) }
  }

  private mutating func compare(_ one: SimulatedNode, _ other: SimulatedNode) {
    let count: Int = differences.count
    func field(_ name: String, _ text: (SimulatedNode) -> String) { note(one.id, name, one, other, text) }
    // Compares a field of the in-memory state, which exists only if the node is up in both clusters.
    func memory(_ name: String, _ text: (Replica) -> String) {
      if let left = one.raft, let right = other.raft { note(one.id, name, left.replica, right.replica, text) }
    }
    field("process") { $0.isAlive ? "up" : "down" }
    field("term") { "\($0.currentHardState.term)" }
    field("vote") { $0.currentHardState.vote.map(nodeName) ?? "" }
    field("commit") { "\($0.currentHardState.commit)" }
    memory("role") { $0.role.word }
    memory("leader") { $0.leader == noNode ? "unknown" : nodeName($0.leader) }
    memory("fast commit index") { "\($0.log.fast)" }
    field("first index") { "\($0.firstLogIndex)" }
    let last: LogIndex = [one, other].map { max($0.lastLogIndex, $0.slotEntries.last?.index ?? 0) }.max() ?? 0
    for index in stride(from: max(one.firstLogIndex, other.firstLogIndex), through: last, by: 1) {
      guard one.entry(at: index) != other.entry(at: index) else { continue }
      let looksAlike: Bool = Self.text(at: index, of: one) == Self.text(at: index, of: other)
      field(index > max(one.lastLogIndex, other.lastLogIndex) ? "slot \(index)" : "entry \(index)") { node in
        Self.text(at: index, of: node) + (looksAlike ? " with ID \(node.entry(at: index)?.content ?? ContentID.none)" : "")
      }
    }
    field("applied") { "\($0.application.appliedIndex)" }
    field("stored values") { $0.application.pairs.map { "\($0.key)=\($0.value)" }.joined(separator: " ") }
    field("applied entries") { $0.application.history == one.application.history ? "one sequence of values" : "a different sequence" }
    field("members") { Explainer.words(for: $0.confState) }
    field("snapshot") { "\($0.disk.snapshot().index)" }
    field("incarnation") { "\($0.currentHardState.incarnation)" }
    field("times started") { "\($0.startCount)" }
    memory("fast votes") { $0.fastTallies.map(Self.text).joined(separator: "; ") }
    memory("acknowledged") { replica in
      let voters: [NodeID] = replica.role == .leader ? replica.tracker.voterNodes : []
      return voters.map { "\(nodeName($0)) \(replica.tracker.progress[$0]?.match ?? 0)" }.joined(separator: ", ")
    }
    if one.isAlive == other.isAlive { field("queued writes") { "\($0.waitingWrites.count)" } }
    memory("election timer") { "\($0.electionElapsed) of \($0.randomizedElectionTimeout) ticks" }
    // The fields above cover only part of a node's state; the fingerprint covers all of it.
    if differences.count == count { field("internal state") { $0.fingerprint() == one.fingerprint() ? "one state" : "a different state" } }
  }

  private static func text(at index: LogIndex, of node: SimulatedNode) -> String {
    guard let entry = node.entry(at: index) else { return "nothing" }
    return "\(EntryValue(entry).quoted) of term \(entry.term)" + (index > node.lastLogIndex ? ", self-approved" : "")
  }

  private static func text(of tally: FastTally) -> String {
    tally.candidates.map { "\(EntryValue($0.entry).tag) at index \(tally.index) by \(nodeNames($0.voters))" }.joined(separator: ", ")
  }

  private static func text(ofMessage number: MessageNumber, in cluster: Cluster, names: MessageNames) -> String {
    guard let item = cluster.network.message(number) else { return "not in flight" }
    let kind: String = names.name(of: item.message.kind)
    return "\(item.link) \(kind) \(Explainer(cluster).text(of: item.message))\(item.isHeld ? ", held back" : "")"
  }
}
