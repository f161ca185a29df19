import Raft
import Runs
import Simulation

/// Holds an election on a copy of a cluster and has the winner commit another entry in place of a given one, to show that it can be lost.
struct Replacement {
  private static let proposalCountMax: LogIndex = 16

  private var state: Cluster
  private var commands: [String]

  /// The commands that lose the entry, or nil if no other entry commits at its index.
  static func commands(replacing entry: Entry, in cluster: Cluster, after preparation: [Script.Step], by ballot: Ballot) -> [String]? {
    var script = Script(cluster)
    do { try script.run(preparation) } catch { return nil }
    var replacement = Replacement(state: script.state, commands: script.steps.map { $0.command })
    replacement.clearTheWay()
    guard let election = try? StagedElection(ballot, in: replacement.state), election.isWon else { return nil }
    replacement.state = election.rehearsal.state
    replacement.commands.append(ballot.command)
    return replacement.replace(entry, after: ballot) ? replacement.commands : nil
  }

  /// Removes the messages and the faults that could disturb the new leader.
  private mutating func clearTheWay() {
    if !state.network.messages.isEmpty { run("drop all", state.network.messages.map { .drop($0.number) }) }
    for input in state.allRepairs { run(input) }
  }

  /// Has the winner fill its log up to the entry's index, and returns whether another entry commits there.
  private mutating func replace(_ entry: Entry, after ballot: Ballot) -> Bool {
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
    var rehearsal = Rehearsal(state)
    rehearsal.run(until: { condition($0) || $0.awaitsTick })
    state = rehearsal.state
    if !rehearsal.inputs.isEmpty { commands.append("step \(rehearsal.inputs.count)") }
  }
}
