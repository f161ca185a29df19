import Raft
import RaftSession
import RaftSimulation

/// What voters say to a candidate, and whether that reaches it.
extension WhyNotBuilder {
  /// What a voter says, or would say if it were asked now: its own core is asked.
  func ballot(of voter: NodeID, for id: NodeID, _ standing: Replica, _ state: Cluster) -> String {
    if standing.campaignVote(of: voter) == false { return refusal(of: voter, to: standing, state) }
    let (here, isPoll) = (WhyNotBuilder(state), standing.role == .preCandidate)
    let request = state.network.messages.first {
      $0.message.from == id && $0.message.to == voter && $0.message.kind.asksForVote && $0.message.term >= standing.term
    }
    guard let request, state.node(voter)?.isAlive == true else {
      return here.silence(
        of: voter, to: id, carried: [isPoll ? .preVoteResponse : .voteResponse], asked: [isPoll ? .preVote : .vote],
        reason: unsentRequest(of: id, to: voter, standing, state) ?? lease(of: voter, standing, state))
    }
    switch state.network.passage(of: request) {
    case .cutOff: return here.closure(of: request.link, to: request.message.kind) ?? "is cut off"
    case .swallowed: return here.swallowing(request, isSent: request.number <= cluster.network.sentCount)
    default: break
    }
    var trial = state
    let record = trial.apply(.deliver(request.number))
    for fact in record.facts {
      guard case .decision(voter, let decision) = fact else { continue }
      switch decision {
      case .voteGranted, .voteRefused:
        let words = explainer.sentence(for: decision, of: voter, state.running(voter).map { NodeStanding($0.replica) }).text
        let isSent = request.number <= cluster.network.sentCount
        var stall = ""
        if case .voteGranted = decision, trial.node(voter)?.isDiskStalled == true, trial.hasWaitingWrites(voter) {
          stall = "; but its vote cannot leave before its disk has written it, which is stalled (stall \(voter) off lets it go on)"
        }
        let back = decision.isGrant ? here.wayBack(from: voter, to: id, isPoll: isPoll) : ""
        return (isSent ? "once \(request.number) arrives, it " : "once it is asked, it ") + words + stall + back
      default: continue
      }
    }
    return "would not answer \(request.number), even if it arrived"
  }

  /// That a candidate has asked nobody yet, since its own vote has to be written first (rule R18).
  private func unsentRequest(of id: NodeID, to voter: NodeID, _ standing: Replica, _ state: Cluster) -> String? {
    guard standing.role == .candidate, let node = state.node(id), node.disk.hardState.term < standing.term,
      !state.network.isCut(Link(from: id, to: voter))
    else { return nil }
    return "is not asked yet: the request leaves \(nodeName(id)) only once its own vote is written"
  }

  /// Why a voter has not answered a candidate, and does not before its leader's lease is over; nil when no lease is behind it.
  private func lease(of voter: NodeID, _ standing: Replica, _ state: Cluster) -> String? {
    let term = standing.role == .preCandidate ? standing.term + 1 : standing.term
    guard let replica = state.running(voter)?.replica, replica.term < term, replica.config.checkQuorum, replica.leader != noNode,
      replica.electionElapsed < replica.config.electionTicks, !state.network.isCut(Link(from: standing.id, to: voter))
    else { return nil }
    let ticks = replica.config.electionTicks - replica.electionElapsed
    return "has not answered, and would not now: \(explainer.lease(of: voter, ticks, NodeStanding(replica)))"
  }

  /// Why a voter has refused, as far as its state still shows.
  private func refusal(of voter: NodeID, to standing: Replica, _ state: Cluster) -> String {
    guard let node = state.node(voter) else { return "has refused" }
    let own =
      node.raft?.replica.log.lastPosition
      ?? EntryPosition(term: (try? node.disk.term(at: node.disk.lastIndex())) ?? 0, index: node.disk.lastIndex())
    let (name, last) = (nodeName(standing.id), standing.log.lastPosition)
    if !last.isUpToDate(with: own) {
      return
        "has refused, and would again: its log ends at \(own.index) of term \(own.term), \(name)'s at \(last.index) of term \(last.term)"
    }
    let vote = node.raft?.basicStatus.hardState ?? node.disk.hardState
    if vote.term > standing.term { return "has refused: it is in term \(vote.term)" }
    if vote.term == standing.term, let other = vote.vote, other != standing.id {
      let choice = other == voter ? "itself" : nodeName(other)
      return "has refused: it voted for \(choice) in term \(vote.term); another campaign asks in a new term"
    }
    return "has refused"
  }

  /// That a link loses a request for a vote, or would if it were sent now.
  private func swallowing(_ request: InFlightMessage, isSent: Bool) -> String {
    if isSent { return "the link \(request.link) has lost the request" }
    let percent = cluster.network.lossPercent(on: request.link)
    let end = Command(for: .loseMessages([request.link], percent: 0))
    return "the link \(request.link) loses \(percent) of 100 messages, and would lose the request (\(end) ends that)"
  }

  /// What keeps a vote that is given from the candidate; empty where nothing does. A promise of a vote has to come back, and the vote after it has to be
  /// asked for and to come back too.
  private func wayBack(from voter: NodeID, to id: NodeID, isPoll: Bool) -> String {
    let (back, there) = (Link(from: voter, to: id), Link(from: id, to: voter))
    if let closure = closure(of: back, to: isPoll ? .preVoteResponse : .voteResponse) {
      return "; but its answer cannot come back: \(closure)"
    }
    guard isPoll else { return "" }
    if let closure = closure(of: there, to: .vote) { return "; but it cannot be asked for the vote itself: \(closure)" }
    return closure(of: back, to: .voteResponse).map { "; but the vote itself cannot come back: \($0)" } ?? ""
  }
}

extension Decision {
  /// Whether a vote is given or promised.
  fileprivate var isGrant: Bool {
    if case .voteGranted = self { true } else { false }
  }
}
