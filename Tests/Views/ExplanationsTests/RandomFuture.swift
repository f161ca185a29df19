import Raft
import Runs
import Simulation

/// Seeded choices for the states and futures of ``ForecastFutureTests``.
struct Dice {
  private let randomness: Randomness
  private var ordinal: UInt64 = 0

  init(seed: UInt64) { randomness = Randomness(seed: seed) }

  mutating func below(_ bound: Int) -> Int {
    ordinal += 1
    return Int(randomness.draw(.action, subject: 82, ordinal: ordinal, below: UInt64(bound)))
  }

  mutating func chance(_ percent: Int) -> Bool { below(100) < percent }

  mutating func any<Element>(_ elements: [Element]) -> Element? { elements.isEmpty ? nil : elements[below(elements.count)] }
}

extension Cluster {
  var runningIDs: [NodeID] { nodes.filter(\.isAlive).map(\.id) }
  var leaderIDs: [NodeID] { nodes.filter { $0.raft?.role == .leader }.map(\.id) }

  /// The deliveries and writes that are possible now.
  var pendingInputs: [Input] {
    nodes.filter(\.isWriting).map { .persist($0.id) }
      + network.messages.filter { network.linkStatus(of: $0) == .inFlight }.map { .deliver($0.number) }
  }
}

/// A run that stops in the middle of things: with messages in flight, writes pending and, for every other seed, a membership change.
struct UnsettledRun {
  private(set) var run: Run
  private var dice: Dice
  private var valueCount = 0

  init(seed: UInt64) {
    dice = Dice(seed: seed)
    run = Run(settings: Self.settings(seed: seed, &dice))
    run.apply(.campaign(1))
    settle()
    for _ in 0..<dice.below(3) { disturb() }
    if seed % 2 == 0 { changeMembers() }
    for _ in 0..<1 + dice.below(3) {
      propose()
      advance(by: dice.below(12))
    }
    if dice.chance(70), let leader = run.cluster.leader { run.apply(.crash(leader, .now)) }
    if dice.chance(20), let node = dice.any(run.cluster.runningIDs) { run.apply(.campaign(node)) }
    if dice.chance(30) { advance(by: dice.below(8)) }
    let lossPercent = dice.any([0, 0, 50, 100]) ?? 0
    for item in run.cluster.network.messages where dice.chance(lossPercent) { run.apply(.drop(item.number)) }
    if dice.chance(30) { addFault() }
  }

  private static func settings(seed: UInt64, _ dice: inout Dice) -> ClusterSettings {
    var settings = ClusterSettings(nodeCount: dice.any([2, 3, 3, 3, 4, 5]) ?? 3, seed: seed, fastPath: dice.chance(70))
    settings.learnerCount = seed % 2 == 0 && settings.nodeCount < 5 ? dice.below(2) : 0
    settings.preVote = dice.chance(30)
    settings.checkQuorum = dice.chance(30)
    settings.leadsWhenRemoved = dice.chance(20)
    settings.yieldsUnderContention = dice.chance(10)
    for setting in OptionalSetting.allCases where settings.fastPath || !setting.declaration.needsFastTrack {
      settings.options[setting] = dice.chance(25)
    }
    if dice.chance(35) { settings.adoptRecommended() }
    if settings.options[.timedLeases] { settings.checkQuorum = true }
    settings.hasSlowDisks = dice.chance(40)
    settings.dropsWhenDown = dice.chance(50)
    settings.isApplicationDurable = dice.chance(75)
    settings.bootstrap = settings.learnerCount == 0 && dice.chance(10)
    if dice.chance(15) { settings.messageBytesMax = 0 }
    return settings
  }

  private mutating func settle() {
    for _ in 0..<300 {
      guard let input = run.cluster.pendingInputs.first else { return }
      run.apply(input)
    }
  }

  private mutating func advance(by count: Int) {
    for _ in 0..<count {
      let inputs = run.cluster.pendingInputs
      guard let input = dice.chance(50) ? inputs.first : dice.any(inputs) else { return }
      if case .deliver(let number) = input, dice.chance(15) { run.apply(.drop(number)) } else { run.apply(input) }
    }
  }

  private mutating func propose() {
    valueCount += 1
    if let node = dice.any(run.cluster.runningIDs) { run.apply(.propose(node: node, value: "v\(valueCount)")) }
  }

  /// Leaves logs of different lengths and terms behind.
  private mutating func disturb() {
    propose()
    advance(by: dice.below(15))
    guard let node = dice.any(run.cluster.runningIDs) else { return }
    if dice.chance(20) { run.apply(.compact(node, nil)) }
    if dice.chance(50) {
      for item in run.cluster.network.messages { run.apply(.drop(item.number)) }
      run.apply(.campaign(node))
    }
    if dice.chance(70) { settle() } else { advance(by: dice.below(25)) }
  }

  private mutating func changeMembers() {
    let ids = run.cluster.nodes.map(\.id)
    let newcomer = MemberChange(kind: .add, node: ids[ids.count - 1])
    let departure = MemberChange(kind: dice.chance(70) ? .remove : .learner, node: dice.any(ids.dropLast()) ?? 1)
    switch dice.below(4) {
    case 0: run.apply(.member(run.settings.learnerCount > 0 ? newcomer : departure))
    case 1: run.apply(.member(departure))
    case 2: run.apply(.joint(JointChange([newcomer, departure], transition: .jointImplicit)))
    default:
      run.apply(.joint(JointChange([newcomer, departure], transition: .jointExplicit)))
      settle()
      run.apply(.leaveJoint)
    }
    // The interesting moment is the one at which only some nodes know that the change is committed.
    let committed = run.cluster.commits.lastIndex
    for _ in 0..<(dice.chance(70) ? 40 : 4) where run.cluster.commits.lastIndex == committed { advance(by: 1) }
    for item in run.cluster.network.messages where dice.chance(60) { run.apply(.drop(item.number)) }
  }

  private mutating func addFault() {
    guard let node = dice.any(run.cluster.runningIDs), let other = dice.any(run.cluster.nodes.map(\.id)) else { return }
    switch dice.below(7) {
    case 0 where node != other: run.apply(.cut(Link.both(node, other)))
    case 1: run.apply(.crash(node, dice.any(CrashPoint.allCases) ?? .now))
    case 2 where run.settings.hasSlowDisks: run.apply(.stallDisk(node, true))
    case 3 where run.settings.hasSlowDisks: run.apply(.holdApplication(node, true))
    case 4: for input in [Input.crash(node, .now), .wipeDisk(node)] { run.apply(input) }
    default: run.apply(.crash(node, .now))
    }
  }
}

/// Continues a run with ordinary inputs: deliveries, losses, writes, ticks, campaigns, crashes and repairs, but no new requests.
struct RandomFuture {
  private(set) var run: Run
  private(set) var hasTicked = false
  private var dice: Dice
  // Each future has its own habits, so that some of them lose nearly everything and others nothing.
  private let lossPercent: Int
  private let crashPercent: Int
  private let tickPercent: Int
  private let campaignPercent: Int
  /// The node that campaigns most.
  private let favourite: NodeID

  init(of start: Run, seed: UInt64) {
    run = start
    dice = Dice(seed: seed)
    lossPercent = dice.any([0, 5, 25]) ?? 0
    crashPercent = dice.any([0, 0, 2]) ?? 0
    tickPercent = dice.any([0, 0, 5, 20]) ?? 0
    campaignPercent = dice.any([0, 3, 10]) ?? 0
    favourite = dice.any(start.cluster.nodes.map(\.id)) ?? 1
  }

  mutating func crashLeaders() {
    for leader in run.cluster.leaderIDs { run.apply(.crash(leader, .now)) }
  }

  /// Decides at once what becomes of some of the things that are pending.
  mutating func begin() {
    let percents = [0, 0, 40, 100]
    let crashes = dice.any(percents) ?? 0
    let losses = dice.any(percents) ?? 0
    let repairs = dice.chance(50) ? 40 : 100
    for node in run.cluster.nodes where node.isAlive && node.raft?.role != .leader && dice.chance(crashes) {
      for input in [Input.crash(node.id, .now), .restart(node.id)] { run.apply(input) }
    }
    for item in run.cluster.network.messages where dice.chance(losses) { run.apply(.drop(item.number)) }
    for input in repairInputs where dice.chance(repairs) { run.apply(input) }
  }

  private var repairInputs: [Input] {
    var inputs: [Input] = run.cluster.network.cutLinks.isEmpty ? [] : [.heal]
    for node in run.cluster.nodes {
      if !node.isAlive { inputs.append(.restart(node.id)) }
      if node.isDiskStalled { inputs.append(.stallDisk(node.id, false)) }
      if node.isAlive && node.isApplicationHeld { inputs.append(.holdApplication(node.id, false)) }
    }
    return inputs
  }

  /// Runs until a node wins a term that is later than that of every leader so far. Nil if none does in time.
  mutating func nextLeader() -> SimulatedNode? {
    let lastTerm = run.cluster.elections.elections.filter { if case .won = $0.outcome { true } else { false } }.map(\.term).max() ?? 0
    for _ in 0..<250 {
      run.apply(nextInput())
      guard let leader = run.cluster.leader, let raft = run.cluster.running(leader), raft.term > lastTerm else { continue }
      if run.cluster.node(leader)?.isDiskStalled == true { run.apply(.stallDisk(leader, false)) }
      while run.cluster.node(leader)?.isWriting == true { run.apply(.persist(leader)) }
      return run.cluster.node(leader).flatMap { $0.isAlive ? $0 : nil }
    }
    return nil
  }

  private mutating func nextInput() -> Input {
    let cluster = run.cluster
    let running = cluster.runningIDs
    let pending = cluster.pendingInputs
    if dice.chance(pending.isEmpty ? 20 : 2), let repair = dice.any(repairInputs) { return repair }
    if dice.chance(crashPercent), let node = dice.any(running) { return .crash(node, .now) }
    if dice.chance(pending.isEmpty ? 40 : campaignPercent), let node = dice.chance(60) ? favourite : dice.any(running) {
      return .campaign(node)
    }
    guard !dice.chance(tickPercent), let input = dice.any(pending) else {
      // Without a lease to wait for, some futures never let time pass.
      if tickPercent == 0 && !cluster.settings.checkQuorum { return .campaign(dice.any(running) ?? favourite) }
      hasTicked = true
      return .tick(dice.chance(70) ? nil : dice.any(running))
    }
    guard case .deliver(let number) = input else { return input }
    if dice.chance(lossPercent) { return .drop(number) }
    return dice.chance(2) ? .duplicate(number) : input
  }

  /// Runs on without faults or repairs, and delivers everything in a random order between one tick and the next.
  mutating func runCalmly(ticks: Int, until isDone: (Cluster) -> Bool) {
    var tickCount = 0
    for _ in 0..<3000 where tickCount <= ticks && !isDone(run.cluster) {
      let input = dice.any(run.cluster.pendingInputs) ?? .tick(nil)
      if input == .tick(nil) { tickCount += 1 }
      run.apply(input)
    }
  }
}
