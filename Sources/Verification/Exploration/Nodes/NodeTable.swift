import Raft

/// Interns the node states, logs and messages of a search, and memoizes the outcome of each stimulus on each node state.
///
/// There are far fewer node states than cluster states, so memoizing saves most of the work. Every outcome is still computed by the real
/// Raft core, but only once.
struct NodeTable: Sendable {
  let nodeCount: Int
  let change: PlannedChange?
  let broken: BrokenRules
  let granularity: Granularity
  /// The number of ways to swap competing values (``ValueSwap``). Arrays used for symmetry reduction hold one fingerprint for each swap.
  let swapCount: Int
  /// Whether to compare node states by their full encoding. See ``ExplorationBounds/distinguishesEncodings``.
  var distinguishesEncodings = false
  private(set) var summaries: [NodeSummary] = []
  /// The full node states, including their disks.
  private(set) var states: [NodeState] = []
  private(set) var rejectionEffects: [RejectionEffects] = []
  /// The proposals that would be handed over, for each node state.
  private(set) var handovers: [HandoverWitness] = []
  /// The index that each node state has released for direct commits, or 0.
  private(set) var releases: [LogIndex] = []
  /// The fingerprint of each node state, including node IDs.
  private(set) var exactFingerprints: [Fingerprint] = []
  /// The fingerprints of the node states with node IDs erased, so that symmetric states compare equal.
  private(set) var ownFingerprints: [Fingerprint] = []
  /// Like `ownFingerprints`, but with election state erased too. Used when no candidate can still win the node's current term.
  private(set) var ownFingerprintsAfterElection: [Fingerprint] = []
  /// Fingerprints of what each leader knows about each of its peers, in order of the peer's node ID.
  private(set) var peerFingerprints: [Fingerprint] = []
  private(set) var logs: [LogView] = []
  private(set) var logFingerprints: [Fingerprint] = []
  private(set) var logValues: [ValueSet] = []
  private(set) var messages: [Message] = []
  private(set) var messageFingerprints: [Fingerprint] = []
  /// Fingerprints of whole messages, including node IDs.
  private(set) var exactMessageFingerprints: [Fingerprint] = []
  private(set) var messageValues: [ValueSet] = []
  /// The messages sent in all memoized outcomes, concatenated. Each ``Outcome`` refers to a range of this array.
  private(set) var sent: [MessageID] = []

  private var envelopes: [Envelope] = []
  private var recent = OutcomeCache()
  private var stateIDs: [Fingerprint: NodeStateID] = [:]
  private var logIDs: [LogView: LogID] = [:]
  private var messageIDs: [Message: MessageID] = [:]
  private var outcomes: [Transition: Outcomes] = [:]

  /// The memoized outcomes of applying one stimulus to one node state. `usual` is the outcome when the lowest content ID wins a tie, which
  /// is the default. `others` holds the outcomes when ties are broken differently.
  private struct Outcomes {
    var usual: Outcome
    var others: [TieWinners: Outcome] = [:]
  }

  private struct Transition: Hashable {
    var node: NodeStateID
    var stimulus: Stimulus
  }

  init(nodeCount: Int, change: PlannedChange?, broken: BrokenRules, swapCount: Int, granularity: Granularity) {
    self.granularity = granularity
    self.nodeCount = nodeCount
    self.change = change
    self.broken = broken
    self.swapCount = swapCount
  }

  subscript(id: NodeStateID) -> NodeSummary {
    _read { yield summaries[Int(id)] }
  }

  func log(_ id: LogID) -> LogView { logs[Int(id)] }
  func message(_ id: MessageID) -> Message { messages[Int(id)] }
  func envelope(_ id: MessageID) -> Envelope { envelopes[Int(id)] }
}

extension NodeTable {
  /// Returns the outcome of applying a stimulus to a node, computing it only on first use.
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

  /// Computes the outcome for every non-default tie-break. To find the log indexes that have a tie, it changes the tie-break at one index
  /// at a time. This is sufficient because ties at different indexes are independent.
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
    var runner = NodeRunner(states[Int(node)], nodeCount: nodeCount, granularity: granularity)
    runner.raft.replica.broken = broken.union(ties.rules)
    runner.execute(stimulus, table: self)
    runner.raft.replica.broken = broken
    let start = Int32(sent.count)
    for message in runner.sent { sent.append(intern(message)) }
    return Outcome(node: intern(runner.node), messages: start..<Int32(sent.count))
  }
}

extension NodeTable {
  mutating func intern(_ message: Message) -> MessageID {
    if let known = messageIDs[message] { return known }
    let id = MessageID(messages.count)
    messages.append(message)
    envelopes.append(Envelope(message))
    exactMessageFingerprints.append(message.fingerprint())
    messageValues.append(values(of: message.entries))
    for number in 0..<swapCount { messageFingerprints.append(fingerprint(message, ValueSwap(number: number))) }
    messageIDs[message] = id
    return id
  }

  private func fingerprint(_ message: Message, _ exchange: ValueSwap) -> Fingerprint {
    var fingerprint = Fingerprint(3)
    for entry in message.entries {
      fingerprint.combine(entry.index)
      fingerprint.combine(UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)))
      if entry.lacksPayload { fingerprint.combine(1) }
      if NodeFingerprinter.slotTermsMatter(broken) { fingerprint.combine(entry.term.value) }
    }
    return fingerprint
  }

  private func values(of entries: [Entry]) -> ValueSet {
    entries.reduce(into: ValueSet()) { $0.note(code: Content.code(of: $1, nodeCount: nodeCount)) }
  }

  mutating func intern(_ log: LogView) -> LogID {
    if let known = logIDs[log] { return known }
    let id = LogID(logs.count)
    logs.append(log)
    logValues.append(values(of: log.entries))
    for number in 0..<swapCount { logFingerprints.append(fingerprint(log, ValueSwap(number: number))) }
    logIDs[log] = id
    return id
  }

  private func fingerprint(_ log: LogView, _ exchange: ValueSwap) -> Fingerprint {
    var fingerprint = Fingerprint(5)
    fingerprint.combine(log.previous.index)
    fingerprint.combine(log.previous.term.value)
    for entry in log.entries {
      fingerprint.combine(entry.term.value)
      fingerprint.combine(UInt64(Content.code(of: entry, nodeCount: nodeCount, exchange: exchange)))
    }
    return fingerprint
  }

  mutating func intern(_ node: NodeState) -> NodeStateID {
    let fingerprinter = fingerprinter(of: node)
    let exact = distinguishesEncodings ? node.fingerprint() : fingerprinter.exact
    if let known = stateIDs[exact] { return known }
    let id = NodeStateID(summaries.count)
    let summarizer = NodeSummarizer(node: node, nodeCount: nodeCount, change: change)
    let log = intern(summarizer.knownLog)
    var summary = summarizer.summary(log: log, durableLog: node.isDiskSlow ? intern(node.diskLog) : log)
    let knowsPeers = summary.role == .leader || summarizer.isElectedByOthers
    if knowsPeers { summary.peerFingerprintsStart = peerFingerprints.count }
    if granularity == .macroSteps { addSymmetricFingerprints(fingerprinter, knowsPeers: knowsPeers) }
    summaries.append(summary)
    states.append(node)
    handovers.append(HandoverWitness(of: node, nodeCount: nodeCount, broken: broken))
    rejectionEffects.append(RejectionEffects(of: node, nodeCount: nodeCount, broken: broken))
    releases.append(node.raft.replica.leadership?.direct.released ?? 0)
    exactFingerprints.append(exact)
    stateIDs[exact] = id
    return id
  }

  func fingerprinter(of node: NodeState) -> NodeFingerprinter {
    NodeFingerprinter(node, nodeCount: nodeCount, change: change, broken: broken, granularity: granularity)
  }

  private mutating func addSymmetricFingerprints(_ fingerprinter: NodeFingerprinter, knowsPeers: Bool) {
    let afterElection = fingerprinter.afterElection
    for number in 0..<swapCount {
      let exchange = ValueSwap(number: number)
      ownFingerprints.append(fingerprinter.own(exchange))
      ownFingerprintsAfterElection.append(afterElection.own(exchange))
      if !knowsPeers { continue }
      for peer in 1...NodeID(nodeCount) { peerFingerprints.append(fingerprinter.knowledge(of: peer, exchange)) }
    }
  }
}
