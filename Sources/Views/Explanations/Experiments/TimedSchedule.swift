import Raft
import Runs
import Simulation

extension Goal {
  func needsCatchingUp(in cluster: Cluster) -> Bool {
    if case .elect(let node) = subject { cluster.isLogOutdated(at: node) } else { false }
  }
}

/// Makes a message wait for as many ticks as its link takes, so that slow links matter. The network's own order would let the old backlog
/// delay a link that is no longer slow.
struct TimedSchedule {
  private let goal: Goal
  private let proposer: NodeID?
  private let tickMicroseconds: UInt64
  private var tick: Int = 0
  private var lastPromptTick: Int?
  private var dueTicks: [MessageNumber: Int] = [:]

  init(for goal: Goal, in cluster: Cluster, repaired: Cluster) {
    self.goal = goal
    proposer = cluster.latestProposingFollower
    tickMicroseconds = cluster.settings.tickMicroseconds
    for item in cluster.network.messages where repaired.latency(on: item.link) == cluster.latency(on: item.link) {
      dueTicks[item.number] = ticks(in: max(item.dueAt, cluster.time) - cluster.time)
    }
  }

  private func ticks(in microseconds: UInt64) -> Int { Int(clamping: microseconds / tickMicroseconds) }

  /// Nil ends the current tick.
  mutating func nextInput(in state: Cluster) -> Input? {
    if let input = nextDueInput(in: state) { return input }
    if lastPromptTick != tick, let input = prompt(in: state) {
      lastPromptTick = tick
      return input
    }
    tick += 1
    return nil
  }

  /// The next write or delivery of the current tick.
  private mutating func nextDueInput(in state: Cluster) -> Input? {
    if let writer = state.nodes.first(where: { $0.isWriting }) { return .persist(writer.id) }
    for item in state.network.messages where dueTicks[item.number] == nil {
      dueTicks[item.number] = tick + ticks(in: state.latency(on: item.link))
    }
    let due = state.network.messages.first { dueTicks[$0.number, default: 0] <= tick && state.network.status(of: $0) == .inFlight }
    return due.map { .deliver($0.number) }
  }

  /// What a user would do now, because waiting alone neither elects a particular node nor proposes a value.
  private func prompt(in state: Cluster) -> Input? {
    let interval = state.settings.heartbeatTicks + 1
    guard tick % interval == 0 else { return nil }
    switch goal.subject {
    case .elect(let node):
      // A hopeless campaign only disrupts the others, which would make the result a matter of luck.
      let isReady = state.running(node)?.role == .follower && !state.isLogOutdated(at: node)
      return isReady ? .campaign(node) : nil
    case .fastTrack:
      // A proposer that happens to be elected has no fast track, which is not the doing of any fault.
      if let proposer, state.running(proposer)?.role != .leader { return .propose(node: proposer, value: "trial\(tick)") }
      let followers = state.nodes.filter { $0.raft?.role == .follower }
      return followers.isEmpty ? nil : .propose(node: followers[tick / interval % followers.count].id, value: "trial\(tick)")
    case .commit, .read, .lag: return nil
    }
  }
}

extension Cluster {
  /// Whether too many voters have a newer log for the node to win.
  fileprivate func isLogOutdated(at id: NodeID) -> Bool {
    guard let replica = replica(of: id) else { return false }
    let own = replica.log.lastPosition
    let count = replica.count { voter in node(voter).map { own.isUpToDate(with: $0.lastLogPosition) } ?? true }
    return !count.isReached
  }

  /// The node at which the user last proposed, if it can use the fast track. A question about that track is most likely about this node.
  var latestProposingFollower: NodeID? {
    guard let node = requests.last?.id.client, let role = running(node)?.role, role != .leader else { return nil }
    return node
  }
}
