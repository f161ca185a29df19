import Raft
import RaftSimulation

/// Lets time pass on a copy of a cluster from which some faults have been removed, to see when a goal happens.
///
/// Unlike the searches, it makes a message wait for as many ticks as its link takes, so that slow links matter. It keeps that schedule
/// itself, because the network would let the old backlog delay a link that is no longer slow.
struct Trial {
  /// Detecting a failed leader takes one election timeout, and split votes take more.
  private static let electionTimeoutsMax: Int = 5
  private static let eventCountMax: Int = 1500

  private let goal: Goal
  private let startEvent: Int
  private let proposer: NodeID?
  private var state: Cluster
  private var tick: Int = 0
  private var dueTicks: [MessageNumber: Int] = [:]

  /// Returns the number of ticks until the goal happens, or nil if it does not happen soon. For the fast track, the goal is a fast commit.
  ///
  /// - Parameter isPatient: Whether to wait twice as long, so that a goal that is only late does not look unreachable.
  static func ticks(until goal: Goal, in cluster: Cluster, without faults: [Fault], isPatient: Bool = false) -> Int? {
    var trial = Trial(goal, in: cluster, without: faults)
    return trial.run(electionTimeouts: (isPatient ? 2 : 1) * electionTimeoutsMax)
  }

  private init(_ goal: Goal, in cluster: Cluster, without faults: [Fault]) {
    self.goal = goal
    startEvent = cluster.eventCount
    proposer = cluster.latestProposingFollower
    state = cluster.applying(faults.flatMap { $0.fix })
    for item in cluster.network.messages where state.latency(on: item.link) == cluster.latency(on: item.link) {
      dueTicks[item.number] = ticks(in: max(item.dueAt, cluster.time) - cluster.time)
    }
  }

  private func ticks(in microseconds: UInt64) -> Int { Int(clamping: microseconds / state.settings.tickMicroseconds) }

  private mutating func run(electionTimeouts: Int) -> Int? {
    var lastPrompt: Int?
    while tick < electionTimeouts * state.settings.electionTicks && state.eventCount - startEvent < Self.eventCountMax {
      if hasHappened { return tick }
      if let input = nextDueInput() {
        state.apply(input)
      } else if lastPrompt != tick, let input = prompt {
        lastPrompt = tick
        state.apply(input)
      } else {
        state.apply(.tick(nil))
        tick += 1
      }
    }
    return nil
  }

  private var hasHappened: Bool {
    guard goal.subject == .fastTrack else { return goal.isDecided(in: state) }
    return state.commits.records.last.map { $0.event > startEvent && $0.track == .fast } ?? false
  }

  /// The next write or delivery of the current tick.
  private mutating func nextDueInput() -> Input? {
    if let writer = state.nodes.first(where: { $0.isWriting }) { return .persist(writer.id) }
    for item in state.network.messages where dueTicks[item.number] == nil {
      dueTicks[item.number] = tick + ticks(in: state.latency(on: item.link))
    }
    let due = state.network.messages.first { dueTicks[$0.number, default: 0] <= tick && state.network.status(of: $0) == .inFlight }
    return due.map { .deliver($0.number) }
  }

  /// What a user would do now, because waiting alone neither elects a particular node nor proposes a value.
  private var prompt: Input? {
    let interval = state.settings.heartbeatTicks + 1
    guard tick % interval == 0 else { return nil }
    switch goal.subject {
    case .elect(let node): return state.running(node)?.role == .follower ? .campaign(node) : nil
    case .fastTrack:
      if let proposer { return .propose(node: proposer, value: "trial\(tick)") }
      let followers = state.nodes.filter { $0.raft?.role == .follower }
      return followers.isEmpty ? nil : .propose(node: followers[tick / interval % followers.count].id, value: "trial\(tick)")
    case .commit, .read, .lag: return nil
    }
  }
}

extension Cluster {
  /// The node at which the user last proposed, if it can use the fast track. A question about that track is most likely about this node.
  var latestProposingFollower: NodeID? {
    guard let node = requests.last?.id.client, let role = running(node)?.role, role != .leader else { return nil }
    return node
  }
}
