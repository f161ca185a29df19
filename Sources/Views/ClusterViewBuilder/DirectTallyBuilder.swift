import ClusterView
import Explanations
import Raft
import Simulation

/// Builds the tallies that proposers keep for direct commits (rule E6).
struct DirectTallyBuilder {
  let cluster: Cluster
  let values: ValueNames

  /// The tallies for each proposer's oldest entry. A proposer from an earlier term is left out, because it may wait forever.
  var open: [VoteTally] {
    let waits = DirectWait.oldest(in: cluster).filter { $0.proposer.term == cluster.latestLeader?.term }
    return waits.flatMap { wait in wait.tracks.compactMap { tally(of: wait, on: $0) } }
  }

  func tally(of direct: CommitRecord.DirectCommit, _ commit: CommitRecord, _ builder: QuorumTallyBuilder) -> VoteTally {
    var tally = emptyTally(at: commit.index, of: direct.node, direct.track, direct.count)
    let marks = builder.marks(direct.count, committing: commit.entry, on: direct.track, at: direct.node, in: direct.event)
    tally.options = [VoteTally.Option(label: values.label(commit.entry), marks: marks)]
    tally.outcome = .reached("direct")
    tally.decidedIn = direct.event
    let election = cluster.elections.elections.last { $0.isWon && $0.term == commit.entry.term }
    if direct.track == .fast { tally.ackingLeader = election?.candidate }
    return tally
  }

  private func tally(of wait: DirectWait, on track: CommitTrack) -> VoteTally? {
    guard let count = wait.count(on: track), let entry = wait.entry else { return nil }
    let id = wait.proposer.id
    let arriving = cluster.network.messages.filter {
      wait.isCounted($0.message, on: track) && cluster.network.linkStatus(of: $0) == .inFlight
    }
    let marks = count.marks(at: id) { voter in
      if arriving.contains(where: { $0.sender == voter }) { return .inFlight }
      return cluster.isUnreachable(voter, from: id) ? .unreachable : .missing
    }
    if track == .fast && possibleVoteCount(of: wait, marks) < count.incoming.needed { return nil }
    var tally = emptyTally(at: wait.index, of: id, track, count)
    var option = VoteTally.Option(label: values.label(Explainer(cluster).value(of: entry).displayText), marks: marks)
    if track == .fast { option.colourNumber = values.colours.number(of: entry.content) }
    tally.options = [option]
    if track == .fast { tally.ackingLeader = wait.proposer.leader }
    // It is normal for the append to be outstanding while copies are too.
    let isCutOff = cluster.network.isCut(Link(from: wait.proposer.leader, to: id))
    let isReleaseLost = isCutOff || (cluster.running(wait.proposer.leader) == nil && !wait.isReleaseInFlight)
    if let obstacle = wait.obstacle, obstacle != .releaseNotReceived || count.isReached || isReleaseLost {
      tally.note = Self.counter(id) + "; " + Self.note(for: obstacle)
      tally.reservations = [Self.note(for: obstacle), Self.briefNote(for: obstacle, leader: wait.proposer.leader)]
    }
    if cluster.running(wait.proposer.leader)?.replica.holdsBack(wait.index) == true {
      tally.reservations = ["\(nodeName(wait.proposer.leader)) is transferring the leadership", "a transfer is under way"]
    }
    return tally
  }

  /// A follower copies its vote only when it fills the index. The leader's ack comes with its choice, and the proposer's with the append.
  private func possibleVoteCount(of wait: DirectWait, _ marks: [NodeID: VoteTally.Mark]) -> Int {
    marks.count { voter, mark in
      guard mark == .missing, let node = cluster.node(voter) else { return mark != .unreachable }
      let votesByAck: Bool = node.raft?.role == .leader || voter == wait.proposer.id && wait.proposer.votesByOwnAcknowledgement
      return node.entry(at: wait.index) == nil || node.isWriting || votesByAck
    }
  }

  private func emptyTally(at index: LogIndex, of node: NodeID, _ track: CommitTrack, _ count: QuorumCount) -> VoteTally {
    var tally = VoteTally(index: index, purpose: track == .fast ? .fastTrack : .replication)
    let noun = track == .fast ? "vote" : "ack"
    tally.thresholds = count.thresholds(noun, noun + "s", to: "commit directly")
    tally.proposer = node
    tally.isProposerAcking = track == .fast && cluster.running(node)?.replica.votesByOwnAcknowledgement == true
    tally.counter = node
    tally.note = Self.counter(node)
    return tally
  }

  private static func counter(_ node: NodeID) -> String { "counted by \(nodeName(node)), the proposer" }

  private static func briefNote(for obstacle: DirectWait.Obstacle, leader: NodeID) -> String {
    switch obstacle {
    case .settingOff, .notReleased, .unappliedChange: "only \(nodeName(leader)) may commit"
    case .releaseNotReceived: "lacks \(nodeName(leader))'s append"
    case .earlierIndex(let index): "index \(index) comes first"
    }
  }

  private static func note(for obstacle: DirectWait.Obstacle) -> String {
    switch obstacle {
    case .settingOff(let node): "\(nodeName(node)) runs without direct commits"
    case .notReleased: "the leader has not allowed a direct commit"
    case .releaseNotReceived: "it needs the leader's append"
    case .unappliedChange: "it has to apply a membership change first"
    case .earlierIndex(let index): "it waits to learn that index \(index) is committed"
    }
  }
}
