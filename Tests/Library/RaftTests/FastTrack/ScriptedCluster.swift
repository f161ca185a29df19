import Raft
import Testing

extension NodeID {
  static let a: NodeID = 1
  static let b: NodeID = 2
  static let c: NodeID = 3
  static let d: NodeID = 4
  static let e: NodeID = 5
  /// An external client that sends proposals directly to the nodes.
  static let client: NodeID = 9
}

/// A scripted cluster. Messages are only delivered when the test asks, and can be delivered repeatedly. The initial state is the one that
/// the mutants' counterexamples assume: A leads term 1, and every node has the no-op N1 at index 1.
///
/// Values are named by index and letter, such as `2x`. At each index, y has the lower content ID and so wins ties.
struct ScriptedCluster {
  var cluster: TestCluster
  /// Every message sent between nodes so far, in order.
  private(set) var sent: [Message] = []
  /// The latest log of each term's leader.
  private var logs: [Term: [Entry]] = [:]
  /// For each index, the content ID of the first entry that any node committed there.
  private(set) var committed: [LogIndex: ContentID] = [:]

  init(_ count: Int, learners: Int = 0, mutants: BrokenRules = [], configure: (inout Config) -> Void = { _ in }) throws {
    cluster = try TestCluster(count, learners: learners, start: .empty, mutants: mutants, configure: configure)
    try cluster[.a].campaign()
    try cluster.settle()
    try #require(cluster[.a].fastStatus.closedReason == nil)
    try observe()
  }

  subscript(id: NodeID) -> RawNode<MemoryStorage> {
    get { cluster[id] }
    _modify { yield &cluster[id] }
  }

  static func entry(_ name: String) -> Entry {
    let index = LogIndex(name.dropLast()) ?? 0
    let letter = LogIndex(["y", "x", "z"].firstIndex(of: String(name.suffix(1))) ?? 9)
    return Entry(index: index, content: ContentID(node: .client, incarnation: 1, sequence: index * 10 + letter + 1), data: Array(name.utf8))
  }
}

extension ScriptedCluster {
  /// Processes all `Ready`s, records the sent messages, and checks that no index is committed with two values.
  mutating func observe() throws {
    try cluster.drain()
    sent += cluster.inFlight
    cluster.inFlight = []
    for node in cluster.nodes {
      if node.basicStatus.softState.role == .leader { logs[node.basicStatus.hardState.term] = node.replica.log.allEntries }
      let known = min(node.replica.log.knownCommit, node.replica.log.lastIndex)
      for entry in node.replica.log.allEntries where entry.index <= known {
        let first = committed[entry.index] ?? entry.content
        committed[entry.index] = first
        #expect(first == entry.content, "index \(entry.index) was committed with \(first), and with \(entry.content) at \(node.replica.id)")
      }
    }
  }

  /// Delivers every matching message sent so far, in order, even if it has already been delivered.
  mutating func deliver(_ kinds: MessageKind..., from: NodeID, to: NodeID, where matches: (Message) -> Bool = { _ in true }) throws {
    for message in sent where kinds.contains(message.kind) && message.from == from && message.to == to && matches(message) {
      try? cluster[to].step(message)
    }
    try observe()
  }

  /// Delivers the client's proposals to `nodes`, which store them as self-approved entries and vote. The votes are not delivered.
  mutating func propose(_ names: String..., to nodes: NodeID...) throws {
    for node in nodes {
      for name in names { try step(Message(kind: .fastProposal, from: .client, entries: [Self.entry(name)]), at: node) }
    }
  }

  /// Delivers a message constructed by the test directly to a node.
  mutating func step(_ message: Message, at node: NodeID) throws {
    var message = message
    message.to = node
    message.fastPath = true
    try? cluster[node].step(message)
    try observe()
  }

  mutating func votes(from voters: NodeID..., to leader: NodeID) throws {
    for voter in voters { try deliver(.fastVote, from: voter, to: leader) }
  }

  mutating func acknowledge(from nodes: NodeID..., to leader: NodeID) throws {
    for node in nodes { try deliver(.appendResponse, from: node, to: leader) }
  }

  mutating func campaign(_ node: NodeID) throws {
    try cluster[node].campaign()
    try observe()
  }

  /// Delivers the candidate's vote request for its current term to `voter`, but does not deliver the response.
  mutating func ask(_ voter: NodeID, for candidate: NodeID) throws {
    let term = cluster[candidate].basicStatus.hardState.term
    try deliver(.vote, from: candidate, to: voter) { $0.term == term }
  }

  /// Delivers the vote responses from `voters` and checks that the candidate wins.
  mutating func win(_ candidate: NodeID, with voters: NodeID...) throws {
    for voter in voters { try deliver(.voteResponse, from: voter, to: candidate) }
    #expect(cluster[candidate].basicStatus.softState.role == .leader)
  }

  /// Sends `node` an append from the leader of `term`, with that leader's log up to index `last` and the given commit indexes.
  mutating func append(term: Term, through last: LogIndex, to node: NodeID, commit: LogIndex = 0, fast: LogIndex = 0) throws {
    let log = try #require(logs[term])
    let own = cluster[node].replica.log
    let previous = log.last { $0.index <= last && own.termOrZero(at: $0.index) == $0.term }?.position ?? EntryPosition(term: 0, index: 0)
    let entries = log.filter { $0.index > previous.index && $0.index <= last }
    let leader = try #require(sent.last { $0.kind == .append && $0.term == term }?.from)
    let message = Message(
      kind: .append, from: leader, term: term, logTerm: previous.term, index: previous.index, entries: entries, commit: commit,
      fastCommit: fast)
    try step(message, at: node)
  }

  /// Makes the leader append a proposal of its own.
  mutating func lead(_ leader: NodeID, appends name: String) throws {
    try cluster[leader].propose(Array(name.utf8))
    try observe()
  }

  /// Appends an arbitrary payload if the node is the leader, and otherwise does nothing.
  mutating func lead(_ leader: NodeID, appending data: [UInt8]) throws {
    guard role(leader) == .leader else { return }
    _ = try? cluster[leader].propose(data)
    try observe()
  }

  /// Proposes a value at a node, as its application would.
  mutating func pass(_ node: NodeID, proposes name: String) throws {
    try cluster[node].propose(Array(name.utf8))
    try observe()
  }

  /// Proposes a single membership change.
  mutating func change(_ leader: NodeID, _ kind: ConfChangeKind, _ node: NodeID) throws {
    try cluster[leader].proposeConfChange(.v1(ConfChange(kind: kind, node: node)))
    try observe()
  }

  mutating func restart(_ node: NodeID) throws {
    try cluster.restart(Int(node) - 1)
    try observe()
  }
}

extension ScriptedCluster {
  /// The leader-approved log as text: values by name, N for empty entries, and C for configuration changes.
  func log(_ node: NodeID) -> String { Self.text(cluster[node].replica.log.allEntries) }

  func slots(_ node: NodeID) -> String { Self.text(cluster[node].fastStatus.slots) }

  func commit(_ node: NodeID) -> LogIndex { cluster[node].basicStatus.hardState.commit }

  func fast(_ node: NodeID) -> LogIndex { cluster[node].fastStatus.fast }

  func role(_ node: NodeID) -> Role { cluster[node].basicStatus.softState.role }

  /// The entries that a voter reported when it last granted its vote to a candidate, as text.
  func hints(of voter: NodeID, to candidate: NodeID) -> String {
    let grants = sent.filter { $0.kind == .voteResponse && $0.from == voter && $0.to == candidate && !$0.reject }
    return Self.text(grants.filter { $0.term == grants.last?.term }.flatMap(\.entries))
  }

  func decisions(_ node: NodeID) -> [Decision] { cluster.decisions[Int(node) - 1] }

  static func text(_ entries: [Entry]) -> String {
    entries.map { entry in
      if entry.kind.isConfChange { return "\(entry.index):C" }
      return entry.data.isEmpty ? "\(entry.index):N" : String(decoding: entry.data, as: UTF8.self)
    }.joined(separator: " ")
  }
}
