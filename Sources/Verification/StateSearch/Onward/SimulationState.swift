import Raft
import Simulation

/// A state of an ``OnwardSearch``: a simulated cluster and the step that produced it.
package struct SimulationState: Sendable {
  private(set) var cluster: Cluster
  private(set) var budgetUsed = OnwardBudgetUsed()
  /// The number that the search assigned to this state. While a step is being tried, it is still the number of the parent state.
  var number: StateNumber = 0
  /// The inputs applied in the last step.
  private(set) var inputs: [Input] = []

  /// The fingerprint of each node, cached so that a step only rehashes the nodes that it affects.
  private var nodeFingerprints: [Fingerprint] = []
  /// Whether reads are possible, in which case the client history is part of the state.
  private let mayRead: Bool
  /// The fields left out of node fingerprints. Clocks are left out only if the bounds allow no ticks.
  private let nodeOmissions: StateOmissions

  init(_ cluster: Cluster, bounds: OnwardBounds) {
    self.cluster = cluster
    mayRead = bounds.readsMax > 0 || cluster.nodes.contains { !$0.reads.isEmpty }
    nodeOmissions = OnwardSearch.omissions.subtracting(bounds.ticksMax > 0 ? .clocks : [])
    updateFingerprints()
  }

  /// A fingerprint of the cluster, the budget used, and the history that the safety checkers depend on: the committed values and the
  /// election winners.
  var fingerprint: Fingerprint {
    var encoder = StateEncoder(omitting: OnwardSearch.omissions)
    cluster.encode(into: &encoder, nodes: nodeFingerprints)
    encoder.encode(budgetUsed.packed)
    for index in stride(from: cluster.commits.lastIndex, to: 0, by: -1) {
      guard let record = cluster.commits[index] else { break }
      record.entry.encode(into: &encoder)
    }
    for election in cluster.elections.elections {
      guard case .won = election.outcome else { continue }
      encoder.encode(election.term)
      encoder.encode(election.candidate)
    }
    if mayRead { encoder.encode(cluster.clientHistory) }
    return encoder.fingerprint
  }

  /// Replays a recorded step.
  mutating func take(_ step: OnwardStep, number: StateNumber) {
    for input in step.inputs { cluster.apply(input) }
    budgetUsed.note(step.kind)
    self.number = number
  }

  /// Brings ``fingerprint`` up to date after replaying steps.
  mutating func updateFingerprints() { nodeFingerprints = cluster.nodes.map { $0.fingerprint(omitting: nodeOmissions) } }

  /// Applies a choice and delivers the responses that it triggers.
  ///
  /// - Parameter observe: Gets each event, and the cluster after it.
  mutating func execute(_ choice: OnwardChoice, observe: (EventRecord, Cluster) -> Void = { _, _ in }) {
    let sentBefore = cluster.network.sentCount
    inputs = choice.inputs
    var touched = [choice.node]
    for input in inputs {
      let record = cluster.apply(input)
      observe(record, cluster)
    }
    while let report = cluster.nextImmediateMessage(sentAfter: sentBefore) {
      inputs.append(.deliver(report.number))
      if !touched.contains(report.message.to) { touched.append(report.message.to) }
      let record = cluster.apply(.deliver(report.number))
      observe(record, cluster)
    }
    budgetUsed.note(choice.kind)
    for position in cluster.nodes.indices where touched.contains(cluster.nodes[position].id) {
      nodeFingerprints[position] = cluster.nodes[position].fingerprint(omitting: nodeOmissions)
    }
  }
}

extension Cluster {
  /// Returns the next in-flight message that was sent after message `number` and should be delivered immediately: an acknowledgement, a
  /// fast vote, or a read or pre-vote message. The search delivers these messages in the same step that sends them. It doesn't explore
  /// delaying them, because the receiver would get the same information anyway.
  func nextImmediateMessage(sentAfter number: MessageNumber) -> InFlightMessage? {
    network.messages.first { item in
      guard item.number > number, network.status(of: item) == .inFlight else { return false }
      switch item.message.kind {
      case .appendResponse, .fastVote, .heartbeatResponse, .readIndex, .readIndexResponse, .preVote, .preVoteResponse: return true
      default: return false
      }
    }
  }
}
