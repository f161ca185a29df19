import Raft

/// Tells the steps that can have made the nodes disagree about one entry from those that did it no harm.
struct EntryTrail {
  private let replay: Replay
  private let index: Int
  /// The node that applied the entry out of order, if the test names it.
  private let applier: Node?
  /// The position of the finding that is being explained, if it is known.
  private let symptomPosition: Int32?
  /// The entry that was committed at the index first.
  private let committed: TraceEntry?
  /// The first leader that was elected without that entry. If there is none, the cluster kept the entry and single nodes went wrong.
  private let successor: Elections.Election?
  /// For each node, the last position at which it had the committed entry, before that election or its own wrong apply.
  private var lastHeld: [Int32?] = []
  /// The terms of that election and of all entries that were stored at the index.
  private let terms: Set<Int>
  private let slips: TermSlips

  init(index: Int, symptom: Finding?, _ replay: Replay, _ elections: Elections, _ commits: Commits) {
    self.replay = replay
    self.index = index
    symptomPosition = symptom.map { Int32($0.step - 1) }
    let server = replay.complaint?.server.map { String($0) }
    applier = replay.allNodes.first { replay[$0].name == server }
    let commit = commits.byIndex[index]
    committed = commit?.entry
    let wins = (elections.all + elections.repeated).sorted { $0.position < $1.position }
    successor = wins.first { election in
      guard let commit, election.position < replay.end, index > election.log.snapshotIndex else { return false }
      let isLater = commit.term.isBelow(election.term) || commit.position < election.position
      return isLater && replay.logs.log(election.log, lacks: commit.entry, at: index)
    }
    var terms = Self.termsOfEntries(at: index, replay)
    if let successor { terms.insert(successor.term) }
    self.terms = terms
    // A later leader may have committed the entry.
    if let term = commit?.term { terms.insert(term) }
    slips = TermSlips(affecting: terms, replay)
    for history in replay.nodes { lastHeld.append(lastPositionWithEntry(in: history)) }
  }

  private static func termsOfEntries(at index: Int, _ replay: Replay) -> Set<Int> {
    var terms: Set<Int> = []
    for history in replay.nodes {
      for line in history.lines where line.kind == .log {
        if let term = replay.logs.term(at: index, in: line.state.log) { terms.insert(term) }
      }
    }
    return terms
  }

  private func lastPositionWithEntry(in history: NodeHistory) -> Int32? {
    var last: Int32?
    for line in history.lines.prefix(while: { $0.position < successor?.position ?? replay.end }) {
      if hasCommittedEntry(line.state.log) {
        last = line.position
      } else if line.kind == .apply && line.state.applied == index {
        break
      }
    }
    return last
  }

  private func hasCommittedEntry(_ log: NodeLog) -> Bool {
    guard let committed else { return false }
    return index <= log.snapshotIndex || replay.logs.entry(at: index, in: log)?.differs(from: committed) == false
  }

  func includes(_ step: Findings.Step) -> Bool {
    guard let node = step.node else { return false }
    switch step.rule {
    case .termsIncrease: return committed == nil || slips.didHarm(step)
    case .applyInOrder, .snapshotForward: return applier.mayBe(node) && step.entries?.contains(index) == true
    case .leaderCompleteness: return step.position == symptomPosition || isAfterElection(step)
    case .upToDateVote: return committed == nil || step.isIn(term: successor?.term, replay)
    case .onlyLeaderAppends, .rejectOldTerm: return changesEntry(step)
    default: break
    }
    guard let entries = step.entries else { return committed == nil || terms.contains { step.isIn(term: $0, replay) } }
    guard entries.contains(index) else { return false }
    return committed == nil || step.position == symptomPosition || didHarm(step, by: node)
  }

  /// Whether a step that concerns the index had a part in the disagreement.
  private func didHarm(_ step: Findings.Step, by node: Node) -> Bool {
    let isRepaired = lastHeld[Int(node)].isAtLeast(step.position)
    let ownLog = replay.state(of: node, before: step.position + 1).log
    switch step.rule {
    case .truncateOnConflict, .durableLog, .leaderAppendOnly:
      let precedesElection = (successor?.position).isAbove(step.position)
      return precedesElection && lastHeld[Int(node)] != nil && !isRepaired
    case .storeEntries, .matchPrevious, .logMatching: return !isRepaired
    case .commitOwnTerm, .commitQuorum, .applyCommitted: return successor != nil || !hasCommittedEntry(ownLog)
    case .commitMatchedEntries, .commitWithinLog: return !hasCommittedEntry(ownLog) || isLackedByOwnLeader(node, at: step.position)
    case .committedEntries: return replay.logs.entry(at: index, in: ownLog) != nil
    default: return true
    }
  }

  /// A follower may be the first to commit the index, with an entry that its leader is about to replace.
  private func isLackedByOwnLeader(_ follower: Node, at position: Int32) -> Bool {
    guard let successor else { return false }
    return replay.state(of: follower, before: position + 1).term.isAtLeast(successor.term)
  }

  private func isAfterElection(_ step: Findings.Step) -> Bool {
    guard let successor else { return false }
    return step.node == successor.node && step.position >= successor.position
  }

  /// Whether the request that a step sends or accepts made its receiver change or commit the entry.
  private func changesEntry(_ step: Findings.Step) -> Bool {
    guard let message = replay.messages.message(at: step.position) else { return false }
    if message.isGrant { return replay.term(answeredBy: message) == successor?.term }
    guard let received = message.isReply ? message.requestReceivedAt : message.receivedAt else { return false }
    let receiver = message.isReply ? message.from : message.to
    let before = replay.state(of: receiver, before: received)
    let after = replay.stateAfterStep(of: receiver, at: replay[receiver].line(at: Int(received)))
    let hasCommitted = before.commit.isBelow(index) && after.commit.isAtLeast(index)
    let oldEntry = replay.logs.entry(at: index, in: before.log)
    let hasChanged = oldEntry != replay.logs.entry(at: index, in: after.log)
    if hasCommittedEntry(after.log) { return hasChanged && successor != nil }
    return hasChanged || hasCommitted
  }
}

extension Findings.Step {
  /// Whether the node is in the term, or answers a request from it.
  func isIn(term: Int?, _ replay: Replay) -> Bool {
    guard let term, let node else { return false }
    if replay.state(of: node, before: position + 1).term == term { return true }
    return replay.messages.message(at: position).flatMap { replay.term(answeredBy: $0) } == term
  }
}
