import Raft
import RaftSimulation

extension WhyNotBuilder {
  func whyNotElected(_ id: NodeID) -> WhyNot {
    var answer = WhyNot(subject: .elect(id), hasHappened: false, headline: "", rule: .r1)
    let name = nodeName(id)
    guard let node = cluster.node(id), let replica = node.raft?.replica else {
      answer.isOutOfQuestion = cluster.node(id) == nil
      answer.headline = cluster.node(id) == nil ? "there is no \(name)" : "\(name) is down; it has to be restarted first"
      return answer
    }
    if replica.role == .leader {
      answer.hasHappened = true
      answer.headline = "\(name) leads in term \(replica.term)\(successor(of: id, replica))"
      return answer
    }
    if replica.role == .follower, let succession = succession(answer, id) { return succession }
    var state = cluster
    answer.headline = "\(name) does not lead"
    if replica.role == .follower { state = open(&answer, for: id) }
    // What the candidate has now; where it is none yet, what it would have.
    let now = replica.role == .follower ? nil : cluster
    // Beside a slow disk the requests for votes leave only once the candidate's own vote is written (rule R18).
    while state.canWrite(id), state.running(id)?.replica.role != .leader {
      state.apply(.persist(id))
      answer.opening.append(.persist(id))
    }
    guard let standing = state.running(id)?.replica, standing.role == .candidate || standing.role == .preCandidate else {
      return state.leader == id ? wins(answer, id) : denied(answer, id, replica)
    }
    if let lost = lostVotes(of: id, standing) {
      answer.headline =
        answer.opening.contains(.campaign(id))
        ? "\(name) does not lead, and has started no election. If it did now, it could not win term \(standing.term): \(lost)"
        : "\(name) does not lead, and cannot win term \(standing.term) any more: \(lost)"
      answer.rule = .oneVote
    }
    addBallots(to: &answer, state, id, standing, counted: now?.running(id)?.replica ?? standing)
    if let writes = waitingWrites(of: id) ?? unwrittenVote(of: id, state) {
      answer.obstacles.insert(WhyNot.Obstacle(node: id, text: writes), at: 0)
    }
    findElectionWays(for: &answer, state, id)
    return gentlest(answer, id)
  }

  /// Says of a leader that another one leads a higher term, which it has not heard of.
  private func successor(of id: NodeID, _ replica: Replica) -> String {
    guard let newer = cluster.leader, newer != id, let term = cluster.running(newer)?.replica.term, term > replica.term else {
      return cluster.deposal(of: id).map { ", but can commit nothing new any more: \($0)" } ?? ""
    }
    return ", and has not heard yet that \(nodeName(newer)) leads term \(term): it can commit nothing new any more"
  }

  /// For a node that stands for no election when it is told to.
  private func denied(_ answer: WhyNot, _ id: NodeID, _ replica: Replica) -> WhyNot {
    var (answer, name) = (answer, nodeName(id))
    answer.opening = []
    if !replica.tracker.config.voters.contains(id) {
      return stranger(answer, id, replica)
    }
    let denial = replica.denialOfCampaign().map { explainer.words(for: $0, at: id) }
    answer.headline = "\(name) does not lead; told to campaign, it \(denial?.0 ?? "starts no election")"
    answer.rule = denial?.1
    if let hold = applicationHold(of: id) { answer.obstacles.append(WhyNot.Obstacle(node: id, text: hold)) }
    addWays(to: &answer, from: cluster)
    return answer
  }

  /// Why the votes that are given leave a candidate without a quorum, whatever may still arrive; nil as long as it can win.
  private func lostVotes(of id: NodeID, _ standing: Replica) -> String? {
    guard standing.role == .candidate, cluster.settings.mutants.isEmpty, let count = cluster.votes(for: id, in: standing.term),
      count.isOutOfReach
    else { return nil }
    let gone = count.opposing.map { voter -> String in
      let state = cluster.node(voter).map { $0.raft?.basicStatus.hardState ?? $0.disk.hardState } ?? HardState()
      if state.term > standing.term { return "\(nodeName(voter)) is in term \(state.term)" }
      return "\(nodeName(voter)) voted for \(state.vote == voter ? "itself" : nodeName(state.voteOrNoNode))"
    }
    let needed = count.halves.map { "\($0.needed) of \($0.voters.count)" }.joined(separator: " and ")
    return "\(gone.joined(separator: ", ")), and it takes \(needed) votes"
  }

  /// What has to come first at a follower: the leader's order to campaign, if that is on its way, else a campaign of its own.
  ///
  /// - Returns: the state after it.
  private func open(_ answer: inout WhyNot, for id: NodeID) -> Cluster {
    if let order = campaignOrder(to: id) {
      answer.opening = [.deliver(order.number)]
      answer.rule = .leadershipTransfer
      answer.headline = "\(nodeName(id)) does not lead yet: \(words(for: order))"
    } else {
      answer.opening = [.campaign(id)]
      let transfer = transfer(to: id)
      if transfer != nil { answer.rule = .leadershipTransfer }
      answer.headline =
        "\(nodeName(id)) does not lead, and has started no election: \(transfer.map { "\($0). Otherwise " } ?? "")it would have to campaign first"
    }
    var state = cluster
    for input in answer.opening { state.apply(input) }
    return state.running(id)?.replica.role == .follower ? openAfterWriting(&answer, for: id) ?? state : state
  }

  /// The same for a node that starts no election before its disk has written something, a snapshot for example; nil where that does not help.
  private func openAfterWriting(_ answer: inout WhyNot, for id: NodeID) -> Cluster? {
    var (state, inputs) = (cluster, [Input]())
    while state.canWrite(id) {
      state.apply(.persist(id))
      inputs.append(.persist(id))
    }
    state.apply(.campaign(id))
    guard !inputs.isEmpty, state.running(id)?.replica.role != .follower else { return nil }
    answer.opening = inputs + [.campaign(id)]
    return state
  }

  private func wins(_ answer: WhyNot, _ id: NodeID) -> WhyNot {
    var answer = answer
    answer.headline =
      answer.opening.contains(.campaign(id))
      ? "\(nodeName(id)) does not lead; told to campaign it wins at once, since it is the only voter"
      : "\(nodeName(id)) does not lead yet: it is the only voter, and its own vote waits for its disk"
    answer.ways = [WhyNot.Way(steps: [], outcome: "\(nodeName(id)) is elected")]
    return answer
  }

  /// Finds the votes that elect a node which stands for election.
  func findElectionWays(for answer: inout WhyNot, _ state: Cluster, _ id: NodeID, isBroad: Bool = true) {
    let steps = WhyNotSteps(
      cluster: state, receiver: id, direct: [.voteResponse, .preVoteResponse], answered: [.vote, .preVote],
      isFollowed: state.running(id)?.replica.role == .preCandidate
    ).steps { Self.electionEffect($0, id) }
    findWays(for: &answer, from: state, steps, isBroad: isBroad)
  }

  private static func electionEffect(_ cluster: Cluster, _ id: NodeID) -> [UInt64] {
    guard let replica = cluster.running(id)?.replica else { return [] }
    let votes = replica.tracker.voterNodes.map { voter -> UInt64 in
      switch replica.campaignVote(of: voter) {
      case true?: 2
      case false?: 1
      case nil: 0
      }
    }
    return votes + [UInt64(replica.role.rawValue), replica.term.value]
  }

  private func addBallots(to answer: inout WhyNot, _ state: Cluster, _ id: NodeID, _ standing: Replica, counted: Replica) {
    addBallotNeeds(to: &answer, counted, what: standing.role == .preCandidate ? "promises of a vote" : "votes") { voter in
      ballot(of: voter, for: id, standing, state)
    }
  }

  /// That a node that campaigns would have to write its own vote first, and cannot; nil where it can.
  private func unwrittenVote(of id: NodeID, _ state: Cluster) -> String? {
    guard state.hasWaitingWrites(id) else { return nil }
    return "would have to write its own vote first, and its disk is stalled (stall \(id) off lets it go on)"
  }
}
