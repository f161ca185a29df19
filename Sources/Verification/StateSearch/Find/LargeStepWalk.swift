import Raft
import Simulation

/// One random schedule in large steps: each is a choice together with the votes and acknowledgements that follow from it.
///
/// Time stands still, so a message arrives only if a step chooses it. That makes the lopsided states that safety rules guard against
/// likely, whereas a cluster that plays by itself repairs them within a wave. The steps are inputs of the run's own cluster, so they
/// work from any state and with any settings, and no message crosses a link that is cut or blocked.
struct LargeStepWalk {
  /// The numbers of proposals with which a term begins. Most races need two rivals.
  private static let proposalCounts: [Int] = [0, 1, 2, 2, 2, 2, 3]
  /// The most steps between a term's proposals and the next election.
  private static let stepsPerTermMax: Int = 5
  /// The numbers of appends that a follower gets in one step.
  private static let appendCounts: [Int] = [1, 2, catchUpAppendCount, catchUpAppendCount]
  static let catchUpAppendCount: Int = 12

  var walker: Walker
  private let model: SimulationModel
  private let steps: [LargeStep]
  private var budgetUsed = OnwardBudgetUsed()
  /// A former leader that hears nothing of its successor.
  private var outsider: NodeID?

  init(_ walker: Walker, model: SimulationModel, steps: [LargeStep]) {
    self.walker = walker
    self.model = model
    self.steps = steps
  }

  mutating func walk(electionCount: Int) {
    // The run's own faults may be in the way.
    if steps.contains(.heal), walker.draw(from: [true, false]) == true {
      take(.heal)
      take(.action(.restart))
    }
    if walker.cluster.leader == nil { changeLeader() }
    for _ in 0..<electionCount where !walker.hasSucceeded {
      passTerm()
      changeLeader()
    }
    passTerm()
    // Some properties fail only once the last leader commits.
    guard let leader = walker.cluster.leader else { return }
    replicateToAll(from: leader)
    if let outsider { read(at: outsider) }
  }

  /// The second round spreads the commit index.
  mutating func replicateToAll(from leader: NodeID) {
    for follower in peers(of: leader) + peers(of: leader) { replicate(from: leader, to: follower, appendCountMax: Self.catchUpAppendCount) }
  }

  private mutating func passTerm() {
    for _ in 0..<(walker.draw(from: Self.proposalCounts) ?? 0) { take(.action(.propose)) }
    for _ in 0...walker.draw(below: Self.stepsPerTermMax) where !walker.hasSucceeded {
      if let step = walker.draw(from: steps) { take(step) }
    }
  }

  private mutating func changeLeader() {
    outsider = walker.draw(from: [true, false]) == true ? walker.cluster.leader : nil
    elect()
    // Followers cast no fast votes until they have the new leader's no-op.
    if walker.draw(from: [true, true, false]) == true { take(.replicate) }
  }

  private mutating func take(_ step: LargeStep) {
    switch step {
    case .action(let kind):
      if let action = drawAction(kind) { perform(action) }
    case .spreadProposal: spreadProposal()
    case .decide: decide()
    case .replicate:
      guard let leader = drawLeader(), let count = walker.draw(from: Self.appendCounts) else { return }
      for follower in walker.drawSome(of: peers(of: leader)) { replicate(from: leader, to: follower, appendCountMax: count) }
    case .deliver:
      if let item = walker.draw(from: deliverable { _ in true }) { applyWithReplies(.deliver(item.number)) }
    case .read:
      if let leader = drawLeader() { read(at: leader) }
    case .compact:
      for node in walker.drawSome(of: runningNodes) { applyWithReplies(.compact(node, nil)) }
    case .heal: applyWithReplies(.heal)
    }
  }

  mutating func drawAction(_ kind: OnwardChoice.Kind, at node: NodeID? = nil) -> OnwardChoice? {
    let actions = model.actions(in: walker.cluster, budgetUsed: budgetUsed)
    return walker.draw(from: actions.filter { $0.kind == kind && (node == nil || $0.node == node) })
  }

  mutating func perform(_ action: OnwardChoice) {
    budgetUsed.note(action.kind)
    for input in action.inputs { applyWithReplies(input) }
  }

  /// A leader that has been deposed, and does not know it, counts too.
  private mutating func drawLeader() -> NodeID? {
    walker.draw(from: runningNodes.filter { walker.cluster.running($0)?.role == .leader })
  }

  var runningNodes: [NodeID] { walker.cluster.nodes.filter { $0.isAlive }.map { $0.id } }

  func peers(of node: NodeID) -> [NodeID] { runningNodes.filter { $0 != node && $0 != outsider } }

  func deliverable(where isWanted: (InFlightMessage) -> Bool) -> [InFlightMessage] {
    let network = walker.cluster.network
    return network.messages.filter { isWanted($0) && network.status(of: $0) == .inFlight }
  }

  private func deliverable(_ kinds: [MessageKind], from sender: NodeID, to receiver: NodeID) -> [InFlightMessage] {
    deliverable { $0.sender == sender && $0.message.to == receiver && kinds.contains($0.message.kind) }
  }

  /// Also completes the writes of slow disks.
  mutating func applyWithReplies(_ input: Input) {
    let sentBefore = walker.cluster.network.sentCount
    walker.apply(input)
    while !walker.hasSucceeded {
      if walker.cluster.settings.hasSlowDisks, case .persist(let node) = walker.cluster.nextDueInput {
        walker.apply(.persist(node))
      } else if let reply = walker.cluster.nextImmediateMessage(sentAfter: sentBefore) {
        walker.apply(.deliver(reply.number))
      } else {
        return
      }
    }
  }
}

// Requests and replication.
extension LargeStepWalk {
  private mutating func spreadProposal() {
    let proposals = deliverable { $0.message.kind == .fastProposal || $0.message.kind == .propose }
    guard let one = walker.draw(from: proposals) else { return }
    let broadcast = proposals.filter { $0.sentByEvent == one.sentByEvent }
    for item in walker.drawSome(of: broadcast) { applyWithReplies(.deliver(item.number)) }
  }

  private mutating func read(at leader: NodeID) {
    guard let action = drawAction(.read, at: leader) else { return }
    let sentBefore = walker.cluster.network.sentCount
    perform(action)
    for heartbeat in walker.drawSome(of: deliverable { $0.number > sentBefore }) { applyWithReplies(.deliver(heartbeat.number)) }
  }

  private mutating func decide() {
    guard let leader = drawLeader(), let rules = walker.cluster.running(leader)?.replica.config.rules else { return }
    for _ in 0..<rules.fastDecisionTicks { applyWithReplies(.tick(leader)) }
  }

  mutating func replicate(from leader: NodeID, to follower: NodeID, appendCountMax: Int) {
    let kinds: [MessageKind] = [.append, .snapshot]
    for _ in 0..<appendCountMax where !walker.hasSucceeded {
      let isStalled = deliverable(kinds, from: leader, to: follower).isEmpty && isBehind(follower, leader)
      if isStalled { exchangeHeartbeat(from: leader, to: follower) }
      guard let append = deliverable(kinds, from: leader, to: follower).first else { return }
      applyWithReplies(.deliver(append.number))
    }
  }

  private func isBehind(_ follower: NodeID, _ leader: NodeID) -> Bool {
    guard let own = walker.cluster.running(follower), let other = walker.cluster.running(leader) else { return false }
    return other.role == .leader && own.replica.log.lastPosition != other.replica.log.lastPosition
  }

  /// The response makes the leader send its entries again.
  private mutating func exchangeHeartbeat(from leader: NodeID, to follower: NodeID) {
    if deliverable([.heartbeat], from: leader, to: follower).isEmpty { applyWithReplies(.tick(leader)) }
    if let heartbeat = deliverable([.heartbeat], from: leader, to: follower).last { applyWithReplies(.deliver(heartbeat.number)) }
  }
}

// Elections.
extension LargeStepWalk {
  /// A node campaigns, and asks the others in random order until it has won or lost.
  private mutating func elect() {
    guard let candidate = drawAction(.campaign)?.node else { return }
    elect(candidate, asking: walker.shuffled(peers(of: candidate)))
  }

  mutating func elect(_ candidate: NodeID, asking voters: [NodeID]) {
    if walker.cluster.settings.checkQuorum { for voter in voters { outwaitLeader(at: voter) } }
    campaign(candidate)
    for voter in voters where walker.cluster.running(candidate)?.role == .candidate {
      guard let request = deliverable([.vote], from: candidate, to: voter).last else { continue }
      applyWithReplies(.deliver(request.number))
      for response in deliverable([.voteResponse], from: voter, to: candidate) { applyWithReplies(.deliver(response.number)) }
    }
  }

  /// A candidate that has missed an election usually campaigns on into an unused term. Otherwise it is a rival in a used one.
  private mutating func campaign(_ candidate: NodeID) {
    let highest: Term = walker.cluster.nodes.reduce(0) { max($0, $1.disk.hardState.term) }
    let own: Term = walker.cluster.running(candidate)?.term ?? highest
    let isRival = walker.draw(from: [true, false, false]) == true
    let missedCount: UInt64 = isRival ? 0 : highest.value - min(own, highest).value
    for _ in 0...min(missedCount, UInt64(model.bounds.termsMax)) { applyWithReplies(.campaign(candidate)) }
  }

  /// With check-quorum, a follower ignores candidates for an election timeout after it has heard from its leader.
  private mutating func outwaitLeader(at voter: NodeID) {
    for _ in 0..<walker.cluster.settings.electionTicks {
      guard let node = walker.cluster.running(voter), node.role == .follower, node.leader != noNode else { return }
      walker.apply(.tick(voter))
    }
  }
}
