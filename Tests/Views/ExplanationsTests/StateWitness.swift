import Raft
import Simulation

/// Rechecks the precondition of each decision that the Raft core recorded, using the node's previous state and the delivered message. It
/// does not trust the numbers in the record.
struct StateWitness {
  /// The number of preconditions checked, by decision name.
  private(set) var counts: [String: Int] = [:]
  /// The entries that voters reported when granting their votes, by campaign and voter.
  private var reported: [Campaign: [NodeID: [Entry]]] = [:]

  private struct Campaign: Hashable {
    var candidate: NodeID
    var term: Term
  }

  /// The state and input against which a decision is checked.
  private struct Context {
    let node: NodeID
    let before: Replica
    let message: Message?
    let isOwnProposal: Bool
    let record: EventRecord

    var voterCount: Int { before.tracker.config.voters.incoming.voters.count }
    /// The node's term, or the incoming message's term if that is higher.
    var term: Term { max(before.term, message.map { $0.from == noNode ? 0 : $0.term } ?? 0) }

    /// The voters known to have `content` at `index`, including this node and the sender of a vote that has just arrived.
    func voters(for content: ContentID, at index: LogIndex) -> Set<NodeID> {
      var voters = Set(before.fastTallies.first { $0.index == index }?.candidates.first { $0.content == content }?.voters ?? [])
      if let message, message.kind == .fastVote, message.entries.contains(where: { $0.index == index && $0.content == content }) {
        voters.insert(message.from)
      }
      voters.insert(node)
      return voters
    }

    /// The voters whose fast votes at `index` had been counted before the event.
    func heard(at index: LogIndex) -> Set<NodeID> {
      Set(before.fastTallies.first { $0.index == index }?.candidates.flatMap(\.voters) ?? [])
    }
  }

  /// Describes an error in the event record, or returns nil if there is none.
  mutating func objection(to record: EventRecord, before: Cluster) -> String? {
    var message: Message?
    if case .delivered(let item)? = record.facts.first { message = item.message }
    if let message, message.kind == .voteResponse, !message.reject {
      reported[Campaign(candidate: message.to, term: message.term), default: [:]][message.from, default: []] += message.entries
    }
    var isOwnProposal = false
    if case .requested? = record.facts.first { isOwnProposal = true }
    for fact in record.facts {
      guard case .decision(let node, let decision) = fact, let replica = before.node(node)?.raft?.replica else { continue }
      let context = Context(
        node: node, before: replica, message: message?.to == node ? message : nil, isOwnProposal: isOwnProposal, record: record)
      if let problem = voting(decision, context) ?? fast(decision, context) ?? commit(decision, context) ?? log(decision, context) {
        return "\(nodeName(node)) \(decision): \(problem)"
      }
    }
    return nil
  }

  private mutating func hold(_ name: String, _ claims: (Bool, String)...) -> String? {
    counts[name, default: 0] += 1
    return claims.first { !$0.0 }?.1
  }
}

extension StateWitness {
  private mutating func voting(_ decision: Decision, _ context: Context) -> String? {
    let before = context.before
    switch decision {
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, _):
      guard let message = context.message, message.kind == .vote || message.kind == .preVote else { return nil }
      let asked = EntryPosition(term: message.logTerm, index: message.index)
      let own = before.log.lastPosition
      let mayVote = before.term < message.term || before.vote == noNode && before.leader == noNode || before.vote == candidate || preVote
      return hold(
        "granted", (candidate == message.from && term == message.term, "it was asked by \(message.from) for \(message.term)"),
        (candidateLast == asked && ownLast == own, "the logs end at \(asked) and \(own)"),
        ((asked.term, asked.index) >= (own.term, own.index), "the candidate's log is older (R8)"), (mayVote, "its vote was given"))
    case .voteRefused(let candidate, _, _, let reason, _, _):
      guard let message = context.message else { return nil }
      let asked = EntryPosition(term: message.logTerm, index: message.index)
      let own = before.log.lastPosition
      switch reason {
      case .logNotUpToDate: return hold("refused", ((asked.term, asked.index) < (own.term, own.index), "the candidate's log is no older"))
      case .votedFor(let other):
        return hold("refused", (before.term == message.term && before.vote == other && other != candidate, "it voted for \(before.vote)"))
      case .leaderKnown(let leader): return hold("refused", (before.leader == leader, "it follows \(before.leader)"))
      case .staleTerm: return hold("refused", (message.term < before.term, "the term is not stale"))
      default: return nil
      }
    case .pollCounted(let voter, let granted, _, let count):
      guard let message = context.message, message.kind == .voteResponse || message.kind == .preVoteResponse, before.role != .follower
      else { return nil }
      var ballots: [NodeID: Bool] = [:]
      for id in before.tracker.voterNodes { ballots[id] = before.campaignVote(of: id) }
      if ballots[voter] == nil { ballots[voter] = granted }
      return hold(
        "polled", (voter == message.from && granted == !message.reject, "the answer is of \(message.from)"),
        (halves(count, of: before) { ballots[$0] }, "the ballots are \(ballots)"))
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      return recovered(index, content, reports, grants, byMajority, context)
    case .recoveryEnded(let index, let grants):
      let held = grants.compactMap { self.report(of: $0, at: index, context) }
      return hold("recovery ended", (held.isEmpty, "somebody reported \(held)"))
    default: return nil
    }
  }

  /// The entry at `index` that `voter` reported when it granted its vote. If `voter` is the candidate itself, this is the self-approved
  /// entry that the candidate held at `index` before the event.
  private func report(of voter: NodeID, at index: LogIndex, _ context: Context) -> Entry? {
    if voter == context.node { return context.before.slots.entry(at: index) }
    return reported[Campaign(candidate: context.node, term: context.before.term)]?[voter]?.first { $0.index == index }
  }

  private mutating func recovered(
    _ index: LogIndex, _ content: ContentID, _ reports: [HintReport], _ grants: [NodeID], _ byMajority: Bool, _ context: Context
  ) -> String? {
    let held = grants.map { self.report(of: $0, at: index, context)?.content ?? ContentID.none }
    let supporters = held.count { $0 == content }
    let most = Set(held.filter { !$0.isNone }).map { value in held.count { $0 == value } }.max() ?? 0
    return hold(
      "recovered", (index > context.before.log.lastIndex, "the candidate's own log reaches \(index)"),
      (reports.map(\.content) == held, "the grants reported \(held)"), (grants.count > context.voterCount / 2, "too few grants"),
      (byMajority == (2 * supporters > grants.count), "\(supporters) of \(grants.count) reported it"),
      (supporters > 0 && (byMajority || supporters == most), "another value has more reports"))
  }
}

extension StateWitness {
  private mutating func fast(_ decision: Decision, _ context: Context) -> String? {
    let before = context.before
    let isProposal = context.message?.kind == .fastProposal || context.isOwnProposal
    switch decision {
    case .slotFilled(let index, let content, _, let lastLeaderTerm, let term) where isProposal:
      let own = before.log.lastPosition.term
      return hold(
        "filled", (own == before.term, "the gate is closed: \(own) and \(before.term) (R2)"),
        (lastLeaderTerm == own && term == before.term, "the terms are \(own) and \(before.term)"),
        (before.slots.entry(at: index) == nil && index > before.log.lastIndex, "the slot is not free"),
        (context.isOwnProposal || context.message?.entries.contains { $0.content == content } == true, "nobody proposed it"))
    case .slotTaken(let index, let held, let proposed) where isProposal:
      return hold(
        "taken", (before.slots.entry(at: index)?.content == held, "the slot holds something else"),
        (context.message.map { $0.entries.contains { $0.content == proposed } } ?? true, "nobody proposed it"))
    case .slotRefused(let index, _, let reason) where isProposal:
      switch reason {
      case .covered(let last, _): return hold("not filled", (before.log.lastIndex == last && index <= last, "the log ends elsewhere"))
      case .gateClosed: return hold("not filled", (before.log.lastPosition.term != before.term, "the gate is open"))
      case .beyondWindow(let last): return hold("not filled", (index > last, "it is within the window"))
      }
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      guard let message = context.message, message.kind == .fastVote, voter == message.from else { return nil }
      // The leader's own vote may or may not have been counted yet.
      let heard = context.heard(at: index).subtracting([context.node])
      let same = context.voters(for: content, at: index)
      return hold(
        "counted", (message.term == before.term, "the vote is of term \(message.term)"), (!heard.contains(voter), "it voted before"),
        (message.entries.contains { $0.index == index && $0.content == content }, "the message does not say so"),
        (votes == heard.count + 1 || votes == heard.count + 2, "\(heard.sorted()) had voted"),
        (votesForContent == same.count || votesForContent == same.count - 1, "\(same.sorted()) hold it"),
        (voters == context.voterCount, "there are \(context.voterCount) voters"))
    case .decided(let index, _, _, let votes, _, _, .quorum(let quorum)):
      guard context.message?.kind == .fastVote else { return nil }
      let known = context.heard(at: index).union([context.node, context.message?.from ?? context.node])
      return hold(
        "decided", (quorum == context.voterCount / 2 + 1 && votes >= quorum, "no classic quorum of votes (R4)"),
        (votes <= known.count, "only \(known.sorted()) can have voted"), (index > before.log.lastIndex, "the index was decided before"))
    case .fastProposed(let index, _, attempt: 1):
      let held = max(before.log.lastIndex, before.slots.lastIndex, before.proposer.pending.map(\.entry.index).max() ?? 0)
      // The proposer may have learned from a rejection that indexes up to `proposer.taken` are already in use. When choosing an index, it
      // caps `proposer.taken` at the end of the fast window (L5).
      let taken = min(before.proposer.taken, before.log.lastIndex + before.config.fastWindow)
      return hold(
        "aimed", (index == max(held, taken) + 1, "it holds or has in flight all up to \(held), and heard that \(taken) is taken (L6)"))
    case .classicProposed(_, let reason):
      switch reason {
      case .gateClosed: return hold("classic", (before.log.lastPosition.term != before.term, "the gate is open"))
      case .noLeader: return hold("classic", (before.leader == noNode, "it knows \(before.leader)"))
      default: return nil
      }
    case .fastVoteIgnored(let voter, let index, .repeated):
      return hold("ignored", (context.voters(for: .none, at: index).union(context.heard(at: index)).contains(voter), "it had not voted"))
    default: return nil
    }
  }

  /// Whether `count` has the correct voters, quorum size and agreeing voters for each half of a joint configuration. If `isSame` is false,
  /// `count` is allowed to omit some of the agreeing voters.
  private func halves(
    _ count: QuorumCount, of before: Replica, isSame: Bool = true, _ agrees: (NodeID) -> Bool?
  ) -> Bool {
    let config = before.tracker.config.voters
    let expected = [config.incoming, config.outgoing].map(\.voters.ids).filter { !$0.isEmpty }
    guard count.halves.map(\.voters) == expected else { return false }
    return count.halves.allSatisfy { half in
      let agreeing = half.voters.filter { agrees($0) == true }
      let opposing = half.voters.filter { agrees($0) == false }
      let isMatch = isSame ? half.agreeing == agreeing && half.opposing == opposing : Set(agreeing).isSuperset(of: half.agreeing)
      return isMatch && half.needed == half.voters.count / 2 + 1
    }
  }

  private mutating func commit(_ decision: Decision, _ context: Context) -> String? {
    let before = context.before
    switch decision {
    case .committedFast(let index, let content, let holders, _, let quorum, let voters):
      let own = context.voters(for: content, at: index)
      let needed = (3 * context.voterCount + 3) / 4
      return hold(
        "committed fast", (quorum == needed && voters == context.voterCount, "a fast quorum is \(needed)"),
        (holders.count >= needed && own.isSuperset(of: holders), "only \(own.sorted()) are known to hold it (R5)"),
        (index > before.log.knownCommit, "it was committed before"))
    case .committedClassic(_, let to, let count):
      var matching = Set(before.tracker.voterNodes.filter { (before.tracker.progress[$0]?.match ?? 0) >= to })
      matching.insert(context.node)
      if let message = context.message, message.kind == .appendResponse, !message.reject, message.index >= to {
        matching.insert(message.from)
      }
      return hold(
        "committed classic", (halves(count, of: before, isSame: false) { matching.contains($0) ? true : nil }, "the halves are others"),
        (count.isReached && matching.isSuperset(of: count.agreeing), "only \(matching.sorted()) are known to have it (R6)"))
    case .frontiersLearned(_, let commit, let fast):
      guard let message = context.message, message.kind == .append || message.kind == .heartbeat else { return nil }
      // A delayed message might advance only the classic or only the fast commit index, so also allow the values that the node already had.
      let (knownCommit, knownFast) = (before.log.committed, before.log.fast)
      return hold(
        "learned",
        (
          commit <= max(message.commit, knownCommit) && fast <= max(message.commit, message.fastCommit, knownFast),
          "it was told of less (R15)"
        ))
    default: return nil
    }
  }

  private mutating func log(_ decision: Decision, _ context: Context) -> String? {
    let before = context.before
    switch decision {
    case .appendAccepted(_, let previous, _, let entries):
      guard let message = context.message, message.kind == .append else { return nil }
      let own = before.log.termOrZero(at: message.index)
      return hold(
        "accepted", (previous == EntryPosition(term: message.logTerm, index: message.index), "the message says \(message.index)"),
        (own == message.logTerm || message.index < before.log.firstIndex, "it holds term \(own) there (R7)"),
        (entries == message.entries.count, "it brought \(message.entries.count) entries"))
    case .appendRejected(_, let previous, let ownTerm, _):
      let own = before.log.termOrZero(at: previous.index)
      return hold("rejected", (own != previous.term && own == ownTerm, "it holds term \(own) there"))
    case .demoted(let index, let content, let term):
      let entry = before.log.entry(at: index)
      return hold("demoted", (entry?.content == content && entry?.term == term, "its log holds \(String(describing: entry)) there (R7)"))
    case .readPostponed(let noop, let commit):
      return hold("postponed", (before.log.committed == commit && commit < noop, "commit is \(before.log.committed) (R16)"))
    default: return nil
    }
  }
}
