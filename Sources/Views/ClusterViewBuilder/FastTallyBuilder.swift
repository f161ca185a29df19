import ClusterView
import Explanations
import Raft
import Simulation
import TextFormats

/// Builds the tallies of a leader's fast votes, including those in flight.
struct FastTallyBuilder {
  private struct Candidate {
    let entry: Entry
    let content: ContentID
    let counted: [NodeID]
    var inFlight: [NodeID] = []
    /// Those of `counted` whose votes came after the leader's choice.
    var afterChoice: [NodeID] = []
  }

  /// The leader's own records, plus an empty one for each index that has only a vote in flight or a self-approved entry on the leader.
  let records: [FastTally]
  private let cluster: Cluster
  private let values: ValueNames
  private let history: VoteHistory
  private let leader: Replica
  private let votes: [Message]
  /// Those of `votes` that no fault keeps from the leader.
  private let arrivingVotes: [Message]

  /// Returns nil unless the node is running.
  init?(at leader: NodeID, cluster: Cluster, values: ValueNames, history: VoteHistory) {
    guard let raft = cluster.running(leader) else { return nil }
    let leader: Replica = raft.replica
    self.cluster = cluster
    self.values = values
    self.history = history
    self.leader = leader
    func isVote(_ message: Message) -> Bool { message.to == leader.id && !message.reject && message.term == leader.term }
    votes = cluster.messagesInFlight(.fastVote).filter(isVote)
    arrivingVotes = cluster.arrivingMessages(.fastVote).filter(isVote)
    let counted: [FastTally] = raft.fastStatus.tallies
    let announced: Set<LogIndex> = Set((votes.flatMap { $0.entries } + leader.freshSlotEntries).map { $0.index })
    let waiting: [FastTally] = announced.subtracting(counted.map { $0.index }).filter { $0 > leader.log.knownCommit }.map {
      FastTally(index: $0, voterCount: leader.tracker.config.voters.incoming.voters.count)
    }
    records = (counted + waiting).sorted { $0.index < $1.index }.map { record in
      // A record has the quorums of the sound rules.
      var actual = record
      actual.classicQuorum = leader.decisionQuorum(voters: record.voterCount)
      actual.fastQuorum = leader.fastCommitQuorum(voters: record.voterCount)
      return actual
    }
  }

  /// - Complexity: Linear in the number of votes in flight.
  func tally(_ record: FastTally) -> VoteTally {
    var tally = VoteTally(index: record.index, purpose: .fastTrack)
    tally.fastQuorum = record.fastQuorum
    tally.classicQuorum = record.classicQuorum
    tally.counter = leader.id
    if record.index > leader.log.lastIndex + 1 { tally.reservations = Self.waiting(for: leader.log.lastIndex + 1) }
    if leader.holdsBack(record.index) { tally.reservations = ["it is transferring the leadership", "a transfer is under way"] }
    let explainer = Explainer(cluster)
    let voters: [NodeID] = record.candidates.flatMap { $0.voters } + leader.tracker.config.voters.voters.ids
    let chosen: Entry? = leader.log.entry(at: record.index)
    let isSplit: Bool = cluster.isFastVoteSplit(among: record.candidates, at: record.index, of: leader.id)
    let decision = chosen.flatMap { history.choice(of: $0.content, at: record.index, by: leader.id) }
    tally.decidedIn = decision?.event ?? 0
    // The value that was proposed first is at the top, so that rows do not swap places as votes arrive.
    let candidates: [Candidate] = candidates(of: record, votedAfterChoice: decision?.laterVoters ?? []).sorted {
      values.colours.order(of: $0.content) < values.colours.order(of: $1.content)
    }
    let ownVote = leader.leadership?.fast.possibleEntries.tally(at: record.index)?.vote(of: leader.id)
    tally.options = candidates.map { candidate in
      let isChosen = candidate.content == chosen?.content
      var marks: [NodeID: VoteTally.Mark] = Dictionary(keepingFirst: voters.map { ($0, mark(of: $0, for: candidate)) })
      if !isChosen { markLateVotes(for: candidate, in: &marks) }
      if marks[leader.id] == .own, let ownVote, ownVote != candidate.content { marks[leader.id] = .holding }
      var option = VoteTally.Option(label: values.label(explainer.value(of: candidate.entry).displayText), marks: marks)
      option.colourNumber = values.colours.number(of: candidate.content)
      option.isChosen = isChosen
      option.content = candidate.content
      return option
    }
    if candidates.isEmpty {
      let label: String = leader.slots.entry(at: record.index).map(values.label) ?? ""
      tally.options = [VoteTally.Option(label: label, marks: Dictionary(keepingFirst: voters.map { ($0, .missing) }))]
      tally.options[0].colourNumber = leader.slots.entry(at: record.index).map { values.colours.number(of: $0.content) } ?? 0
    }
    if let choice = decision?.choice, let winner = tally.options.first(where: { $0.isChosen }), candidates.count > 1 {
      tally.reasons = reason(for: choice, among: candidates).map { ["\(winner.label) \($0)", "it \($0)"] } ?? []
    }
    let supporters: [NodeID] = candidates.filter { $0.content == chosen?.content }.flatMap { $0.counted + $0.inFlight }
    // Nobody else votes for a value that the leader itself proposed.
    if let chosen, supporters.isEmpty || supporters == [leader.id] && (isSplit || chosen.content.node == leader.id) {
      for (position, option) in tally.options.enumerated() {
        tally.options[position].hasLost = !option.isChosen && option.marks[leader.id] != .own
      }
      tally.fastQuorum = nil
      tally.note = "the leader already has \(values.label(chosen)) at this index"
      return tally
    }
    let decided: ContentID? = record.decided ?? chosen?.content
    // Show a threshold only while it decides what happens next.
    let isOpen: Bool = leader.fastTrackClosedReason == nil
    if let reason = leader.fastTrackClosedReason {
      tally.fastQuorum = nil
      tally.reservations = ["the fast track is closed: " + reason.words, "the fast track is closed"]
    }
    let hasFastQuorum: Bool = record.candidates.first?.voters.count ?? 0 >= record.fastQuorum
    let canChoose: Bool = record.voteCount >= record.classicQuorum
    if isOpen && cluster.votesToChoose(at: record.index, of: leader) > 0 && (canChoose || decided == nil) {
      tally.thresholds = [
        VoteTally.Threshold(record.voteCount, of: record.classicQuorum, "vote", to: "choose a value", isReached: canChoose)
      ]
    }
    if isOpen && !hasFastQuorum { addObstacle(to: &tally, record, isSplit: isSplit) }
    if isOpen && !hasFastQuorum && tally.obstacle == nil {
      let count: Int =
        (decided == nil ? record.candidates.first : record.candidates.first { $0.content == decided })?.voters.count ?? 0
      tally.thresholds.append(
        VoteTally.Threshold(count, of: record.fastQuorum, "vote", plural: "equal votes", to: "commit fast", isReached: false))
    }
    let next = leader.log.knownCommit + 1
    if hasFastQuorum && record.index > next {
      tally.note = "index \(next) has to commit first"
      tally.reservations = Self.waiting(for: next)
    }
    return tally
  }

  private static func waiting(for index: LogIndex) -> [String] { ["index \(index) has to commit first", "index \(index) comes first"] }

  private func markLateVotes(for candidate: Candidate, in marks: inout [NodeID: VoteTally.Mark]) {
    for voter in candidate.afterChoice where voter != leader.id { marks[voter] = .late }
  }

  /// Says why the chosen value won, in words that follow its name. Nil if the votes did not decide it.
  private func reason(for choice: VoteHistory.Choice, among candidates: [Candidate]) -> String? {
    let hasOwnSlot = choice.ownSlot == choice.content
    let support = choice.votesForContent + (hasOwnSlot ? 1 : 0)
    let rivalSupports = candidates.filter { $0.content != choice.content }.map { rival in
      rival.counted.count - rival.afterChoice.count + (choice.ownSlot == rival.content ? 1 : 0)
    }
    let rivalSupport = rivalSupports.max() ?? 0
    guard support > 0, support >= rivalSupport else { return nil }
    if support == rivalSupport { return "won a tie at \(counted(support, "vote")) each" }
    if support == 1 { return "reached the leader first" }
    let ownCount = choice.ownSlot.isNone ? 0 : 1
    return "had \(support) of the first \(choice.voteCount + ownCount) votes"
  }

  /// Says why no value can reach a fast quorum any more, if none can.
  private func addObstacle(to tally: inout VoteTally, _ record: FastTally, isSplit: Bool) {
    let voted = record.candidates.flatMap { $0.voters }
    let arriving = arrivingVotes.filter { vote in vote.entries.contains { $0.index == record.index } }.map { $0.from }
    let absent = leader.tracker.config.voters.incoming.voters.ids.filter { voter in
      let isGone = cluster.running(voter) == nil && !arriving.contains(voter) && cluster.node(voter)?.isUnknown == false
      return !voted.contains(voter) && (isGone || cluster.isUnreachable(voter, from: leader.id))
    }
    let presentCount = leader.tracker.config.voters.incoming.voters.count - absent.count
    if !isSplit && presentCount < record.fastQuorum {
      let state = absent.allSatisfy { cluster.running($0) == nil } ? "up" : "in reach"
      tally.obstacle = "fast needs \(record.fastQuorum); \(presentCount) \(presentCount == 1 ? "is" : "are") \(state)"
      tally.reachableCount = presentCount
      return
    }
    // The leader supports whichever value it chooses.
    let opponentCounts = record.candidates.map { candidate in voted.count { $0 != leader.id && !candidate.voters.contains($0) } }
    let isOutOfReach = presentCount - (opponentCounts.min() ?? 0) < record.fastQuorum
    if isSplit || isOutOfReach { tally.obstacle = "too split to commit fast" }
  }

  /// The values with counted votes, followed by those that have only votes in flight. Only a voter's first vote counts.
  private func candidates(of record: FastTally, votedAfterChoice: [NodeID]) -> [Candidate] {
    var candidates: [Candidate] = record.candidates.map {
      Candidate(entry: $0.entry, content: $0.content, counted: $0.voters, afterChoice: $0.voters.filter(votedAfterChoice.contains))
    }
    var silent: Set<NodeID> = Set(leader.tracker.config.voters.voters.ids).subtracting(candidates.flatMap { $0.counted })
    for vote in votes where silent.contains(vote.from) {
      guard let entry = vote.entries.first(where: { $0.index == record.index }) else { continue }
      silent.remove(vote.from)
      if let position = candidates.firstIndex(where: { $0.content == entry.content }) {
        candidates[position].inFlight.append(vote.from)
      } else {
        candidates.append(Candidate(entry: entry, content: entry.content, counted: [], inFlight: [vote.from]))
      }
    }
    return candidates
  }

  private func mark(of voter: NodeID, for candidate: Candidate) -> VoteTally.Mark {
    if candidate.counted.contains(voter) { return voter == leader.id ? .own : .counted }
    if cluster.isUnreachable(voter, from: leader.id) { return .unreachable }
    guard candidate.inFlight.contains(voter) else { return .missing }
    let canArrive: Bool = arrivingVotes.contains { $0.from == voter && $0.entries.contains { $0.index == candidate.entry.index } }
    return canArrive ? .inFlight : .missing
  }
}

extension Replica {
  /// Whether a transfer of the leadership keeps this leader from appending a value at an index.
  func holdsBack(_ index: LogIndex) -> Bool {
    role == .leader && transferee != noNode && index > log.lastIndex && !broken.contains(.decidesDuringTransfer)
  }
}
