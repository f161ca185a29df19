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
  func repairing(for proposer: NodeID) -> Contingency {
    var result = self
    // Disarming its crash would take a restart, in which it forgets the proposal.
    let isArmed = state.node(proposer)?.crashPoint != nil
    let disarming = isArmed ? state.repairs(of: proposer) : []
    result.script.apply(state.allRepairs.filter { !disarming.contains($0) })
    return result
  }

  /// Has a proposer repeat its open proposals, and delivers them to the nodes that it can reach.
  func resending(from proposer: NodeID) -> Contingency {
    var result = self
    let proposals = result.repeatProposals(of: proposer)
    return result.concludingResend(with: proposals, from: proposer, after: self)
  }

  /// Also delivers the replies, from which the proposer may learn that it has lost its index, and its proposals for the next one.
  func retrying(from proposer: NodeID) -> Contingency {
    var result = self
    let proposals = result.repeatProposals(of: proposer)
    let sentCount = result.state.network.sentCount
    result.deliverAndWrite(proposals)
    let replies = result.sent(.fastVote, after: sentCount).filter { $0.message.to == proposer }
    result.deliverAndWrite(replies)
    // The first retry may go to the leader alone, or only after a backoff.
    let retries = result.repeatProposals(of: proposer)
    return result.concludingResend(with: retries, from: proposer, after: self)
  }

  /// Ticks a proposer's clock until it has sent all of its open proposals again.
  private mutating func repeatProposals(of proposer: NodeID) -> [InFlightMessage] {
    let pending = state.node(proposer)?.proposedEntries ?? []
    let sentCount = state.network.sentCount
    var proposals: [InFlightMessage] = []
    func isSent(_ entry: Entry) -> Bool { proposals.contains { $0.message.entries.contains { $0.content == entry.content } } }
    for _ in 0..<state.settings.electionTicks where !pending.allSatisfy(isSent) {
      script.apply([.tick(proposer)])
      finishWrites(of: proposer)
      proposals = sent(.fastProposal, after: sentCount)
    }
    return proposals
  }

  /// Returns `start` if the resend makes no difference.
  private func concludingResend(with proposals: [InFlightMessage], from proposer: NodeID, after start: Contingency) -> Contingency {
    guard state.leader == nil else { return start }
    var result = self
    for item in proposals where state.network.linkStatus(of: item) == .inFlight { _ = result.deliver(item) }
    guard result.voterStates != start.voterStates else { return start }
    result.resends.append(NodeEntries(node: proposer, entries: start.state.node(proposer)?.proposedEntries ?? []))
    return result
  }

  private mutating func deliverAndWrite(_ messages: [InFlightMessage]) {
    for item in messages where state.network.linkStatus(of: item) == .inFlight {
      script.apply([.deliver(item.number)])
      finishWrites(of: item.message.to)
    }
  }

  private mutating func finishWrites(of node: NodeID) {
    while state.node(node)?.isWriting == true { script.apply([.persist(node)]) }
  }

  private func sent(_ kind: MessageKind, after sentCount: Int) -> [InFlightMessage] {
    state.network.messages.filter { $0.number > sentCount && $0.message.kind == kind }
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
