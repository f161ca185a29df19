import Raft

/// Reconstructs campaigns from the nodes' states, vote requests and replies.
struct CampaignReader {
  private struct Key: Hashable {
    let candidate: Node
    let term: Int
  }

  private let replay: Replay
  private let elections: Elections
  private let tracesRequests: Bool
  private var campaigns: [Campaign] = []
  /// Indexes into `campaigns`.
  private var numbers: [Key: Int] = [:]
  private var latestNumbers: [Node: Int] = [:]

  /// Returns the campaigns that begin between a position and the end of the test, in order.
  static func campaigns(from start: Int32, _ replay: Replay, _ elections: Elections) -> [Campaign] {
    var reader = CampaignReader(replay, elections)
    replay.forEachLine { node, line in
      let current = replay.nodes[Int(node)].lines[line]
      guard (start..<replay.end).contains(current.position) else { return }
      if current.kind == .state { reader.readState(of: node, at: line) }
      guard current.kind == .send, let message = replay.message(node, at: line) else { return }
      if message.kind == .vote { reader.readRequest(message, candidate: current.state) }
      if message.kind == .voteResponse { reader.readReply(message, voter: current.state) }
    }
    return reader.campaigns
  }

  private init(_ replay: Replay, _ elections: Elections) {
    self.replay = replay
    self.elections = elections
    tracesRequests = replay.messages.kinds.contains(.vote)
  }

  private mutating func begin(_ candidate: Node, term: Int, at position: Int32) {
    let key = Key(candidate: candidate, term: term)
    guard numbers[key] == nil else { return }
    numbers[key] = campaigns.count
    latestNumbers[candidate] = campaigns.count
    var answers = [Campaign.Answer](repeating: tracesRequests ? .notAsked : .unknown, count: replay.nodes.count)
    answers[Int(candidate)] = .granted
    campaigns.append(Campaign(node: candidate, term: term, position: position, winner: elections[term]?.node, answers: answers))
  }

  private mutating func readState(of node: Node, at line: Int) {
    let current = replay[node].lines[line]
    guard let term = current.state.term else { return }
    if becomesCandidate(node, at: line) { begin(node, term: term, at: current.position) }
    // Without messages, only the voter's state shows a vote.
    guard !tracesRequests, case .node(let candidate)? = current.state.vote, candidate != node else { return }
    if let number = numbers[Key(candidate: candidate, term: term)] { campaigns[number][node] = .granted }
  }

  private func becomesCandidate(_ node: Node, at line: Int) -> Bool {
    let state = replay[node][line]
    let before = replay[node][line - 1]
    guard state.role == .candidate, state.vote.mayBe(.node(node)) else { return false }
    let isUnchanged = before.role == .candidate && before.term == state.term && before.vote == state.vote
    if isUnchanged { return false }
    // The role may be printed before the new term, so the node must still be in this term when its step ends.
    return replay.window(of: node, from: line).lines.contains { replay[node][$0].term == state.term }
  }

  private mutating func readRequest(_ request: TraceMessage, candidate: NodeState) {
    guard let term = request.details.term ?? candidate.term else { return }
    let isCampaigning = candidate.role == .candidate && candidate.term == term
    if isCampaigning || !replay[request.from].reported.contains(.role) { begin(request.from, term: term, at: request.position) }
    guard let number = numbers[Key(candidate: request.from, term: term)] else { return }
    let hasGivenUp = candidate.term.isAbove(term) && !campaigns[number].isWon
    switch campaigns[number][request.to] {
    case .notAsked where hasGivenUp: campaigns[number][request.to] = .askedLate
    case .notAsked, .down, .requestLost: campaigns[number][request.to] = fate(ofRequest: request)
    default: break
    }
  }

  private func fate(ofRequest request: TraceMessage) -> Campaign.Answer {
    if request.receivedAt != nil { return .unanswered }
    if replay.state(of: request.to, before: request.position).isDown { return .down }
    return replay.reported.contains(.receive) && request.isIdentifiable ? .requestLost : .unknown
  }

  private mutating func readReply(_ reply: TraceMessage, voter: NodeState) {
    guard let number = campaignNumber(answeredBy: reply) else { return }
    let campaign = campaigns[number]
    guard campaign[reply.from] != .granted, campaign[reply.from] != .askedLate else { return }
    // A reply may give its answer in a field of the program's own, but the voter's state shows it too.
    let stateShowsGrant = voter.vote.map { $0 == .node(campaign.node) && voter.term == campaign.term }
    switch reply.details.granted ?? stateShowsGrant {
    case true?: campaigns[number][reply.from] = fate(ofGrant: reply, in: campaign)
    case false?: campaigns[number][reply.from] = reasonToRefuse(campaign, voter: voter)
    case nil: campaigns[number][reply.from] = .unknown
    }
  }

  /// A reply whose request is unknown, and whose term fits no campaign, is taken to answer the receiver's latest one.
  private func campaignNumber(answeredBy reply: TraceMessage) -> Int? {
    if let term = replay.term(answeredBy: reply), let number = numbers[Key(candidate: reply.to, term: term)] { return number }
    return replay.messages.request(of: reply) == nil ? latestNumbers[reply.to] : nil
  }

  private func fate(ofGrant grant: TraceMessage, in campaign: Campaign) -> Campaign.Answer {
    let showsArrival = replay[campaign.node].reported.contains(.receive) && grant.isIdentifiable
    guard showsArrival else { return .granted }
    guard let received = grant.receivedAt, received < replay.end else { return .grantLost }
    let candidate = replay.state(of: campaign.node, before: received)
    let isStillWaiting = candidate.term.mayBe(campaign.term) && candidate.role.mayBe(.candidate)
    return campaign.isWon || isStillWaiting ? .granted : .grantLate
  }

  private func reasonToRefuse(_ campaign: Campaign, voter: NodeState) -> Campaign.Answer {
    if voter.term.isAbove(campaign.term) { return .laterTerm }
    if voter.term == campaign.term, case .node(let other)? = voter.vote, other != campaign.node { return .votedFor(other) }
    let candidate = replay.state(of: campaign.node, before: campaign.position + 1)
    guard let candidateEnd = replay.end(of: candidate.log), let voterEnd = replay.end(of: voter.log) else { return .refused }
    return voterEnd > candidateEnd ? .newerLog : .refused
  }
}
