import Raft
import RaftSimulation

/// Builds the parts of a ``ClusterDetails``.
struct ViewBuilder {
  let cluster: Cluster
  let leader: SimulatedNode?
  let indexLast: LogIndex
  /// The range of log indexes to include in each node's row.
  let window: ClosedRange<LogIndex>?
  private let touched: Set<TouchedEntry>
  private let explainer: Explainer

  init(cluster: Cluster, touched: [TouchedEntry], window wanted: ClosedRange<LogIndex>?) {
    self.cluster = cluster
    self.touched = Set(touched)
    explainer = Explainer(cluster)
    leader = cluster.leader.flatMap { cluster.node($0) }
    indexLast = cluster.nodes.map(Self.indexLast).max() ?? 0
    window = indexLast == 0 ? nil : Self.clip(wanted ?? 1...indexLast, to: 1...indexLast)
  }

  private static func clip(_ wanted: ClosedRange<LogIndex>, to all: ClosedRange<LogIndex>) -> ClosedRange<LogIndex> {
    wanted.overlaps(all) ? wanted.clamped(to: all) : all.upperBound...all.upperBound
  }

  static func indexLast(_ node: SimulatedNode) -> LogIndex { max(node.lastLogIndex, node.slotEntries.last?.index ?? 0) }

  /// The highest term of any running node or, if all are down, the highest persisted term.
  var term: Term {
    let alive = cluster.nodes.compactMap { $0.raft?.replica.term }.max()
    return alive ?? cluster.nodes.map { $0.disk.hardState.term }.max() ?? 0
  }

  var fastTrack: FastTrackView {
    guard cluster.settings.fastPath else { return .off }
    guard let raft = leader?.raft else { return .noLeader }
    return raft.fastStatus.closedReason.map { .closed($0.words) } ?? .open
  }

  var counts: CountBuilder { CountBuilder(cluster: cluster, leader: leader) }

  var links: LinkView {
    LinkView(
      cutLinks: cluster.network.cutLinks, downNodes: cluster.nodes.filter { !$0.isAlive }.map { $0.id }, impairments: impairments)
  }

  private var impairments: [LinkImpairment] {
    guard cluster.network.isImpaired || !cluster.network.blocked.isEmpty else { return [] }
    let ids = cluster.nodes.map { $0.id }
    return ids.flatMap { from in ids.compactMap { to in LinkImpairment(Link(from: from, to: to), in: cluster.network) } }
  }

  var flow: [MessageDetails] {
    cluster.network.messages.map {
      MessageDetails(
        item: $0, text: explainer.text(of: $0.message), status: cluster.network.status(of: $0),
        statusIfReleased: cluster.network.linkStatus(of: $0))
    }
  }

  /// The leader's configuration or, if there is no leader, that of the node with the highest applied index, even if that node is down.
  var members: MembershipView {
    let source = leader ?? cluster.nodes.max { $0.application.appliedIndex < $1.application.appliedIndex }
    let state = source?.raft?.replica.tracker.config.confState ?? source?.confState ?? cluster.initialConfState
    let count = state.voters.count
    let outgoing = state.votersOutgoing.count
    return MembershipView(
      voters: state.voters, votersOutgoing: state.votersOutgoing, learners: state.learners, learnersNext: state.learnersNext,
      autoLeave: state.autoLeave, classicQuorum: QuorumSize.classic(voters: count), fastQuorum: QuorumSize.fast(voters: count),
      classicQuorumOutgoing: outgoing == 0 ? 0 : QuorumSize.classic(voters: outgoing), pending: pendingChange, barrier: barrier)
  }

  private var pendingChange: MembershipView.Pending? {
    guard let log = leader?.raft?.replica.log, log.applied < log.lastIndex else { return nil }
    return (log.applied + 1...log.lastIndex).lazy.compactMap { log.entry(at: $0) }.first { $0.kind.isConfChange }.map {
      MembershipView.Pending(index: $0.index, tag: EntryValue($0).tag)
    }
  }

  private var barrier: LogIndex? {
    guard let raft = leader?.raft, raft.fastStatus.barrier > raft.replica.log.committed else { return nil }
    return raft.fastStatus.barrier
  }
}

extension ViewBuilder {
  var rows: [NodeRow] {
    let members = members
    return cluster.nodes.map { row(of: $0, standing: members.standing(of: $0.id)) }
  }

  private func row(of node: SimulatedNode, standing: MembershipView.MemberRole) -> NodeRow {
    let replica = node.raft?.replica
    let state = node.currentHardState
    let fast = node.raft?.fastStatus
    let closure = replica?.role == .leader && cluster.settings.fastPath ? fast?.closedReason?.words : nil
    return NodeRow(
      id: node.id, isAlive: node.isAlive, isUnknown: node.isUnknown, role: replica?.role ?? .follower,
      isLearner: replica?.isLearner ?? node.confState.learners.contains(node.id), standing: standing, term: state.term,
      vote: state.voteOrNoNode,
      leader: replica?.leader ?? noNode, commit: state.commit, fast: fast?.fast ?? 0, applied: node.application.appliedIndex,
      logFirst: node.firstLogIndex, logLast: node.lastLogIndex,
      snapshotIndex: node.disk.snapshot().index, fastTrackClosedText: closure, pendingProposals: fast?.pending ?? [],
      electionClock: replica.map { ElectionClock(elapsedTicks: $0.electionElapsed, timeoutTicks: $0.randomizedElectionTimeout) },
      progress: leader?.raft?.replica.tracker.progress[node.id].map(ProgressView.init),
      waitingWrites: node.waitingWrites.enumerated().map { WriteView(node: node.id, position: $0.offset, write: $0.element.storageWrite) },
      crashPoint: node.crashPoint, haltReason: replica?.haltReason, cells: window.map { cells(of: node, in: $0) } ?? [],
      keyValues: node.application.pairs)
  }

  private func cells(of node: SimulatedNode, in window: ClosedRange<LogIndex>) -> [CellView] {
    let frontier: LogIndex = max(node.knownCommit, node.application.appliedIndex)
    let (first, slots): (LogIndex, [Entry]) = (node.firstLogIndex, node.slotEntries)
    return window.map { index in
      if index < first { return .compacted }
      let logged: Entry? = node.logEntry(at: index)
      guard let entry = logged ?? slots.first(where: { $0.index == index }) else { return .missing }
      let approval: EntryView.Approval = logged == nil ? .selfApproved : .leaderApproved
      return .entry(
        EntryView(
          entry: entry, value: EntryValue(entry), approval: approval, isCommitted: logged != nil && index <= frontier,
          isDurable: !node.waitingWrites.contains { WriteView.holds($0, entry, approval) },
          changedByEvent: touched.contains(TouchedEntry(node: node.id, index: index))))
    }
  }
}

extension ViewBuilder {
  /// The leader's tallies, including the votes in flight.
  var tallies: [TallyView] { lazyTallies.map { $0.view() } }

  /// One closure for each of the leader's tallies. A tally is built only on demand, because building it scans every vote in flight.
  var lazyTallies: [(index: LogIndex, view: () -> TallyView)] {
    guard let leader, let raft = leader.raft else { return [] }
    let votes = cluster.network.messages.filter {
      $0.message.kind == .fastVote && $0.message.to == leader.id && !$0.message.reject && $0.message.term == raft.replica.term
    }
    let voters = raft.replica.tracker.config.voters.voters.ids
    let counted = raft.fastStatus.tallies
    let countedIndexes: Set<LogIndex> = Set(counted.map { $0.index })
    let open = undecidedIndexes(votes, raft.replica).filter { !countedIndexes.contains($0) }
    // Add an empty tally for each index that has no tally yet, but has a vote in flight or a self-approved entry on the leader.
    let waiting = open.map { FastTally(index: $0, voterCount: raft.replica.tracker.config.voters.incoming.voters.count) }
    return (counted + waiting).sorted { $0.index < $1.index }.map { source in
      (source.index, { tally(source, votes: votes, voters: voters) })
    }
  }

  /// Returns the uncommitted indexes that have either a self-approved entry on the leader or a vote in flight to it, in ascending order.
  private func undecidedIndexes(_ votes: [InFlightMessage], _ replica: Replica) -> [LogIndex] {
    let announced = votes.flatMap { $0.message.entries.map { $0.index } } + replica.freshSlotEntries.map { $0.index }
    return Set(announced).filter { $0 > replica.log.frontier }.sorted()
  }

  private func tally(_ tally: FastTally, votes: [InFlightMessage], voters: [NodeID]) -> TallyView {
    let heard = tally.candidates.flatMap { $0.voters }
    var candidates = tally.candidates.map {
      TallyView.Candidate(tag: explainer.value(of: $0.entry).tag, content: $0.content, voters: $0.voters, incoming: [])
    }
    var announced: [NodeID] = []
    for vote in votes where voters.contains(vote.message.from) {
      let voter = vote.message.from
      guard !heard.contains(voter), !announced.contains(voter) else { continue }
      guard let entry = vote.message.entries.first(where: { $0.index == tally.index }) else { continue }
      announced.append(voter)
      let inFlight = TallyView.VoteInFlight(voter: voter, message: vote.number)
      if let position = candidates.firstIndex(where: { $0.content == entry.content }) {
        candidates[position].incoming.append(inFlight)
      } else {
        candidates.append(
          TallyView.Candidate(tag: explainer.value(of: entry).tag, content: entry.content, voters: [], incoming: [inFlight]))
      }
    }
    let silent = voters.filter { !heard.contains($0) && !announced.contains($0) }
    return TallyView(
      index: tally.index, candidates: candidates, decidedTag: tally.decided.map(explainer.tag), voterCount: tally.voterCount,
      voteCount: tally.voteCount, classicQuorum: tally.classicQuorum, fastQuorum: tally.fastQuorum, silent: silent)
  }
}
