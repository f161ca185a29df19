import ClusterView
import Raft
import RaftSimulation
import TextFormats

/// Converts the quorum counts for elections, entries, reads and fast votes into the tallies that the Votes pane draws.
struct TallyViewBuilder {
  let details: ViewBuilder
  let values: ValueNames
  /// The number of tallies to build in full. Beyond this limit, undecided tallies have only a title, and decided ones may be omitted.
  var countMax: Int = .max

  private static let recentCommitCount: Int = 12
  private var cluster: Cluster { details.cluster }

  var tallies: [VoteTally] {
    let builder: CountBuilder = details.counts
    let counts: [CountView] = builder.open
    let elections: [VoteTally] = counts.filter { $0.isElection }.map(tally)
    let fast: [VoteTally] = details.lazyTallies.filter { cluster.commits[$0.index] == nil }.enumerated().map { (position, source) in
      position < countMax ? tally(source.view()) : VoteTally(title: "index \(source.index)", purpose: .fastTrack)
    }
    let room: Int = min(countMax - fast.count, Self.recentCommitCount)
    let others: [VoteTally] = counts.filter { !$0.isElection }.compactMap(withoutCommittedIndexes).map(tally)
    let reports: ReportTallyBuilder = ReportTallyBuilder(cluster: cluster, values: values)
    let recovered: (event: Int, isCommitted: Bool, tallies: [VoteTally]) = reports.decided
    // List the recovery tallies near the top until the new leader has committed the recovered values.
    guard recovered.isCommitted else {
      return elections + reports.open + recovered.tallies + fast + others + decided(builder.finished, with: [], commitCount: room)
    }
    return elections + reports.open + fast + others
      + decided(builder.finished, with: recovered.tallies.map { (recovered.event, $0) }, commitCount: room)
  }

  /// Returns the tallies for the recent commits, the last election and the last read, newest first.
  private func decided(_ finished: [CountView], with reports: [(event: Int, tally: VoteTally)], commitCount: Int) -> [VoteTally] {
    guard commitCount > 0 else { return [] }
    var found: [(event: Int, tally: VoteTally)] = finished.map { ($0.event, tally($0)) } + reports
    var index: LogIndex = cluster.commits.lastIndex
    let end: Int = found.count + commitCount
    while cluster.commits.lastIndex - index < LogIndex(Self.recentCommitCount), found.count < end, let commit = cluster.commits[index] {
      if let tally = tally(commit) { found.append((commit.event, tally)) }
      index -= 1
    }
    return found.sorted { $0.event > $1.event }.map { $0.tally }
  }

  /// Removes the committed indexes from the range that an acknowledgement tally covers. The leader keeps counting acknowledgements for an
  /// index after a fast commit, but those acknowledgements no longer affect the outcome.
  private func withoutCommittedIndexes(_ count: CountView) -> CountView? {
    guard case .entries(let range) = count.subject else { return count }
    guard range.upperBound > cluster.commits.lastIndex else { return nil }
    var count: CountView = count
    count.subject = .entries(max(range.lowerBound, cluster.commits.lastIndex + 1)...range.upperBound)
    return count
  }

  private func tally(_ source: TallyView) -> VoteTally {
    var tally: VoteTally = VoteTally(title: "index \(source.index)", purpose: .fastTrack)
    let leader: NodeID? = details.leader?.id
    let voters: [NodeID] = source.candidates.flatMap { $0.voters + $0.incoming.map { $0.voter } } + source.silent
    tally.options = source.candidates.map { candidate in
      let marks: [(NodeID, VoteTally.Mark)] = voters.map { voter in
        if candidate.voters.contains(voter) { return (voter, voter == leader ? .own : .counted) }
        if isUnreachable(voter, from: leader) { return (voter, .unreachable) }
        return (voter, candidate.incoming.contains { $0.voter == voter } ? .inFlight : .missing)
      }
      var option: VoteTally.Option = VoteTally.Option(label: values.label(candidate.tag), marks: Dictionary(keepingFirst: marks))
      option.isRival = values.isRival(candidate.content, at: source.index)
      return option
    }
    // List the value that was proposed first at the top, so that rows do not swap places as votes arrive.
    tally.options = tally.options.filter { !$0.isRival } + tally.options.filter { $0.isRival }
    tally.thresholds = [
      VoteTally.Threshold(
        "\(counted(source.classicQuorum, "vote")) to choose a value", isReached: source.voteCount >= source.classicQuorum),
      VoteTally.Threshold("\(counted(source.fastQuorum, "equal vote")) to commit fast", isReached: source.votesShortToCommitFast == 0),
    ]
    tally.note = source.decidedTag.map { "the leader chose \($0 == EntryValue.noop.tag ? "no-op" : values.label($0))" }
    return tally.options.isEmpty ? withoutVotes(tally, at: source.index, voters: voters) : tally
  }

  /// Fills in the tally for an index at which the leader has a self-approved entry, but no vote has been sent yet.
  private func withoutVotes(_ tally: VoteTally, at index: LogIndex, voters: [NodeID]) -> VoteTally {
    var tally: VoteTally = tally
    let label: String = details.leader?.raft?.replica.slots.entry(at: index).map(values.label) ?? ""
    tally.options = [VoteTally.Option(label: label, marks: Dictionary(keepingFirst: voters.map { ($0, .missing) }))]
    return tally
  }

  private func tally(_ source: CountView) -> VoteTally {
    var tally: VoteTally
    let label: String
    let counter: NodeID?
    let rule: (noun: String, plural: String, effect: String, outcome: String)
    switch source.subject {
    case .election(let node, let term):
      (tally, label, counter) = (VoteTally(title: "term \(term)", purpose: .election), nodeName(node), node)
      rule = ("vote", "votes", "win", "elected")
    case .preVote(let node, _):
      (tally, label, counter) = (VoteTally(title: "pre-vote", purpose: .election), nodeName(node), node)
      rule = ("pre-vote", "pre-votes", "campaign", "passed")
    case .read(let request):
      (tally, label, counter) = (VoteTally(title: "read", purpose: .other), values.label(request.key), details.leader?.id)
      rule = ("ack", "acks", "confirm the read", "confirmed")
    case .entries(let range):
      let title: String = range.count == 1 ? "index \(range.lowerBound)" : "index \(range.lowerBound)-\(range.upperBound)"
      let entry: Entry? = details.leader?.raft?.replica.log.entry(at: range.upperBound)
      (tally, counter) = (VoteTally(title: title, purpose: .replication), details.leader?.id)
      label = (range.count == 1 ? "" : "…") + (entry.map(values.label) ?? "")
      rule = ("copy", "copies", "commit", "committed")
    }
    let marks: [(NodeID, VoteTally.Mark)] = source.ballots.map {
      ($0.voter, mark(of: $0, counter: counter, isOpen: source.outcome == .open))
    }
    tally.options = [VoteTally.Option(label: label, marks: Dictionary(keepingFirst: marks))]
    tally.thresholds = Self.thresholds(source.count, rule.noun, rule.plural, effect: rule.effect)
    tally.note = source.note
    switch source.outcome {
    case .open: break
    case .reached: tally.outcome = .reached(rule.outcome)
    case .failed(let reason): (tally.outcome, tally.note) = (.failed("lost"), reason)
    }
    return tally
  }

  private func tally(_ commit: CommitRecord) -> VoteTally? {
    guard let count = commit.count else { return nil }
    let isFast: Bool = commit.track == .fast
    var tally: VoteTally = VoteTally(title: "index \(commit.index)", purpose: isFast ? .fastTrack : .replication)
    let agreeing: [NodeID] = count.agreeing
    let marks: [(NodeID, VoteTally.Mark)] = count.halves.flatMap { $0.voters }.map { voter in
      (voter, !agreeing.contains(voter) ? .missing : voter == commit.committedBy ? .own : .counted)
    }
    tally.options = [VoteTally.Option(label: values.label(commit.entry), marks: Dictionary(keepingFirst: marks))]
    if isFast {
      let classic: Int = QuorumSize.classic(voters: count.incoming.voters.count)
      tally.thresholds = [VoteTally.Threshold("\(counted(classic, "vote")) to choose a value", isReached: true)]
      tally.thresholds += Self.thresholds(count, "equal vote", "equal votes", effect: "commit fast")
    } else {
      tally.thresholds = Self.thresholds(count, "copy", "copies", effect: "commit")
    }
    tally.outcome = .reached(isFast ? "FAST" : cluster.settings.fastPath ? "classic" : "committed")
    return tally
  }

  private static func thresholds(_ count: QuorumCount, _ noun: String, _ plural: String, effect: String) -> [VoteTally.Threshold] {
    guard let outgoing = count.outgoing else {
      return [VoteTally.Threshold("\(counted(count.incoming.needed, noun, plural)) to \(effect)", isReached: count.isReached)]
    }
    return [
      VoteTally.Threshold("\(count.incoming.needed) new voters needed", isReached: count.incoming.isReached),
      VoteTally.Threshold("\(outgoing.needed) old voters needed", isReached: outgoing.isReached),
    ]
  }

  private func mark(of ballot: Ballot, counter: NodeID?, isOpen: Bool) -> VoteTally.Mark {
    switch ballot.state {
    case .agrees: ballot.voter == counter ? .own : .counted
    case .refuses: .refused
    case .agreementInFlight: .inFlight
    case .refusalInFlight: .missing
    case .noReply: isOpen && isUnreachable(ballot.voter, from: counter) ? .unreachable : .missing
    }
  }

  /// Returns true if no reply from the voter can reach `counter`, the node that counts the votes. A crashed voter is still considered
  /// reachable while a message that it sent to `counter` is in flight.
  private func isUnreachable(_ voter: NodeID, from counter: NodeID?) -> Bool {
    guard let counter, voter != counter else { return false }
    if cluster.network.isCut(Link(from: voter, to: counter)) { return true }
    return cluster.node(voter)?.isAlive != true && !cluster.network.messages.contains { $0.sender == voter && $0.message.to == counter }
  }
}

extension CountView {
  fileprivate var isElection: Bool {
    switch subject {
    case .election, .preVote: true
    case .entries, .read: false
    }
  }
}
