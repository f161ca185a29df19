import Raft
import Simulation

/// Rival proposals or campaigns that have just begun, and the nodes that have yet to hear of them.
package struct StagedRivalry: Sendable {
  package struct Rival: Hashable, Sendable {
    package let node: NodeID
    /// Nil for a candidate.
    package let value: String?
  }

  package let rivals: [Rival]
  /// The other nodes to which a message of every rival is on its way.
  package private(set) var listeners: [NodeID] = []

  /// What must happen before the rivals' messages are in flight: writes, and a round of pre-votes.
  private var rehearsal: Rehearsal
  private let firstEvent: Int

  /// Returns nil unless the last events were proposals or campaigns at several nodes, and some node can hear either first.
  package init?(in run: Run) {
    rivals = Self.rivals(in: run)
    guard rivals.count > 1 else { return nil }
    firstEvent = run.cursor - rivals.count + 1
    rehearsal = Rehearsal(run.cluster)
    // A node grants its pre-vote to every rival, so only the order of the real requests matters.
    deliverAll(.preVote)
    deliverAll(.preVoteResponse)
    finishWrites()
    let others = run.cluster.nodes.map { $0.id }.filter { node in !rivals.contains { $0.node == node } }
    listeners = others.filter { node in rivals.allSatisfy { message(from: $0, to: node) != nil } }
    if listeners.isEmpty { return nil }
  }

  private static func rivals(in run: Run) -> [Rival] {
    var rivals: [Rival] = []
    while let rival = run.input(of: run.cursor - rivals.count).flatMap(rival) {
      let isRival = rivals.allSatisfy { $0.node != rival.node && ($0.value == nil) == (rival.value == nil) }
      guard isRival else { break }
      rivals.insert(rival, at: 0)
    }
    return rivals
  }

  private static func rival(of input: Input) -> Rival? {
    switch input {
    case .propose(let node, let value): Rival(node: node, value: value)
    case .campaign(let node): Rival(node: node, value: nil)
    default: nil
    }
  }

  /// The commands that deliver to each node the message of its rival. The other messages stay in flight.
  ///
  /// - Parameters:
  ///   - audiences: For each rival, the listeners that hear it first.
  ///   - run: The run that this was made from.
  package func commands(audiences: [[NodeID]], in run: Run) -> [String] {
    var inputs = rehearsal.inputs
    for (rival, audience) in zip(rivals, audiences) {
      inputs += audience.compactMap { message(from: rival, to: $0) }.map { .deliver($0.number) }
    }
    var replay = run
    var commands: [String] = []
    for input in inputs {
      commands.append("\(replay.stableCommand(for: input))")
      replay.apply(input)
    }
    return commands
  }

  private var newMessages: [InFlightMessage] {
    rehearsal.state.network.messages.filter { $0.sentByEvent >= firstEvent && rehearsal.canArrive($0) }
  }

  private func message(from rival: Rival, to node: NodeID) -> InFlightMessage? {
    newMessages.first { $0.link == Link(from: rival.node, to: node) && [.fastProposal, .propose, .vote].contains($0.message.kind) }
  }

  private mutating func finishWrites() {
    for rival in rivals { rehearsal.finishWrites(of: rival.node) }
  }

  private mutating func deliverAll(_ kind: MessageKind) {
    finishWrites()
    for item in newMessages where item.message.kind == kind { rehearsal.apply(.deliver(item.number)) }
  }
}
