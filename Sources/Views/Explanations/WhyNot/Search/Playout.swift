import Raft
import Runs
import Simulation

/// Predicts what happens if all deliverable messages arrive in order and no clock ticks. Messages that the user is holding back are not
/// delivered.
struct Playout {
  private(set) var end: Cluster
  private(set) var facts: [Fact] = []
  private var sent: [(kind: MessageKind, link: Link)] = []
  /// Maps a voter to the pending delivery or disk write that leads to its reply. Contains only the voters whose replies are counted toward
  /// the quorum during the playout.
  private(set) var origins: [NodeID: Input] = [:]
  /// Whether the playout ran until no messages were left. False if it gave up because there were too many messages.
  private(set) var isComplete: Bool = false

  /// Runs the playout on a copy of `start`.
  ///
  /// - Parameter first: A message to deliver before all others.
  init(_ start: Cluster, first: MessageNumber? = nil, counting quorum: Quorum? = nil, at receiver: NodeID = noNode) {
    end = start
    if start.isTooBusyToSearch { return }

    var waiting: [NodeID] = start.nodes.map { $0.id }.filter { quorum?.hasCounted($0, at: receiver, in: start) == false }
    var originOfEvent: [Int: Input] = [:]
    func next(in state: Cluster) -> Input? {
      if let first, state.eventCount == start.eventCount { return .deliver(first) }
      return state.awaitsTick ? nil : state.nextStepInput
    }
    func observe(_ record: EventRecord, in state: Cluster) {
      let input = record.input
      // Pending writes always complete before the next delivery, so a write that follows a delivery was caused by that delivery.
      var origin: Input = input
      if case .deliver = input {
        origin = record.delivered.flatMap { originOfEvent[$0.sentByEvent] } ?? input
      } else if let previous = originOfEvent[record.number - 1], case .deliver = previous {
        origin = previous
      }
      facts += record.facts
      sent += record.context.sent.map { ($0.kind, $0.link) }
      originOfEvent[record.number] = origin
      for voter in waiting where quorum?.hasCounted(voter, at: receiver, in: state) == true { origins[voter] = origin }
      waiting.removeAll { origins[$0] != nil }
    }
    var rehearsal = Rehearsal(start)
    let answer = rehearsal.run(until: { _ in false }, next: next, observe: observe)
    end = rehearsal.state
    isComplete = answer != .unknown
  }

  /// Returns the node's predicted responses. A response to a vote request is left out if a crash or a stalled disk keeps it from being sent.
  func verdicts(of node: NodeID) -> [Verdict] {
    let verdicts: [Verdict] = facts.compactMap { if case .decision(node, let decision) = $0 { Verdict(decision) } else { nil } }
    if end.node(node).map({ $0.isAlive && !$0.isDiskStalled }) == true { return verdicts }
    return verdicts.filter {
      switch $0 {
      case .refuses(_, _, .leaseNotExpired, _, _): true
      case .grants(let candidate, _, let isPreVote):
        sent.contains { $0.link == Link(from: node, to: candidate) && $0.kind == (isPreVote ? .preVoteResponse : .voteResponse) }
      case .refuses(let candidate, _, _, _, _):
        sent.contains { $0.link == Link(from: node, to: candidate) && Quorum.votes.replies.contains($0.kind) }
      default: true
      }
    }
  }

  func winner(among candidates: [NodeID]) -> NodeID? {
    for case .decision(let node, .roleChanged(.leader, _, _)) in facts where candidates.contains(node) { return node }
    return nil
  }

  /// Keeps the cluster running past the end of the playout, and returns whether `entry` is the value committed at its index. Returns nil
  /// if the playout is incomplete or nothing is committed at that index.
  func commits(_ entry: Entry) -> Bool? {
    var rehearsal = Rehearsal(end)
    guard isComplete, rehearsal.wait(idleTicksMax: 0, until: { $0.commits[entry.index] != nil }) == .reached else { return nil }
    return rehearsal.state.commits[entry.index]?.entry.data == entry.data
  }
}

/// The result of trying a proposal on a copy of the cluster, to find out whether it would commit on the fast track.
struct FastProbe {
  let proposer: NodeID
  let playout: Playout
  let commitsFast: Bool
  /// The voters that count toward the fast quorum of the proposal's first attempt: every voter whose fast vote reaches the leader, and the
  /// leader itself if it hears of the value, can write it and has no other value at the index.
  let voters: [NodeID]
  let hindrance: Hindrance
  /// How each follower that refuses the first attempt responds to it.
  private(set) var refusals: [NodeID: Verdict] = [:]

  /// What keeps the proposal from committing on the fast track.
  enum Hindrance: Hashable, Sendable {
    /// The proposer does not use the fast track.
    case classicTrack
    /// The leader puts another entry at the proposal's index.
    case lostIndex(LogIndex, proposer: NodeID)
    /// Too few votes reach the leader.
    case missingVotes(proposer: NodeID)
    /// The leader's own copy is a majority, so the classic track commits in the same step.
    case soleVoter
    case leaderChanges
    /// No single cause is certain. For example, the votes arrive too late.
    case other
  }

  /// Tries a proposal from each running node in turn, and stops after the first that commits on the fast track.
  static func all(in cluster: Cluster, leader: NodeID) -> [FastProbe] {
    var probes: [FastProbe] = []
    for node in cluster.nodes where node.isAlive && node.id != leader && probes.last?.commitsFast != true {
      probes.append(FastProbe(at: node.id, in: cluster, leader: leader))
    }
    return probes.last?.commitsFast == true ? probes : probes + [FastProbe(at: leader, in: cluster, leader: leader)]
  }

  static func best(of probes: [FastProbe]) -> FastProbe? { probes.max { ($0.stage, $0.voters.count) < ($1.stage, $1.voters.count) } }

  /// How close the proposal comes to having its votes counted.
  private var stage: Int {
    switch hindrance {
    case .classicTrack: 0
    case .lostIndex: 1
    case .missingVotes, .soleVoter, .leaderChanges, .other: 2
    }
  }

  var input: Input { .propose(node: proposer, value: Self.value) }

  private static let value: String = "probe"

  private init(at proposer: NodeID, in cluster: Cluster, leader: NodeID) {
    self.proposer = proposer
    var start: Cluster = cluster
    let opening: [Fact] = start.apply(.propose(node: proposer, value: Self.value)).facts
    playout = Playout(start)
    commitsFast = playout.end.commits.records.contains {
      $0.event > cluster.eventCount && $0.value == .text(Self.value) && $0.track == .fast
    }
    let canWrite: Bool = cluster.node(leader).map { !$0.isDiskStalled && $0.crashPoint == nil } == true
    // Follow the value by content ID and index, because other proposals, and later attempts of this one, get votes and refusals too.
    var attempt: (LogIndex, ContentID)?
    for case .decision(proposer, .fastProposed(let index, let content, 1)) in opening { attempt = (index, content) }
    guard let (index, content) = attempt, let before = cluster.replica(of: leader) else {
      voters = canWrite && cluster.isVoter(leader, at: leader) ? [leader] : []
      hindrance = .classicTrack
      return
    }
    let leading: SimulatedNode? = playout.end.node(leader)
    let held: Entry? = playout.end.commits[index]?.entry ?? leading?.entry(at: index)
    let hasRival: Bool = held.map { $0.content != content } == true
    var heard: Set<NodeID> = []
    for case .delivered(let item) in playout.facts where item.message.to == leader && !item.message.reject {
      guard item.message.entries.contains(where: { $0.index == index && $0.content == content }) else { continue }
      if item.message.kind == .fastVote && item.message.term == before.term { heard.insert(item.sender) }
      if canWrite && !hasRival { heard.insert(leader) }
    }
    voters = heard.filter { cluster.isVoter($0, at: leader) }.sorted()
    let after: RunningNode? = playout.end.running(leader)
    if after?.term != before.term || after?.role != .leader {
      hindrance = .leaderChanges
    } else if after?.fastStatus.closedReason != nil {
      hindrance = .other
    } else if hasRival {
      hindrance = index <= leading?.lastLogIndex ?? 0 ? .lostIndex(index, proposer: proposer) : .other
    } else if voters.count < before.fastCommitQuorum(voters: before.tracker.voterNodes.count) {
      hindrance = .missingVotes(proposer: proposer)
    } else {
      hindrance = before.tracker.voterNodes == [leader] ? .soleVoter : .other
    }
    for case .decision(let node, .slotRefused(index, content, let reason)) in playout.facts where node != leader {
      refusals[node] = .refusesProposal(index: index, reason)
    }
    for case .decision(let node, .slotTaken(index, let held, content)) in playout.facts where node != leader && held != content {
      refusals[node] = .keepsSlot(index: index)
    }
  }
}
