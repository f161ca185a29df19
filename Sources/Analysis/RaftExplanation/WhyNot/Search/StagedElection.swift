import Raft
import RaftSession
import RaftSimulation

/// An election among chosen nodes on a copy of a cluster, with the commands that reproduce it.
struct StagedElection {
  struct Ballot {
    let candidate: NodeID
    /// The nodes that take part, the candidate included.
    let voters: [NodeID]
  }

  /// What decides how a node votes and what it reports. Swapping two nodes that agree in it changes no election.
  private struct Profile: Hashable {
    let last: EntryPosition
    let slots: [Entry]
  }

  private static let eventCountMax: Int = 400
  private static let proposalCountMax: LogIndex = 16

  private(set) var state: Cluster
  private(set) var commands: [String] = []
  /// The count of the last command, if that is a `step`, so that further steps can join it.
  private var trailingStepCount: Int = 0

  /// Removes whatever would keep a node from voting, or a leader in office. Only what is on disk counts.
  init(preparing cluster: Cluster) {
    state = cluster
    for node in cluster.nodes where node.isAlive && Self.needsRestart(node) { run(.crash(node.id, .now)) }
    if !state.network.messages.isEmpty { run("drop all", state.network.messages.map { .drop($0.number) }) }
    let network = state.network
    if network.isImpaired || !network.cutLinks.isEmpty || !network.blocked.isEmpty { run(.heal) }
    for node in state.nodes where !node.isAlive { run(.restart(node.id)) }
    for input in state.faults.flatMap({ $0.fix }) { run(input) }
  }

  private static func needsRestart(_ node: SimulatedNode) -> Bool {
    guard let replica = node.raft?.replica else { return false }
    let honoursLease = replica.config.checkQuorum && replica.leader != noNode
    let canLoseWrites = !node.waitingWrites.isEmpty || node.isDiskLying || node.crashPoint != nil
    return replica.role == .leader || honoursLease || canLoseWrites
  }

  /// Every candidate with every quorum of its own configuration, apart from those that only swap equal nodes.
  var ballots: [Ballot] {
    var ballots: [Ballot] = []
    for node in state.nodes {
      guard let tracker = node.raft?.replica.tracker, tracker.voterNodes.contains(node.id) else { continue }
      let others = tracker.voterNodes.filter { $0 != node.id && state.node($0) != nil }
      let isJoint = tracker.config.voters.isJoint
      // A candidate wins with the vote that completes its quorum. In a joint configuration, that may take any number of votes.
      let needed = QuorumSize.classic(voters: tracker.voterNodes.count, broken: state.settings.mutants.broken) - 1
      var seen: Set<[Profile: Int]> = []
      for supporters in Self.subsets(of: others) {
        guard isJoint || (supporters.count == needed && seen.insert(profiles(of: supporters)).inserted) else { continue }
        ballots.append(Ballot(candidate: node.id, voters: (supporters + [node.id]).sorted()))
      }
    }
    return ballots
  }

  private static func subsets(of nodes: [NodeID]) -> [[NodeID]] {
    nodes.reduce([[]]) { subsets, node in subsets + subsets.map { $0 + [node] } }
  }

  private func profiles(of ids: [NodeID]) -> [Profile: Int] {
    var counts: [Profile: Int] = [:]
    for node in ids.compactMap(state.node) { counts[Profile(last: node.lastLogPosition, slots: node.slotEntries), default: 0] += 1 }
    return counts
  }

  /// Cuts the voters off from the other nodes, has the candidate campaign in a term that is new to all of them, and returns whether it won.
  mutating func elect(_ ballot: Ballot) -> Bool {
    let rest = state.nodes.map { $0.id }.filter { !ballot.voters.contains($0) }
    if !rest.isEmpty {
      let links = ballot.voters.flatMap { voter in rest.flatMap { [Link(from: voter, to: $0), Link(from: $0, to: voter)] } }
      run("\(Command.partition([ballot.voters, rest].map { $0.map { .id($0) } }))", [.cut(links)])
    }
    let highestTerm = ballot.voters.compactMap { state.running($0)?.term }.max() ?? 0
    while let term = state.running(ballot.candidate)?.term, term <= highestTerm {
      run(.campaign(ballot.candidate))
      if step(until: { $0.running(ballot.candidate)?.role == .leader }) { return true }
      // A failed pre-vote that taught the candidate no later term would only fail again.
      if state.running(ballot.candidate)?.term == term { break }
    }
    return false
  }

  /// Has the leader fill its log up to the entry's index, and returns whether another entry commits there.
  mutating func replace(_ entry: Entry, at leader: NodeID) -> Bool {
    let last = state.node(leader)?.lastLogIndex ?? 0
    guard entry.index <= last + Self.proposalCountMax else { return false }
    for _ in last..<max(entry.index, last) { run(.propose(node: leader, value: "new")) }
    let hasCommitted = step { $0.running(leader)?.knownCommit ?? 0 >= entry.index }
    return hasCommitted && state.node(leader).map { state.isInLog(entry, of: $0) } == false
  }

  private mutating func run(_ input: Input) { run("\(Command(for: input))", [input]) }

  private mutating func run(_ command: String, _ inputs: [Input]) {
    for input in inputs { state.apply(input) }
    commands.append(command)
    trailingStepCount = 0
  }

  /// Delivers messages and completes writes, without any tick, and returns whether the condition came true.
  private mutating func step(until condition: (Cluster) -> Bool) -> Bool {
    if trailingStepCount > 0 { commands.removeLast() }
    while !condition(state), trailingStepCount < Self.eventCountMax, state.nextStepInput != .tick(nil) {
      state.apply(state.nextStepInput)
      trailingStepCount += 1
    }
    if trailingStepCount > 0 { commands.append("step \(trailingStepCount)") }
    return condition(state)
  }
}
