import Raft
import Simulation

/// Writes at random times, with one action of an operator or one crash among them. Both tracks get the same schedule.
struct DisturbedWrites {
  enum Action: CaseIterable {
    case addVoter, addLearner, removeFollower, replaceFollower, transfer, crashFollower, crashLeader
  }

  struct Write {
    var node: NodeID
    var start: UInt64
    var end: UInt64?
  }

  private enum Draw: UInt64 { case latency, pause, writer, moment }

  private static let writeCount = 60
  /// A joint change is the longest action: two commits, and a new member's catching up.
  private static let actionDelayCount: UInt64 = 14

  let seed: UInt64
  let action: Action
  private var settings: ClusterSettings
  private var cluster: Cluster
  private var requests: [RequestID: Int] = [:]
  private(set) var writes: [Write] = []
  /// The time during which the action is under way.
  private(set) var period: ClosedRange<UInt64> = 0...0

  init(seed: UInt64, action: Action, isFast: Bool) {
    self.seed = seed
    self.action = action
    settings = ClusterSettings(nodeCount: [3, 5, 7][Int(seed % 3)])
    settings.adoptRecommended()
    settings.seed = seed
    settings.jitterMicroseconds = 0
    settings.recordsDecisions = false
    settings.fastPath = isFast
    if !isFast { settings.options = [] }
    cluster = Cluster(settings: settings)
    if seed.isMultiple(of: 2) {
      let nodes = 0...settings.nodeCount
      settings.latencyMatrix = nodes.map { from in nodes.map { from == $0 ? 0 : 200 + draw(.latency, 10 * from + $0, below: 20_000) } }
      cluster = Cluster(settings: settings)
    }
    run()
  }

  private var last: NodeID { NodeID(settings.nodeCount) }
  private var newcomer: NodeID { NodeID(settings.nodeCount + 1) }
  private var longestDelay: UInt64 { settings.latencyMatrix.joined().max() ?? settings.latencyMicroseconds }

  /// A node that leaves gets no writes, because they would have no answer.
  private var writers: [NodeID] {
    let nodes = (1...settings.nodeCount).map { NodeID($0) }
    return switch action {
    case .addVoter, .addLearner, .transfer: nodes
    case .removeFollower, .replaceFollower, .crashFollower: nodes.dropLast()
    case .crashLeader: Array(nodes.dropFirst())
    }
  }

  private mutating func run() {
    apply(.campaign(1))
    play(for: 8 * longestDelay)
    let meanPause: UInt64 = [100_000, 40_000, 15_000, 6_000][Int(seed / 2 % 4)]
    let moment = Int(draw(.moment, 0, below: 20))
    for number in 0..<Self.writeCount {
      let pause = draw(.pause, number, below: 2 * meanPause)
      play(for: pause / 2)
      if number == moment { act() }
      play(for: pause / 2)
      let node = writers[Int(draw(.writer, number, below: UInt64(writers.count)))]
      writes.append(Write(node: node, start: cluster.time))
      apply(.propose(node: node, value: "v\(number)"))
      if let request = cluster.requests.last?.id { requests[request] = number }
    }
    play(for: 10 * settings.tickMicroseconds)
  }

  private mutating func act() {
    let start = cluster.time
    switch action {
    case .addVoter: apply(.member(MemberChange(kind: .add, node: newcomer)))
    case .addLearner: apply(.member(MemberChange(kind: .learner, node: newcomer)))
    case .removeFollower: apply(.member(MemberChange(kind: .remove, node: last)))
    case .replaceFollower: apply(.joint(JointChange([MemberChange(kind: .add, node: newcomer), MemberChange(kind: .remove, node: last)])))
    case .transfer: apply(.transfer(to: 2))
    case .crashFollower: apply(.crash(last, .now))
    case .crashLeader: failOver()
    }
    period = start...cluster.time + Self.actionDelayCount * longestDelay
  }

  /// Timeouts would elect different leaders on the two tracks.
  private mutating func failOver() {
    apply(.crash(1, .now))
    play(for: 3 * longestDelay)
    for node in writers { apply(.forgetLeader(node)) }
    apply(.campaign(2))
  }

  private mutating func play(for duration: UInt64) {
    let end = cluster.time + duration
    while cluster.nextDue <= end { apply(cluster.nextDueInput) }
    cluster.passTime(until: end)
  }

  private mutating func apply(_ input: Input) {
    for case .applied(let node, let index, _) in cluster.apply(input).facts {
      guard let request = cluster.commits[index]?.request, request.client == node, let number = requests[request] else { continue }
      writes[number].end = writes[number].end ?? cluster.time
    }
  }

  var leader: NodeID? { cluster.leader }

  private func draw(_ subject: Draw, _ number: Int, below bound: UInt64) -> UInt64 {
    Randomness(seed: seed).draw(.differential, subject: subject.rawValue, ordinal: UInt64(number), below: bound)
  }
}
