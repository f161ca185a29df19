import Raft
import RaftSession
import RaftSimulation

/// Looks for the minimal sets of deliveries and writes that reach a goal, by trying them on copies of the cluster: the core itself says what happens.
struct WhyNotSearch {
  /// How many deliveries are tried before the search gives up.
  static let deliveryCountMax = 6000
  /// How many events are tried for messages with all that follows from them.
  static let followedEventCountMax = 600
  /// The same for promises of a vote, each with the election that follows from it.
  static let ballotEventCountMax = 1500
  /// How many messages and writes may follow from all that is on its way.
  static let followerCountMax = 2000
  /// With more messages and writes than so many, no sets are tried: each trial copies all of them, and a person waits for the answer.
  static let waitingCountMax = 400
  /// How many election timeouts are waited for: the first ends the silence of a leader, votes may be split, and a leader that checks its quorum takes up to
  /// two more to step down.
  private static let electionCountMax = 6
  /// After how many election timeouts in which the cluster is at rest it stays so.
  private static let restCountMax = 2

  let goal: (Cluster) -> Bool
  /// The node at which it happens, if it is one: what cannot reach it, over however many others, need not be tried.
  var place: NodeID?
  /// Whether all that is on its way is tried where no steps do it.
  var isBroad = true
  /// Whether a step is about the goal itself; the others are offered only where none of these does it.
  var isDirect: (WhyNot.Step) -> Bool = { _ in true }
  private let steps: [WhyNot.Step]
  private let start: Cluster

  /// Whether all sets were tried that could be smaller than those found.
  private(set) var isComplete = true

  init(from start: Cluster, steps: [WhyNot.Step], goal: @escaping (Cluster) -> Bool) {
    self.start = start
    self.steps = steps
    self.goal = goal
  }

  /// The sets of steps, the smallest first.
  ///
  /// Few messages that reach the goal by themselves say most. Where there are none, what is sent only then may be what is missing, and messages to
  /// anybody may bring it forth: so each is tried with all that follows from it, first one, then all, then several.
  mutating func run() -> [[WhyNot.Step]] {
    if start.isTooBusyToSearch {
      isComplete = false
      return []
    }
    let isFollowed = steps.first?.isFollowed == true
    var plain = MinimalSets(from: start, steps: steps, costMax: isFollowed ? Self.ballotEventCountMax : Self.deliveryCountMax, goal: goal)
    let found = steps.isEmpty ? [] : plain.find(sizes: 1...steps.count)
    isComplete = !plain.hasGivenUp
    if !found.isEmpty { return found }
    if !isBroad { return [] }
    let all = WhyNotSteps.followed(in: start, to: place)
    guard !all.isEmpty else { return [] }
    var followed = MinimalSets(from: start, steps: all, costMax: Self.followedEventCountMax, goal: goal)
    let single = followed.find(sizes: 1...1)
    let direct = single.filter { $0.allSatisfy(isDirect) }
    if !single.isEmpty { return direct.isEmpty ? single : direct }
    var end = start
    // What is held back does not arrive by itself: nothing at all may be left to do.
    let comesToRest = end.carryOut(.everything) || end.nextStepInput == .tick(nil)
    if comesToRest && goal(end) { return [[.everything]] }
    let several = all.count > 1 ? followed.find(sizes: 2...all.count) : []
    isComplete = isComplete && comesToRest && !followed.hasGivenUp
    return several
  }

  /// After how many ticks of all clocks the goal is reached by itself, when all arrives in between: a leader decides what is overdue, a transfer
  /// ends, somebody is elected, a client asks again. Nil where a few election timeouts are not enough.
  func ticksToGoal() -> (ticks: Int, end: Cluster)? {
    guard start.isQuorumAlive else { return nil }
    var state = start
    var restCount = 0
    for tick in 0...Self.electionCountMax * start.settings.electionTicks {
      if tick > 0 { state.apply(.tick(nil)) }
      restCount = state.isSettled ? restCount + 1 : 0
      if restCount > Self.restCountMax * start.settings.electionTicks { return nil }
      // Nodes that keep each other busy for ever get nowhere.
      guard state.carryOut(.everything) || state.nextStepInput == .tick(nil) else { return nil }
      if tick > 0 && goal(state) { return (tick, state) }
    }
    return nil
  }
}

extension WhyNot.Step {
  /// All that is on its way.
  static let everything = WhyNot.Step(
    link: Link(from: noNode, to: noNode), isEverything: true, text: "everything that is on its way, and what follows from it")

  /// Whether both are about writes of one node.
  func isWrite(beside other: WhyNot.Step) -> Bool { writeCount > 0 && other.writeCount > 0 && link.from == other.link.from }
}

/// Something that steps can be carried out on: a cluster, or a run that records them.
protocol StepTaker {
  /// The state of the cluster.
  var state: Cluster { get }
  /// Lets an input happen.
  mutating func take(_ input: Input)
}

extension StepTaker {
  /// Carries out a step: the message arrives, or the writes reach the disk; and, where an answer is what helps, the answer arrives. What a node
  /// with a slow disk wants to write for a message is written too, unless earlier writes wait there already and the message asks for no vote.
  ///
  /// - Returns: false when the step is not possible.
  mutating func complete(_ step: WhyNot.Step) -> Bool {
    let first = state.eventCount + 1
    var speaker = step.link.from
    if step.isEverything { return completeEverything() }
    if let message = step.message {
      guard state.network.message(message) != nil else { return false }
      speaker = step.link.to
      deliver(message, to: speaker)
    } else {
      guard state.canWrite(speaker) else { return false }
      for _ in 0..<step.writeCount where state.canWrite(speaker) { take(.persist(speaker)) }
    }
    if step.isFollowed { completeWhatFollows(since: first) }
    guard let receiver = step.answerTo else { return true }
    for answer in state.answers(to: receiver, from: speaker, since: first) { deliver(answer, to: receiver) }
    return true
  }

  /// Lets all messages arrive and all writes reach their disks, with what they bring forth, until only clocks could go on.
  ///
  /// - Returns: false when nothing was on its way, or nodes keep each other busy.
  private mutating func completeEverything() -> Bool {
    for count in 0..<WhyNotSearch.followerCountMax {
      let next = state.nextStepInput
      if next == .tick(nil) { return count > 0 }
      take(next)
    }
    return false
  }

  /// Lets arrive what was sent from an event on, with what that brings forth, until nothing of it is left.
  private mutating func completeWhatFollows(since event: Int) {
    for _ in 0..<WhyNotSearch.followerCountMax {
      let next = state.network.messages.first { $0.sentByEvent >= event && state.network.status(of: $0) == .inFlight }
      guard let next else { return }
      deliver(next.number, to: next.message.to)
    }
  }

  private mutating func deliver(_ message: MessageNumber, to node: NodeID) {
    // A vote is worth nothing before it is written, and no earlier write brings an election about by itself.
    let isBallot = state.network.message(message)?.message.kind.asksForVote == true
    let wasBusy = !isBallot && state.hasWaitingWrites(node)
    take(.deliver(message))
    if !wasBusy { write(at: node) }
  }

  /// Lets everything that waits at a node reach its disk, unless that is stalled.
  mutating func write(at node: NodeID) {
    while state.canWrite(node) { take(.persist(node)) }
  }
}

extension Cluster {
  /// Whether more is on its way than a search can try.
  var isTooBusyToSearch: Bool { waitingCount > WhyNotSearch.waitingCountMax }

  /// Whether all that is on its way leads to a goal, with what follows from it.
  func leadsToEnd(_ goal: (Cluster) -> Bool) -> Bool {
    var end = self
    end.carryOut(.everything)
    return goal(end)
  }
}

extension Cluster: StepTaker {
  var state: Cluster { self }
  mutating func take(_ input: Input) { apply(input) }

  /// Carries out one step.
  @discardableResult
  mutating func carryOut(_ step: WhyNot.Step) -> Bool { complete(step) }

  /// Whether writes of the node wait for a slow disk that will get there.
  func canWrite(_ id: NodeID) -> Bool { node(id)?.isWriting == true }

  /// Whether writes of the node wait for a slow disk, be it stalled or not.
  func hasWaitingWrites(_ id: NodeID) -> Bool { settings.hasSlowDisks && node(id)?.waitingWrites.isEmpty == false }

  /// What a node has sent another from an event on.
  func answers(to receiver: NodeID, from sender: NodeID, since event: Int) -> [MessageNumber] {
    network.messages.filter { item in
      item.sentByEvent >= event && item.sender == sender && item.message.to == receiver && network.status(of: item) == .inFlight
    }.map(\.number)
  }
}

extension Run: StepTaker {
  var state: Cluster { cluster }
  mutating func take(_ input: Input) { act(input) }

  /// Carries out a set: each delivery, each write and each answer is an event.
  public mutating func carryOut(_ way: WhyNot.Way) {
    for step in way.steps { carryOut(step) }
  }

  /// Carries out one step of a set; false when it is not possible.
  @discardableResult
  public mutating func carryOut(_ step: WhyNot.Step) -> Bool { complete(step) }
}
