import Raft
import RaftSimulation
import TextFormats

/// Records why proposals fell back to the classic track.
extension Lane {
  mutating func note(_ fact: Fact, _ record: EventRecord) {
    if case .handedOver(_, let handover) = fact {
      return noteLost(handover.content, handover.lostIndex, sequel: "went through the leader", record.number)
    }
    guard cluster.settings.fastPath, case .decision(let node, let decision) = fact else { return }
    switch decision {
    case .fastProposed(_, let content, attempt: 1):
      fastProposals.insert(content)
      if let position = latest(of: node, in: record) { contents[position] = content }
    case .classicProposed(_, let reason):
      if let position = latest(of: node, in: record) { addClassic(reason, to: position, record.number) }
    case .appended(_, _, let content, .proposal):
      if let position = latest(of: node, in: record), contents[position] == nil {
        contents[position] = content
        add(.leaderProposed, "\(nodeName(node)) is the leader, which sends its entries to every node anyway", to: position, record.number)
      }
    case .roleChanged(.leader, _, _): votes = [:]
    case .fastVoteCounted(let index, let voter, let content, _, _, _):
      votes[index, default: []].append(Vote(voter: voter, content: content))
    case .proposalSettled(.reproposed(let content, let from, let to)):
      noteLost(content, from, sequel: "was retried at index \(to)", record.number)
    case .decided(_, let content, let votesForContent, let votes, _, _, let cause):
      noteDecided(content, votesForContent, votes, cause, record.number)
    case .recovered(let index, let content, _, _, _):
      if let position = position(of: content), !meter.proposals[position].result.isCommitted {
        add(.recovered, "\(nodeName(node)) became leader and recovered the value at index \(index)", to: position, record.number)
      }
    default: break
    }
  }

  /// Returns the position in `meter.proposals` of the proposal that the node received from its client in this event, if any.
  private func latest(of node: NodeID, in record: EventRecord) -> Int? {
    meter.proposals.lastIndex { $0.request.client == node && $0.result.proposedByEvent == record.number }
  }

  private func position(of content: ContentID) -> Int? { contents.first { $0.value == content }?.key }

  private mutating func add(_ kind: FallBack.Kind, _ text: String, to position: Int, _ event: Int) {
    if meter.proposals[position].result.fallBacks.contains(where: { $0.kind == kind }) { return }
    meter.proposals[position].result.fallBacks.append(FallBack(kind: kind, text: text, event: event))
  }

  private mutating func addClassic(_ reason: ClassicReason, to position: Int, _ event: Int) {
    let words =
      switch reason {
      case .off: "fast proposals are switched off"
      case .gateClosed: "the proposer's last leader-approved entry is from an older term"
      case .windowFull: "the proposer has too many entries awaiting the leader's approval"
      case .proposalsFull(let countMax): "the proposer has \(counted(countMax, "fast proposal")) in flight, which is the limit"
      case .confChange: "membership changes always use the classic track"
      case .noLeader: "the proposer does not know the leader"
      case .contention: "other nodes may be proposing at the same time"
      }
    add(.notOpenToProposer, words, to: position, event)
  }

  private mutating func noteLost(_ content: ContentID, _ from: LogIndex, sequel: String, _ event: Int) {
    guard let position = position(of: content) else { return }
    let winner = cluster.commits[from]?.value.quoted ?? "another value"
    add(.lostIndex, "\(winner) won index \(from), so this value \(sequel)", to: position, event)
  }

  private mutating func noteDecided(
    _ content: ContentID, _ votesForContent: Int, _ votes: Int, _ cause: DecisionCause, _ event: Int
  ) {
    guard let position = position(of: content) else { return }
    switch cause {
    // It is not a fallback if the leader chooses a value at once, without waiting for votes: the value can still commit on the fast track.
    case .quorum, .overdue(ticks: 0): break
    case .overdue(let ticks):
      add(
        .decidedAlone, "\(counted(votes, "vote")) had arrived after \(counted(ticks, "tick")), so the leader stopped waiting", to: position,
        event)
    case .classicFollows:
      add(.decidedAlone, "the leader did not wait for votes: it had a classic entry to append next", to: position, event)
    case .askedAlone: add(.decidedAlone, "the leader did not wait for votes: this retry was sent only to the leader", to: position, event)
    case .fastTrackClosed: add(.decidedAlone, "the leader did not wait for votes: its fast track was closed", to: position, event)
    }
  }
}

extension Lane {
  /// Explains why a proposal was committed on the classic track, if no earlier decision did.
  func reason(for record: CommitRecord) -> FallBack {
    guard fastProposals.contains(record.entry.content) else {
      return FallBack(kind: .notOpenToProposer, text: "the value was not proposed on the fast track", event: record.event)
    }
    if record.isDirect {
      let text = "\(nodeName(record.committedBy)) had a majority of acknowledgements before a fast quorum of votes"
      return FallBack(kind: .acknowledgedFirst, text: text, event: record.event)
    }
    let voters = cluster.running(record.committedBy)?.replica.tracker.config.voters.incoming.voters.ids ?? []
    let quorum = QuorumSize.fast(voters: voters.count)
    let votes = votes[record.index] ?? []
    let own = votes.count { $0.content == record.entry.content }
    let others = votes.count - own
    if others > voters.count - quorum {
      return FallBack(
        kind: .splitVote, text: "it got \(own) of the \(quorum) votes needed; other values got \(others)",
        event: record.event)
    }
    let missing = voters.filter { voter in !votes.contains { $0.voter == voter } }
    let unreachable = missing.filter { voter in
      cluster.node(voter)?.isAlive != true || cluster.network.isCut(Link(from: voter, to: record.committedBy))
    }
    let came = "\(own) of the \(quorum) votes needed had arrived"
    if voters.count - unreachable.count - others < quorum {
      return FallBack(kind: .missingVotes, text: "\(came), and \(nodeNames(unreachable)) could not be reached", event: record.event)
    }
    let waiting = missing.filter { voter in
      cluster.network.messages.contains { $0.message.kind == .fastVote && $0.message.from == voter && !losses.contains($0.number) }
    }
    if own + waiting.count < quorum {
      let silent: String = nodeNames(missing.filter { !waiting.contains($0) })
      return FallBack(kind: .missingVotes, text: "\(came), and none was in flight from \(silent)", event: record.event)
    }
    return FallBack(
      kind: .acknowledgedFirst, text: "\(came) when the classic track committed it", event: record.event)
  }
}
