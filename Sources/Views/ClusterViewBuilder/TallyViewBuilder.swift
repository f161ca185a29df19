import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Collects the tallies that the Votes pane draws, in order.
struct TallyViewBuilder {
  let cluster: Cluster
  let values: ValueNames
  let history: VoteHistory
  /// The number of tallies to build in full. Beyond this limit, undecided tallies have only a title, and decided ones may be omitted.
  var countMax: Int = .max

  /// How many of the latest commits get a tally.
  private static let recentCommitCount: Int = 12

  private var direct: DirectTallyBuilder { DirectTallyBuilder(cluster: cluster, values: values) }

  var tallies: [VoteTally] {
    var tallies = counts
    cluster.addOutlooks(to: &tallies)
    return tallies
  }

  private var counts: [VoteTally] {
    let builder = QuorumTallyBuilder(cluster: cluster, values: values, history: history)
    let elections: [VoteTally] = builder.elections
    let fast = cluster.leader.map(votes) ?? []
    let acks = cluster.leader.map(builder.entries) ?? []
    let room: Int = min(countMax - fast.count, Self.recentCommitCount)
    // Votes for a value that has lost its index matter less than the entry that took it.
    let atLeader: [VoteTally] = fast.filter { !$0.hasLoser } + builder.reads + acks + fast.filter { $0.hasLoser }
    let pending = direct.open + atLeader + atOtherLeaders(builder)
    let reports = ReportTallyBuilder(cluster: cluster, values: values)
    let recovered: (event: Int, isCommitted: Bool, tallies: [VoteTally]) = reports.decided
    // List the recovery tallies near the top until the new leader has committed the recovered values.
    guard recovered.isCommitted else {
      return elections + reports.open + recovered.tallies + pending + decided(builder, with: [], commitCount: room)
    }
    return elections + reports.open + pending
      + decided(builder, with: recovered.tallies.map { (recovered.event, $0) }, commitCount: room)
  }

  private func votes(at leader: NodeID) -> [VoteTally] {
    guard let builder = FastTallyBuilder(at: leader, cluster: cluster, values: values, history: history) else { return [] }
    let committed = cluster.running(leader)?.knownCommit ?? 0
    return builder.records.filter { $0.index > committed }.enumerated().map { position, record in
      position < countMax ? builder.tally(record) : VoteTally(index: record.index, purpose: .fastTrack)
    }
  }

  private func atOtherLeaders(_ builder: QuorumTallyBuilder) -> [VoteTally] {
    let latest = cluster.leader
    var tallies: [VoteTally] = []
    for node in cluster.nodes where node.id != latest && node.raft?.role == .leader {
      // With a rule switched off, two nodes can lead the highest term.
      let isStale = node.currentTerm < latest.flatMap(cluster.node)?.currentTerm ?? 0
      for var tally in votes(at: node.id) + builder.entries(at: node.id) {
        tally.note = "counted by \(nodeName(node.id)), " + (isStale ? "a stale leader" : "a second leader of its term")
        // Voters that are out of reach explain the shortage better.
        if isStale && !tally.has(.unreachable) { tally.reservations = ["it is a stale leader"] }
        tallies.append(tally)
      }
    }
    return tallies
  }

  /// Returns the tallies for the recent commits, the last election and the last read, newest first.
  private func decided(_ builder: QuorumTallyBuilder, with reports: [(event: Int, tally: VoteTally)], commitCount: Int) -> [VoteTally] {
    guard commitCount > 0 else { return [] }
    let commits = recentCommits(count: commitCount)
    var found: [(event: Int, tally: VoteTally)] = builder.finished + reports
    for (event, index, isDirect) in commits {
      guard let commit = cluster.commits[index] else { continue }
      let tally = isDirect ? commit.directCommits.first.map { direct.tally(of: $0, commit, builder) } : tally(commit, builder)
      if let tally { found.append((event, tally)) }
    }
    return found.sorted { $0.event > $1.event }.map { $0.tally }
  }

  /// The last commits that have a tally, from the highest index down. An index can have both a leader's commit and a direct one.
  private func recentCommits(count: Int) -> [(event: Int, index: LogIndex, isDirect: Bool)] {
    var found: [(event: Int, index: LogIndex, isDirect: Bool)] = []
    var index: LogIndex = cluster.commits.lastIndex
    while cluster.commits.lastIndex - index < LogIndex(Self.recentCommitCount), found.count < count, let commit = cluster.commits[index] {
      if !commit.isDirect && commit.count != nil { found.append((commit.event, index, false)) }
      if let first = commit.directCommits.first { found.append((first.event, index, true)) }
      index -= 1
    }
    return found
  }

  private func tally(_ commit: CommitRecord, _ builder: QuorumTallyBuilder) -> VoteTally? {
    guard let count = commit.count else { return nil }
    let isFast: Bool = commit.track == .fast
    var tally = VoteTally(index: commit.index, purpose: isFast ? .fastTrack : .replication)
    tally.counter = commit.committedBy
    tally.decidedIn = commit.event
    let marks = builder.marks(count, committing: commit.entry, on: commit.track, at: commit.committedBy, in: commit.event)
    tally.options = [VoteTally.Option(label: values.label(commit.entry), marks: marks)]
    if isFast {
      let classic: Int = QuorumSize.classic(voters: count.incoming.voters.count, broken: cluster.settings.mutants.broken)
      if !cluster.settings.mayAppendEagerly {
        tally.thresholds = [VoteTally.Threshold(count.agreeing.count, of: classic, "vote", to: "choose a value", isReached: true)]
      }
      tally.thresholds += count.thresholds("vote", "equal votes", to: "commit fast")
    } else {
      tally.thresholds = count.thresholds("ack", "acks", to: "commit")
    }
    let request = cluster.request(of: commit)
    if let request, request.isFastProposal, !isFast { tally.obstacle = request.fallBacks.last?.wordings.last }
    let classicWord = cluster.settings.fastPath ? "classic" : "committed"
    tally.outcome = .reached(isFast ? "FAST" : classicWord)
    if request?.lostIndex != nil { tally.outcome = .reached("retried") }
    return tally
  }
}

extension VoteTally {
  fileprivate var hasLoser: Bool { options.contains { $0.hasLost } }
}
