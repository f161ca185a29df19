import Raft

/// Every node state, log and message that a search has met, each once, and what each stimulus makes of each state.
///
/// The states of single nodes are few where those of the cluster are many, so the core itself computes each step of a node once only. Each
/// outcome is the real core's.
struct NodeTable: Sendable {
  let nodeCount: Int
  let change: PlannedChange?
  let broken: BrokenRules
  /// How much happens in a step.
  let grain: Grain
  /// In how many ways competing values trade names; each fingerprint below stands there so many times, once for each way.
  let exchangeCount: Int
  /// See ``ExplorationBounds/tellsEncodingsApart``.
  var tellsEncodingsApart = false
  private(set) var summaries: [NodeSummary] = []
  /// The nodes themselves; their disks are inside.
  private(set) var states: [NodeState] = []
  /// The states with all names of nodes in them.
  private(set) var exactFingerprints: [Fingerprint] = []
  /// The states whatever the nodes are called.
  private(set) var ownFingerprints: [Fingerprint] = []
  /// The same while nobody may win an election in their term any more.
  private(set) var ownFingerprintsAfterElection: [Fingerprint] = []
  /// What leaders know of each node, by column.
  private(set) var peerFingerprints: [Fingerprint] = []
  private(set) var logs: [KnownLog] = []
  private(set) var logFingerprints: [Fingerprint] = []
  private(set) var logValues: [ValuesHeld] = []
  private(set) var messages: [Message] = []
  private(set) var messageFingerprints: [Fingerprint] = []
  /// Everything in the messages, the names of nodes included.
  private(set) var exactMessageFingerprints: [Fingerprint] = []
  private(set) var messageValues: [ValuesHeld] = []
  /// The messages of all outcomes, one outcome behind the other.
  private(set) var sent: [MessageID] = []

  private var envelopes: [Envelope] = []
  private var recent = RecentOutcomes()
  private var stateIDs: [Fingerprint: NodeStateID] = [:]
  private var logIDs: [KnownLog: LogID] = [:]
  private var messageIDs: [Message: MessageID] = [:]
  private var outcomes: [Transition: Outcomes] = [:]

  /// How a stimulus ends when the lowest wins every tie, and when it does not, by the indexes at which it does not.
  private struct Outcomes {
    var usual: Outcome
    var others: [TieWinners: Outcome] = [:]
  }

  private struct Transition: Hashable {
    var node: NodeStateID
    var stimulus: Stimulus
  }

  init(nodeCount: Int, change: PlannedChange?, broken: BrokenRules, exchangeCount: Int, grain: Grain) {
    self.grain = grain
    self.nodeCount = nodeCount
    self.change = change
    self.broken = broken
    self.exchangeCount = exchangeCount
  }

  subscript(id: NodeStateID) -> NodeSummary {
    _read { yield summaries[Int(id)] }
  }

  func log(_ id: LogID) -> KnownLog { logs[Int(id)] }
  func message(_ id: MessageID) -> Message { messages[Int(id)] }
  func envelope(_ id: MessageID) -> Envelope { envelopes[Int(id)] }
}

extension NodeTable {
  /// What the stimulus makes of the node. Complexity: a lookup, where it is known.
  mutating func outcome(of node: NodeStateID, _ stimulus: Stimulus, ties: TieWinners) -> Outcome {
    guard ties.isEmpty, let code = stimulus.code else { return lookUp(node, stimulus, ties) }
    if let known = recent.outcome(of: node, code) { return known }
    let outcome = lookUp(node, stimulus, ties)
    recent.note(outcome, of: node, code)
    return outcome
  }

  @inline(never)
  private mutating func lookUp(_ node: NodeStateID, _ stimulus: Stimulus, _ ties: TieWinners) -> Outcome {
    let transition = Transition(node: node, stimulus: stimulus)
    if let known = outcomes[transition] { return Self.outcome(known, ties) }
    var outcomes = Outcomes(usual: compute(node, stimulus, ties: []))
    if self[node].role != .follower { computeOthers(node, stimulus, &outcomes) }
    self.outcomes[transition] = outcomes
    return Self.outcome(outcomes, ties)
  }

  private static func outcome(_ outcomes: Outcomes, _ ties: TieWinners) -> Outcome {
    outcomes.usual.ties.isDisjoint(with: ties) ? outcomes.usual : outcomes.others[ties.intersection(outcomes.usual.ties)] ?? outcomes.usual
  }

  /// Every other way to end the ties that there are. What wins at one index does not change what was reported or voted for at another, so
  /// each index with a tie shows when the highest wins there alone.
  private mutating func computeOthers(_ node: NodeStateID, _ stimulus: Stimulus, _ outcomes: inout Outcomes) {
    let usual = outcomes.usual.node
    if compute(node, stimulus, ties: .everywhere).node == usual { return }
    let indexes = (1...ExplorationBounds.numberMax).filter { compute(node, stimulus, ties: .highest(at: $0)).node != usual }
    let triples = indexes.filter { TieWinners.middleIndexes.contains($0) && compute(node, stimulus, ties: .middle(at: $0)).node != usual }
    outcomes.usual.ties = TieWinners(indexes.map { TieWinners.highest(at: $0) } + triples.map { TieWinners.middle(at: $0) })
    for ties in outcomes.usual.ties.subsets {
      var other = compute(node, stimulus, ties: ties)
      other.ties = outcomes.usual.ties
      outcomes.others[ties] = other
    }
  }

  private mutating func compute(_ node: NodeStateID, _ stimulus: Stimulus, ties: TieWinners) -> Outcome {
    var runner = NodeRunner(states[Int(node)], nodeCount: nodeCount, grain: grain)
    runner.raft.replica.broken = broken.union(ties.rules)
    runner.carryOut(stimulus, table: self)
    runner.raft.replica.broken = broken
    let start = Int32(sent.count)
    for message in runner.sent { sent.append(intern(message)) }
    return Outcome(node: intern(runner.node), messages: start..<Int32(sent.count))
  }
}

extension NodeTable {
  /// Takes a message into the collection.
  mutating func intern(_ message: Message) -> MessageID {
    if let known = messageIDs[message] { return known }
    let id = MessageID(messages.count)
    messages.append(message)
    envelopes.append(Envelope(message))
    exactMessageFingerprints.append(message.fingerprint())
    messageValues.append(values(of: message.entries))
    for number in 0..<exchangeCount { messageFingerprints.append(fingerprint(message, ValueExchange(number: number))) }
    messageIDs[message] = id
    return id
  }

  private func fingerprint(_ message: Message, _ exchange: ValueExchange) -> Fingerprint {
    var fingerprint = Fingerprint(3)
    for entry in message.entries {
      fingerprint.combine(entry.index)
      fingerprint.combine(UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)))
      if NodeFingerprinter.slotTermsMatter(broken) { fingerprint.combine(entry.term.value) }
    }
    return fingerprint
  }

  private func values(of entries: [Entry]) -> ValuesHeld {
    entries.reduce(into: ValuesHeld()) { $0.note(code: Content.code(of: $1, nodeCount: nodeCount)) }
  }

  /// Takes a log into the collection.
  mutating func intern(_ log: KnownLog) -> LogID {
    if let known = logIDs[log] { return known }
    let id = LogID(logs.count)
    logs.append(log)
    logValues.append(values(of: log.entries))
    for number in 0..<exchangeCount { logFingerprints.append(fingerprint(log, ValueExchange(number: number))) }
    logIDs[log] = id
    return id
  }

  private func fingerprint(_ log: KnownLog, _ exchange: ValueExchange) -> Fingerprint {
    var fingerprint = Fingerprint(5)
    fingerprint.combine(log.previous.index)
    fingerprint.combine(log.previous.term.value)
    for entry in log.entries {
      fingerprint.combine(entry.term.value)
      fingerprint.combine(UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)))
    }
    return fingerprint
  }

  /// Takes a node's state into the collection.
  mutating func intern(_ node: NodeState) -> NodeStateID {
    let fingerprinter = fingerprinter(of: node)
    let exact = tellsEncodingsApart ? node.fingerprint() : fingerprinter.exact
    if let known = stateIDs[exact] { return known }
    let id = NodeStateID(summaries.count)
    let summarizer = NodeSummarizer(node: node, nodeCount: nodeCount, change: change)
    let log = intern(summarizer.knownLog)
    var summary = summarizer.summary(log: log, durableLog: node.isDiskSlow ? intern(node.diskLog) : log)
    let knowsPeers = summary.role == .leader || summarizer.isElectedByOthers
    if knowsPeers { summary.peerFingerprintsStart = peerFingerprints.count }
    if grain == .macroSteps { addNamelessFingerprints(fingerprinter, knowsPeers: knowsPeers) }
    summaries.append(summary)
    states.append(node)
    exactFingerprints.append(exact)
    stateIDs[exact] = id
    return id
  }

  func fingerprinter(of node: NodeState) -> NodeFingerprinter {
    NodeFingerprinter(node, nodeCount: nodeCount, change: change, broken: broken, grain: grain)
  }

  private mutating func addNamelessFingerprints(_ fingerprinter: NodeFingerprinter, knowsPeers: Bool) {
    let afterElection = fingerprinter.afterElection
    for number in 0..<exchangeCount {
      let exchange = ValueExchange(number: number)
      ownFingerprints.append(fingerprinter.own(exchange))
      ownFingerprintsAfterElection.append(afterElection.own(exchange))
      if !knowsPeers { continue }
      for peer in 1...NodeID(nodeCount) { peerFingerprints.append(fingerprinter.knowledge(of: peer, exchange)) }
    }
  }
}
