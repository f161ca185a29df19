import Raft
import Runs
import Simulation

/// Something that may still happen before the next election: messages arrive, unwritten entries are lost, or proposals are sent again.
///
/// An empty contingency leaves the logs as they are. Every message is then lost, and every write completes.
package struct Contingency: Sendable {
  /// Entries that one node loses or sends again.
  package struct NodeEntries: Sendable {
    package let node: NodeID
    let entries: [Entry]
  }

  private(set) var script: Script
  /// Only the messages that changed their receiver.
  package private(set) var arrivals: [InFlightMessage] = []
  /// Only the nodes that were changed by the loss.
  package private(set) var lostWrites: [NodeEntries] = []
  /// Those of them whose disks had acknowledged the writes.
  private(set) var lyingDisks: [NodeID] = []
  package private(set) var resends: [NodeEntries] = []
  /// The proposers that restart, and so forget their open proposals.
  package private(set) var forgotten: [NodeEntries] = []

  init(_ cluster: Cluster) { script = Script(cluster) }

  var state: Cluster { script.state }

  /// Delivers the messages that make a difference, in this order. A message that was of no use gets a second chance after the others.
  func delivering(_ messages: [InFlightMessage]) -> Contingency {
    var result = self
    var rest = messages
    while true {
      var useless: [InFlightMessage] = []
      for item in rest {
        if result.deliver(item) { result.arrivals.append(item) } else { useless.append(item) }
      }
      if useless.count == rest.count { return result }
      rest = useless
    }
  }

  /// Returns false, and changes nothing, if the message leaves its receiver as it was.
  private mutating func deliver(_ item: InFlightMessage) -> Bool {
    let receiver = item.message.to
    var trial = script
    trial.apply(state.faults(stopping: item).flatMap { $0.fix })
    if state.node(receiver)?.crashPoint != nil { trial.apply(trial.state.repairs(of: receiver)) }
    let before = trial.state.node(receiver).map(VoterState.init)
    trial.apply([.deliver(item.number)])
    // An election that is under way ends as one of those in the table does.
    guard trial.state.leader == nil, trial.state.node(receiver).map(VoterState.init) != before else { return false }
    script = trial
    return true
  }

  /// Crashes and restarts those of the nodes whose disks lack something.
  func losingWrites(at ids: [NodeID]) -> Contingency {
    var result = self
    for node in ids.compactMap(state.node) where node.canLoseWrites {
      result.script.apply([.crash(node.id, .now), .restart(node.id)])
      guard let restarted = result.state.node(node.id), VoterState(restarted) != VoterState(node) else { continue }
      let lost = node.openEntries.filter { entry in restarted.entry(at: entry.index).map { state.isSameEntry($0, entry) } != true }
      result.lostWrites.append(NodeEntries(node: node.id, entries: lost))
      if node.isDiskLying { result.lyingDisks.append(node.id) }
    }
    return result
  }

  /// Restarts every node and removes every fault, so that a proposal can reach them all.
  func repairing() -> Contingency {
    var result = self
    result.script.apply(state.allRepairs)
    return result
  }

  /// Ticks a proposer's clock until it has repeated its open proposals, and delivers them to the nodes that it can reach.
  func resending(from proposer: NodeID) -> Contingency {
    var result = self
    let pending = state.node(proposer)?.proposedEntries ?? []
    var sent: [InFlightMessage] = []
    func isSent(_ entry: Entry) -> Bool { sent.contains { $0.message.entries.contains { $0.content == entry.content } } }
    for _ in 0..<state.settings.electionTicks where !pending.allSatisfy(isSent) {
      result.script.apply([.tick(proposer)])
      while result.state.node(proposer)?.isWriting == true { result.script.apply([.persist(proposer)]) }
      sent = result.state.network.messages.filter { $0.number > state.network.sentCount && $0.message.kind == .fastProposal }
    }
    guard result.state.leader == nil else { return self }
    for item in sent where result.state.network.linkStatus(of: item) == .inFlight { _ = result.deliver(item) }
    guard result.voterStates != voterStates else { return self }
    result.resends.append(NodeEntries(node: proposer, entries: pending))
    return result
  }

  /// Restarts a proposer that would otherwise move a proposal to another index while it waits for a lease to expire. Nil if it would not.
  func forgettingProposals(of proposer: NodeID) -> Contingency? {
    guard let node = state.node(proposer) else { return nil }
    var rehearsal = Rehearsal(state)
    rehearsal.prepareToVote([proposer])
    let moved = (rehearsal.state.node(proposer)?.slotEntries ?? []).filter { node.entry(at: $0.index) == nil }
    if moved.isEmpty { return nil }
    var result = self
    result.script.apply([.crash(proposer, .now), .restart(proposer)])
    result.forgotten.append(NodeEntries(node: proposer, entries: moved))
    return result
  }

  var voterStates: [VoterState] { state.nodes.map(VoterState.init) }

  /// Whether both involve the same message, write or proposer.
  func overlaps(_ other: Contingency) -> Bool {
    let sharesMessage = arrivals.contains { own in other.arrivals.contains { $0.number == own.number } }
    let sharesWrite = lostWrites.contains { own in other.lostWrites.contains { $0.node == own.node } }
    let sharesProposer = (resends + forgotten).contains { own in (other.resends + other.forgotten).contains { $0.node == own.node } }
    return sharesMessage || sharesWrite || sharesProposer
  }
}

extension SimulatedNode {
  var canLoseWrites: Bool { isAlive && (!waitingWrites.isEmpty || isDiskLying) }
}
