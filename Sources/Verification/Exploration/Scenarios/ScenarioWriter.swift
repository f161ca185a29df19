import Raft
import Runs
import Simulation

/// Converts a counterexample from the model checker into a scenario, by replaying its `MacroStep`s in the simulation.
///
/// The model's proposals come from outside the cluster and are all in flight from the start. Learners make them here, because a voter
/// would also vote for its own value. Entries are sent one per message, so that a follower can receive any prefix of the log.
struct ScenarioWriter {
  /// The opening commands, which elect the first node.
  static let opening: [Command] = [.campaign(.id(NodeID(1))), .settle()]

  var run: Run
  /// Whether to stop delivering appends as soon as a follower reaches the state that it had in the search. One more append could make the
  /// follower's commit index higher than it was in the search.
  var stopsAppendsEarly = false
  /// The number of events that the opening commands produce.
  private(set) var openingEventCount = 0

  let replay: ScheduleReplay
  let schedule: [ScheduleStep]
  private(set) var position = 0
  private let nodeCount: Int
  private let bounds: ExplorationBounds
  /// The leader of each term.
  private var leaders: [Term: NodeID] = [1: 1]

  /// The maximum number of round trips between a leader and a follower in one macro step.
  private static let exchangesMax = 40

  init(replay: ScheduleReplay, schedule: [ScheduleStep], bounds: ExplorationBounds, mutants: [Mutant]) {
    self.replay = replay
    self.schedule = schedule
    self.bounds = bounds
    nodeCount = bounds.nodeCount
    run = Run(settings: ClusterSettings(schedule: schedule, bounds: bounds, mutants: mutants))
  }

  /// Replays the schedule.
  ///
  /// - Returns: False if the simulation cannot reproduce a step.
  mutating func write() -> Bool {
    guard Self.opening.allSatisfy({ perform($0) }) else { return false }
    openingEventCount = run.cursor
    proposeAll()
    if let id = replay.slowApplication { apply(.holdApplication(id, true)) }
    for (number, step) in schedule.enumerated() {
      position = number
      if !execute(step.step) { return false }
      deliverImmediateMessages()
      if isDone { return true }
    }
    return true
  }

  /// Whether the simulation has reproduced a violation. With slow disks, only a violation of the property that the search reported counts.
  /// This is because the simulation also reports a violation as soon as a message is sent before its write is durable. Stopping at that
  /// point would end the scenario before the message did any harm.
  var isDone: Bool {
    let violations = run.cluster.violations
    return bounds.hasSlowDisks ? violations.contains { $0.checker == replay.property.rawValue } : !violations.isEmpty
  }

  private mutating func perform(_ command: Command) -> Bool {
    defer { flushFastDisks() }
    return (try? run.perform(command)) != nil
  }

  mutating func apply(_ input: Input) {
    run.apply(input)
    flushFastDisks()
  }

  private func node(_ id: NodeID) -> RawNode<MemoryStorage>? { run.cluster.running(id)?.raw }

  /// Makes each learner propose its value at every index up to the last one needed. A proposer cannot skip indexes: it always targets the
  /// index after its previous proposal.
  private mutating func proposeAll() {
    for value in 0..<(bounds.isClassic ? 0 : ClusterSettings.valueCount(of: schedule)) {
      let last = schedule.compactMap { $0.step.value == value ? $0.step.index : nil }.max() ?? 1
      for index in 2...max(2, last) {
        propose(index, value, at: NodeID(nodeCount + 1 + value))
      }
    }
  }

  /// Proposes a value. When reproducing a stale read, proposes it as a put, so that there is a key to read.
  private mutating func propose(_ index: Int, _ value: Int, at id: NodeID) {
    let name = "\(index)\(MacroStep.name(ofValue: value))"
    apply(replay.property == .linearizable ? .put(node: id, key: Self.key(index), value: name) : .propose(node: id, value: name))
  }

  private mutating func execute(_ step: MacroStep) -> Bool {
    switch step {
    case .propose(let id, let index, let value): return deliverProposal(to: id, index, value)
    case .proposeAndCrash(let id, let index, let value):
      apply(.crash(id, .beforeWrite))
      guard deliverProposal(to: id, index, value) else { return false }
      if node(id) != nil { apply(.crash(id, .now)) }
      apply(.restart(id))
      return true
    case .append(let id, let index, let value) where bounds.isClassic:
      propose(index, value, at: id)
      return true
    case .append(let id, let index, let value): return deliverProposal(to: id, index, value) && decide(id)
    case .decide(let id): return decide(id)
    case .campaign(let id): return campaign(id)
    case .campaignAgain(let id, let term):
      campaign(id, upTo: Term(term))
      return node(id)?.replica.role == .candidate || isDone
    case .answer(let voter, _, _) where bounds.keepsRequests: return deliverDetails(to: voter)
    case .win(let id, _, _) where bounds.keepsRequests: return deliverDetails(to: id)
    case .persist(let id): return persist(id)
    case .apply(let id):
      apply(.holdApplication(id, false))
      apply(.holdApplication(id, true))
      return true
    case .answer(let voter, let candidate, _): return answer(voter, candidate)
    case .win(let id, let grants, _): return win(id, grants)
    case .replicate(let term, let behind, let through, let id): return replicate(Term(term), behind: behind, through, id)
    case .snapshot(let from, let id): return snapshot(from, id)
    case .restart(let id):
      apply(.crash(id, .now))
      apply(.restart(id))
      return true
    case .compact(let id): return perform(.compact(.id(id), nil))
    case .read(let id): return read(at: id)
    case .deliver: return false
    case .change(let leader):
      guard run.cluster.leader == leader, let replica = node(leader)?.replica, let change = bounds.change else { return false }
      apply(change.request(to: replica, nodeCount: nodeCount).input)
      return true
    }
  }
}

extension ScenarioWriter {
  private func messages(_ kind: MessageKind, from: NodeID, to: NodeID) -> [InFlightMessage] {
    run.cluster.network.messages.filter { $0.message.kind == kind && $0.message.from == from && $0.message.to == to }
  }

  private mutating func deliverProposal(to id: NodeID, _ index: Int, _ value: Int) -> Bool {
    let from = NodeID(nodeCount + 1 + value)
    let found = messages(.fastProposal, from: from, to: id).first { $0.message.entries.first?.index == LogIndex(index) }
    guard let found else { return false }
    let isNeededAgain = schedule[(position + 1)...].contains { $0.step.node == id && $0.step.index == index && $0.step.value == value }
    if isNeededAgain { apply(.duplicate(found.number)) }
    apply(.deliver(found.number))
    deliverImmediateMessages()
    return true
  }

  /// Ticks the leader until its decision timeout expires.
  private mutating func decide(_ id: NodeID) -> Bool {
    guard let before = node(id)?.replica.log.lastIndex else { return false }
    let wasDecided = node(id)?.replica.freshSlotEntries.isEmpty == true
    for _ in 0...4 where node(id)?.replica.log.lastIndex == before && !wasDecided { apply(.tick(id)) }
    return true
  }

  private mutating func campaign(_ id: NodeID) -> Bool {
    let term = (leaders.keys.max() ?? 1) + 1
    campaign(id, upTo: term)
    leaders[term] = id
    return node(id)?.replica.role == .candidate
  }

  private mutating func campaign(_ id: NodeID, upTo term: Term) {
    while let own = node(id)?.replica.term, own < term, !isDone {
      apply(.campaign(id))
      if node(id)?.replica.term == own { return }
    }
  }

  private mutating func answer(_ voter: NodeID, _ candidate: NodeID) -> Bool {
    guard let term = node(candidate)?.replica.term else { return false }
    guard let request = messages(.vote, from: candidate, to: voter).last(where: { $0.message.term == term }) else { return false }
    apply(.deliver(request.number))
    return true
  }

  private mutating func win(_ id: NodeID, _ voters: [NodeID]) -> Bool {
    guard let term = node(id)?.replica.term else { return false }
    for voter in voters {
      for grant in messages(.voteResponse, from: voter, to: id) where grant.message.term == term { apply(.deliver(grant.number)) }
    }
    return node(id)?.replica.role == .leader || isDone
  }

  private mutating func deliverImmediateMessages() {
    repeat {
      flushFastDisks()
      if run.settings.options[.direct] { informClients(above: NodeID(nodeCount)) }
    } while run.deliverPendingResponses(nodeCount: nodeCount)
    if replay.property == .linearizable { replicateToClients(above: NodeID(nodeCount)) }
  }

  /// Delivers the appends from the leader of `term` to a follower, until the follower has the entries up to index `through`.
  ///
  /// - Returns: False if the simulation cannot reproduce the step.
  private mutating func replicate(_ term: Term, behind: Int, _ through: Int, _ id: NodeID) -> Bool {
    guard let leader = leaders[term] else { return false }
    for _ in 0..<Self.exchangesMax {
      if isDone { return true }
      let appends = messages(.append, from: leader, to: id).filter {
        $0.message.term == term && Int($0.message.entries.last?.index ?? $0.message.index) <= through
      }
      if let append = appends.first {
        apply(.deliver(append.number))
        deliverImmediateMessages()
        if stopsAppendsEarly && matchesSearchState(id) { return true }
        continue
      }
      if holds(term, through, id) {
        if behind == through && position == schedule.count - 1 { _ = triggersEarlyResponse(term, behind, id) }
        return true
      }
      guard let replica = node(leader)?.replica, replica.role == .leader, replica.term == term else { return false }
      exchangeHeartbeat(leader, id)
    }
    return holds(term, through, id)
  }

  private func matchesSearchState(_ id: NodeID) -> Bool {
    guard position < replay.details.count, let (wanted, lastTerm) = replay.details[position].receiver, let log = node(id)?.replica.log
    else { return false }
    return log.lastIndex == wanted.lastIndex && log.termOrZero(at: log.lastIndex) == lastTerm && log.committed >= wanted.commit
      && log.knownCommit >= wanted.knownCommit
  }

  /// Reproduces a counterexample's final step, in which the search delivered an empty append to a follower that was already up to date.
  /// This method delivers any in-flight append with the same previous index, even one that carries entries. Such an append causes the same
  /// violation if the follower responds before examining the entries.
  ///
  /// - Returns: Whether the delivery reproduced the violation.
  private mutating func triggersEarlyResponse(_ term: Term, _ behind: Int, _ id: NodeID) -> Bool {
    guard let leader = leaders[term],
      let append = messages(.append, from: leader, to: id).first(where: {
        $0.message.term == term && Int($0.message.index) == behind
      })
    else { return false }
    apply(.deliver(append.number))
    return isDone
  }

  private func holds(_ term: Term, _ through: Int, _ id: NodeID) -> Bool {
    guard let own = node(id)?.replica, own.term == term, own.leader == leaders[term] else { return false }
    return own.log.lastIndex >= LogIndex(through)
      && messages(.append, from: own.leader, to: id).allSatisfy { $0.message.term != term || $0.message.index >= through }
  }

  private mutating func exchangeHeartbeat(_ leader: NodeID, _ id: NodeID) {
    apply(.tick(leader))
    for beat in messages(.heartbeat, from: leader, to: id).suffix(1) { apply(.deliver(beat.number)) }
    for answer in messages(.heartbeatResponse, from: id, to: leader).suffix(1) { apply(.deliver(answer.number)) }
    deliverImmediateMessages()
  }

  /// Prepares for sending a snapshot. Delivers the appends that the follower will reject, so that the leader learns how far the follower
  /// lags. Drops all other appends, because they would make the snapshot unnecessary.
  private mutating func refuseAppends(_ leader: NodeID, _ id: NodeID) {
    for append in messages(.append, from: leader, to: id) {
      let isBeyond = append.message.index > node(id)?.replica.log.lastIndex ?? 0
      apply(isBeyond ? .deliver(append.number) : .drop(append.number))
    }
    deliverImmediateMessages()
  }

  private mutating func snapshot(_ leader: NodeID, _ id: NodeID) -> Bool {
    for _ in 0..<Self.exchangesMax {
      if let message = messages(.snapshot, from: leader, to: id).last {
        apply(.deliver(message.number))
        return true
      }
      refuseAppends(leader, id)
      exchangeHeartbeat(leader, id)
    }
    return false
  }
}

extension MacroStep {
  /// The index of the proposal, if the step is one.
  var index: Int? {
    switch self {
    case .propose(_, let index, _), .proposeAndCrash(_, let index, _), .append(_, let index, _): index
    default: nil
    }
  }

  /// The value of the proposal, if the step is one.
  var value: Int? {
    switch self {
    case .propose(_, _, let value), .proposeAndCrash(_, _, let value), .append(_, _, let value): value
    default: nil
    }
  }

  /// The node that receives the proposal, or nil if this step is not a proposal.
  var node: NodeID? {
    switch self {
    case .propose(let id, _, _), .proposeAndCrash(let id, _, _), .append(let id, _, _): id
    default: nil
    }
  }
}
