import Raft
import RaftSession
import RaftSimulation

/// Lets chosen nodes elect a leader and replace an entry on a copy of a cluster, and keeps the commands that reproduce it.
struct Takeover {
  /// What decides how a node votes and what it reports. Swapping two nodes that agree in it changes no election.
  private struct Profile: Hashable {
    let first: LogIndex
    let last: EntryPosition
    let slots: [Entry]
  }

  private struct Pattern: Hashable {
    let candidate: NodeID
    let supporters: [Profile: Int]
  }

  private static let eventCountMax: Int = 400
  private static let proposalCountMax: LogIndex = 16

  private(set) var state: Cluster
  private(set) var commands: [String] = []

  /// Removes whatever would keep a node from voting, or a leader in office. Only what is on disk counts.
  init(preparing cluster: Cluster) {
    state = cluster
    for node in cluster.nodes where node.isAlive && Self.needsRestart(node) { run(.crash(node.id, .now)) }
    if !state.network.messages.isEmpty { run("drop all", state.network.messages.map { .drop($0.number) }) }
    if state.hasLinkFaults { run(.heal) }
    for node in state.nodes where !node.isAlive { run(.restart(node.id)) }
    for input in state.faults.flatMap({ $0.fix }) { run(input) }
  }

  private static func needsRestart(_ node: SimulatedNode) -> Bool {
    let canLoseWrites = !node.waitingWrites.isEmpty || node.isDiskLying || node.crashPoint != nil
    return node.raft?.role == .leader || canLoseWrites
  }

  /// Every ballot, apart from those that only swap equal nodes. In a joint configuration, it also matters which half a node is in.
  var ballots: [Ballot] {
    var seen: Set<Pattern> = []
    return Ballot.all(in: state).filter { ballot in
      let isJoint = state.replica(of: ballot.candidate)?.tracker.config.voters.isJoint == true
      return isJoint || seen.insert(Pattern(candidate: ballot.candidate, supporters: profiles(of: ballot.supporters))).inserted
    }
  }

  private func profiles(of ids: [NodeID]) -> [Profile: Int] {
    var counts: [Profile: Int] = [:]
    for node in ids.compactMap(state.node) {
      counts[Profile(first: node.firstLogIndex, last: node.lastLogPosition, slots: node.slotEntries), default: 0] += 1
    }
    return counts
  }

  /// Holds the election, and returns false if a voter refused because of the candidate's log.
  ///
  /// - Throws: If the election failed for another reason, and so proves nothing.
  mutating func elect(_ ballot: Ballot) throws(CommandFailure) -> Bool {
    let election = try StagedElection(ballot, in: state)
    guard election.isWon || !election.opponents.isEmpty else { throw CommandFailure(.impossible, election.note) }
    state = election.rehearsal.state
    commands.append(ballot.command)
    return election.isWon
  }

  /// Has the winner fill its log up to the entry's index, and returns whether another entry commits there.
  mutating func replace(_ entry: Entry, after ballot: Ballot) -> Bool {
    var isolated = self
    isolated.isolate(ballot.voters)
    // Other nodes may depose the winner. But it needs them if its log holds a membership change.
    for var attempt in [isolated, self] {
      guard attempt.commitOther(than: entry, at: ballot.candidate) else { continue }
      self = attempt
      return true
    }
    return false
  }

  private mutating func isolate(_ voters: [NodeID]) {
    let rest = state.nodes.map { $0.id }.filter { !voters.contains($0) }
    if rest.isEmpty { return }
    let links = voters.flatMap { voter in rest.flatMap { Link.both(voter, $0) } }
    run("\(Command.partition([voters, rest].map { $0.map { .id($0) } }))", [.cut(links)])
  }

  private mutating func commitOther(than entry: Entry, at leader: NodeID) -> Bool {
    func hasCommitted(_ state: Cluster) -> Bool { state.running(leader)?.knownCommit ?? 0 >= entry.index }
    // A leader that limits its uncommitted entries accepts only a few proposals in each round.
    for _ in 0..<Self.proposalCountMax where !hasCommitted(state) {
      let last = state.node(leader)?.lastLogIndex ?? 0
      guard entry.index <= last + Self.proposalCountMax else { return false }
      for _ in last..<max(entry.index, last) { run(.propose(node: leader, value: "new")) }
      step(until: hasCommitted)
      if state.node(leader)?.lastLogIndex == last { break }
    }
    return hasCommitted(state) && state.node(leader).map { state.isInLog(entry, of: $0) } == false
  }

  private mutating func run(_ input: Input) { run("\(Command(for: input))", [input]) }

  private mutating func run(_ command: String, _ inputs: [Input]) {
    for input in inputs { state.apply(input) }
    commands.append(command)
  }

  /// Delivers messages and completes writes, without any tick.
  private mutating func step(until condition: (Cluster) -> Bool) {
    var count = 0
    while !condition(state), count < Self.eventCountMax, state.nextStepInput != .tick(nil) {
      state.apply(state.nextStepInput)
      count += 1
    }
    if count > 0 { commands.append("step \(count)") }
  }
}

extension Cluster {
  var hasLinkFaults: Bool { network.isImpaired || !network.cutLinks.isEmpty || !network.blocked.isEmpty }
}
