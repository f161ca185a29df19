import Raft
import RaftSimulation

/// A state of an ``OnwardSearch``: a simulated cluster, and how the last step led there.
struct SimulationState: Sendable {
  private(set) var cluster: Cluster
  private(set) var spent = OnwardSpent()
  /// Its number in the search; that of the state before, while a step is being tried.
  var number: StateNumber = 0
  /// Everything that happened in the last step.
  private(set) var inputs: [Input] = []

  /// Of each node, in order, so that a step needs only those of the nodes that it touches.
  private var nodeFingerprints: [Fingerprint] = []
  /// Whether clients may read: then what they did before counts.
  private let mayRead: Bool
  /// What nodes are not told apart by. Their clocks count where they may tick.
  private let nodeOmissions: StateOmissions

  init(_ cluster: Cluster, bounds: OnwardBounds) {
    self.cluster = cluster
    mayRead = bounds.readsMax > 0 || cluster.nodes.contains { !$0.reads.isEmpty }
    nodeOmissions = OnwardSearch.omissions.subtracting(bounds.ticksMax > 0 ? .clocks : [])
    updateFingerprints()
  }

  /// Tells it from other states, by the cluster's, by what is left of the bounds, and by what the safety properties remember: which values
  /// are committed, and who was elected.
  var fingerprint: Fingerprint {
    var encoder = StateEncoder(omitting: OnwardSearch.omissions)
    cluster.encode(into: &encoder, nodes: nodeFingerprints)
    encoder.encode(spent.packed)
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

  /// Does again what led from here to another state.
  mutating func take(_ step: OnwardStep, number: StateNumber) {
    for input in step.inputs { cluster.apply(input) }
    spent.note(step.kind)
    self.number = number
  }

  /// Brings ``fingerprint`` up to date after steps that were done again.
  mutating func updateFingerprints() { nodeFingerprints = cluster.nodes.map { $0.fingerprint(omitting: nodeOmissions) } }

  /// Does what a choice says, and lets what follows at once follow.
  mutating func carryOut(_ choice: OnwardChoice) {
    let sentBefore = cluster.network.sentCount
    inputs = choice.inputs
    var touched = [choice.node]
    for input in inputs { cluster.apply(input) }
    while let report = cluster.nextReport(sentAfter: sentBefore) {
      inputs.append(.deliver(report.number))
      if !touched.contains(report.message.to) { touched.append(report.message.to) }
      cluster.apply(.deliver(report.number))
    }
    spent.note(choice.kind)
    for position in cluster.nodes.indices where touched.contains(cluster.nodes[position].id) {
      nodeFingerprints[position] = cluster.nodes[position].fingerprint(omitting: nodeOmissions)
    }
  }
}

extension Cluster {
  /// The next message that says no more than what its receiver would hear anyway, and that was sent since.
  fileprivate func nextReport(sentAfter number: MessageNumber) -> InFlightMessage? {
    network.messages.first { item in
      guard item.number > number, network.status(of: item) == .inFlight else { return false }
      switch item.message.kind {
      case .appendResponse, .fastVote, .heartbeatResponse, .readIndex, .readIndexResponse, .preVote, .preVoteResponse: return true
      default: return false
      }
    }
  }
}
