import Raft

/// Applies an input to one node and runs the node until it is idle. Writes are durable immediately unless its disk is slow.
struct NodeRunner {
  var node: NodeState
  /// The node's outgoing messages that the search tracks. A macro-step search tracks vote requests, granted votes, fast votes and append
  /// acknowledgements. A search that delivers one message per step tracks every message to another node.
  var sent: [Message] = []

  let nodeCount: Int
  private let granularity: Granularity

  var raft: RawNode<MemoryStorage> {
    _read { yield node.raft }
    _modify { yield &node.raft }
  }

  init(_ node: NodeState, nodeCount: Int, granularity: Granularity) {
    self.node = node
    self.nodeCount = nodeCount
    self.granularity = granularity
  }

  /// Applies a stimulus and processes all the work that results from it.
  mutating func execute(_ stimulus: Stimulus, table: NodeTable) {
    defer { if raft.replica.config.rules.commitsDirectly { raft.replica.assumeAskers(Content.clients(nodeCount: nodeCount)) } }
    defer { if raft.replica.config.rules.movesLosers { raft.replica.assumeMoveSupport() } }
    switch stimulus {
    case .proposal(let index, let value): step(proposal(index, value))
    case .proposalBeforeCrash(let index, let value):
      setNextContentID()
      try? raft.step(proposal(index, value))
      // Messages that do not depend on the write are sent before the node crashes.
      keep(raft.messagesBeforeDurable)
      restart(from: table)
    case .append(let index, let value): append(index, value)
    case .decide: decide()
    case .campaign(let term): campaign(in: Term(term))
    case .message(let id): step(table.message(id))
    case .grants(let ids): for id in ids { step(table.message(id)) }
    case .entries(let log, let term, let from, let behind, let through, let commit, let fast):
      step(append(table.log(log), term, from, behind, through, commit, fast))
    case .restart: restart(from: table)
    case .compact: compact()
    case .persist: persist()
    case .apply: applyWaiting()
    case .makeDiskFast: node.isDiskSlow = false
    case .read(let confirming): read(confirming)
    case .change:
      guard let change = table.change?.request(to: raft.replica, nodeCount: nodeCount).change else { return }
      setNextContentID()
      _ = try? raft.proposeConfChange(change)
      drainReadys()
    }
  }

  /// Serves a client's read on a copy of the node, so that the node itself is unchanged, and stores the response in `sent`.
  private mutating func read(_ confirming: UInt8) {
    var copy = raft
    let id = copy.replica.id
    try? copy.step(
      Message(
        kind: .readIndex, to: id, from: NodeID(nodeCount + 1), entries: [Entry(data: Content.data(0, 0))],
        fastPath: copy.replica.config.enableFastPath))
    sent = Self.takeMessages(&copy)
    for beat in sent where beat.kind == .heartbeat && confirming >> beat.to.value & 1 == 1 {
      var answer = Message(kind: .heartbeatResponse, to: id, from: beat.to, term: beat.term, fastPath: beat.fastPath)
      answer.context = beat.context
      try? copy.step(answer)
    }
    sent = (sent + Self.takeMessages(&copy)).filter { $0.kind == .readIndexResponse }
  }

  /// Returns the outgoing messages of a node that has nothing to persist.
  private static func takeMessages(_ raft: inout RawNode<MemoryStorage>) -> [Message] {
    defer { if !raft.replica.config.asyncStorageWrites { raft.advance() } }
    return raft.ready().messages
  }

  /// Campaigns repeatedly until the node reaches `term`. Does nothing if the node is the leader or is not allowed to campaign.
  private mutating func campaign(in term: Term) {
    while raft.replica.term < term {
      let before = raft.replica.term
      try? raft.campaign()
      drainReadys()
      if raft.replica.term == before { return }
    }
  }

  /// Makes the leader append a client value. On the fast track, delivers the proposal and then, if necessary, ticks the leader until its
  /// decision timeout expires.
  private mutating func append(_ index: Int, _ value: Int) {
    if !raft.replica.config.enableFastPath {
      return step(Message(kind: .propose, to: raft.replica.id, entries: [Entry(data: Content.data(value, index))]))
    }
    step(proposal(index, value))
    let isEager: Bool = raft.replica.config.rules.appendsEagerly || raft.replica.config.rules.commitsDirectly
    if raft.replica.log.lastIndex < LogIndex(index) || !isEager { decide() }
  }

  private mutating func step(_ message: Message) {
    // The search keeps one copy of a message for all its receivers.
    var message: Message = message
    message.to = raft.replica.id
    setNextContentID()
    try? raft.step(message)
    drainReadys()
  }

  /// Resets the proposer's sequence number, so that the ID of the node's next entry depends only on its term and last log index.
  mutating func setNextContentID() {
    raft.replica.proposer.sequence = Content.sequence(term: raft.replica.term, lastIndex: raft.replica.log.lastIndex)
  }

  /// Persists, sends and applies until the node has no `Ready` left.
  mutating func drainReadys() {
    while raft.hasReady() {
      let ready = raft.ready()
      if raft.replica.config.asyncStorageWrites {
        processReadyAsync(ready)
        continue
      }
      do { try raft.storage.write(ready.storageWrite) } catch { preconditionFailure("the disk rejected a write: \(error)") }
      keep(ready.messages)
      for entry in ready.committedEntries where entry.kind.isConfChange { applyConfChange(entry) }
      raft.advance()
    }
  }

  mutating func applyConfChange(_ entry: Entry) {
    guard let change = try? entry.confChange(), let members = try? raft.applyConfChange(change) else { return }
    raft.storage.appliedConfState = members
  }

  mutating func keep(_ messages: [Message]) {
    for message in messages where matters(message) { sent.append(message) }
  }

  /// Whether the search needs to track a message.
  func matters(_ message: Message) -> Bool {
    // The leader's acknowledgement reaches no other node of the search, so it is tracked by its copy.
    if message.to > NodeID(nodeCount) { return message.isCopy && message.kind == .appendResponse }
    if granularity == .singleMessages { return message.to != raft.replica.id }
    if message.reject { return false }
    switch message.kind {
    case .appendResponse, .fastVote, .voteResponse, .vote: return true
    default: return false
    }
  }

  private func proposal(_ index: Int, _ value: Int) -> Message {
    let content = Content.value(value, index: index, nodeCount: nodeCount)
    let entry = Entry(index: LogIndex(index), content: content, data: Content.data(value, index))
    var message = Message(
      kind: .fastProposal, to: raft.replica.id, from: content.node, index: entry.index, entries: [entry], fastPath: true)
    message.wantsDirectCommit = raft.replica.config.rules.commitsDirectly
    if raft.replica.config.rules.movesLosers { message.moveTerm = Content.moveTerm }
    return message
  }

  private mutating func decide() {
    let last = raft.replica.log.lastIndex
    for _ in 0...raft.replica.config.rules.fastDecisionTicks where raft.replica.log.lastIndex == last {
      setNextContentID()
      raft.tick()
      drainReadys()
    }
  }

  private func append(
    _ log: LogView, _ term: Int, _ from: NodeID, _ behind: Int, _ through: Int, _ commit: Int, _ fast: Int
  ) -> Message {
    let entries = through > behind ? Array(log.entries[(behind + 1 - log.first)...(through - log.first)]) : []
    let isFast = raft.replica.config.enableFastPath
    var message = Message(
      kind: .append, to: raft.replica.id, from: from, term: Term(term), logTerm: log.term(at: behind) ?? 0, index: LogIndex(behind),
      entries: entries, commit: LogIndex(commit), fastCommit: isFast ? LogIndex(fast) : 0, fastPath: isFast)
    message.acceptsVotesByID = raft.replica.config.rules.votesByContentID
    return message
  }

  /// Restarts the node from its disk. The application keeps its applied state.
  private mutating func restart(from table: NodeTable) {
    var config = raft.replica.config
    config.applied = raft.replica.log.applied
    node.waitingWrites = []
    node.waitingApplies = []
    do { raft = try RawNode(searchedWith: config, storage: raft.storage, broken: table.broken) } catch {
      preconditionFailure("the node cannot start from its disk: \(error)")
    }
    drainReadys()
  }

  private mutating func compact() {
    let index = node.compactionIndexMax
    guard index >= raft.storage.firstIndex() else { return }
    do {
      if index > raft.storage.snapshot().index {
        try raft.storage.createSnapshot(at: index, confState: raft.replica.tracker.confState, data: [])
      }
      try raft.storage.compact(to: index)
    } catch {
      preconditionFailure("the disk rejected a compaction: \(error)")
    }
  }
}
