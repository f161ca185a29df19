import Raft
import RaftSimulation

/// One side of a race or of a comparison: a cluster on a lossy network, what became of each proposal in it, and why one fell back.
struct Lane<Ground: LaneGround>: Sendable {
  struct Vote: Hashable, Sendable {
    let voter: NodeID
    let content: ContentID
  }

  var ground: Ground
  var meter = ProposalMeter()
  var losses: MessageLosses
  /// What the core calls the value of each proposal, by the proposal's position.
  var contents: [Int: ContentID] = [:]
  var votes: [LogIndex: [Vote]] = [:]
  /// How many messages the network has lost.
  private(set) var lostCount = 0

  init(_ ground: Ground, lossPermille: Int) {
    self.ground = ground
    losses = MessageLosses(permille: lossPermille)
  }

  var cluster: Cluster { ground.cluster }

  /// By request, in the order of proposing.
  var proposals: [ProposalMeter.Proposal] { meter.proposals }

  /// When something is due next, in microseconds.
  var nextDue: UInt64 {
    guard let next = cluster.network.nextDeliverable else { return cluster.nextTickAt }
    return min(next.dueAt, cluster.nextTickAt)
  }

  /// Carries out what is due next: a delivery, the loss of a message, or a tick.
  mutating func playForward(isLossy: Bool = true) {
    let input = cluster.nextDueInput
    if isLossy, case .deliver(let number) = input, losses.contains(number) {
      lostCount += 1
      act(.drop(number))
    } else {
      act(input)
    }
  }

  /// Carries out an input.
  mutating func act(_ input: Input) {
    let record = ground.act(input)
    meter.noteProposals(cluster)
    losses.draw(cluster)
    for fact in record.facts { note(fact, record) }
    let commits = meter.note(cluster)
    guard cluster.settings.fastPath else { return }
    for (position, commit) in commits where commit.track == .classic && meter.proposals[position].result.fallBacks.isEmpty {
      meter.proposals[position].result.fallBacks.append(reason(for: commit))
    }
  }
}
