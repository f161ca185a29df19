import Raft

/// One node's attempt to win one term, and how each other node answered.
struct Campaign {
  enum Answer: Hashable {
    case unknown, notAsked, down, requestLost, unanswered, grantLost
    /// The request was sent only after the candidate had given up.
    case askedLate
    /// The grant arrived after the candidate had given up.
    case grantLate
    case granted
    case votedFor(Node)
    case laterTerm, newerLog, refused
  }

  let node: Node
  let term: Int
  let position: Int32
  let winner: Node?
  var answers: [Answer]

  var isWon: Bool { winner == node }

  func hasMajority(counting counted: [Answer] = [.granted], _ replay: Replay) -> Bool {
    replay.membership(of: replay.state(of: node, before: position + 1))?.value.hasQuorum { counted.contains(answers[Int($0)]) } ?? false
  }

  /// Returns the campaigns that begin between two positions, in order.
  static func all(in positions: Range<Int32>, _ replay: Replay, _ elections: Elections) -> [Campaign] {
    var (campaigns, numbers, latest): ([Campaign], [[Int]: Int], [Int?]) = ([], [:], replay.nodes.map { _ in nil })
    let hasRequests: Bool = replay.messages.kinds.contains(.vote)
    func begin(_ node: Node, term: Int, at position: Int32) {
      guard numbers[[Int(node), term]] == nil else { return }
      (numbers[[Int(node), term]], latest[Int(node)]) = (campaigns.count, campaigns.count)
      let answers: [Answer] = replay.allNodes.map { $0 == node ? .granted : hasRequests ? .notAsked : .unknown }
      campaigns.append(Campaign(node: node, term: term, position: position, winner: elections[term]?.node, answers: answers))
    }
    replay.forEachLine { node, line in
      let current: NodeLine = replay.nodes[Int(node)].lines[line]
      guard positions.contains(current.position) else { return }
      let (state, before): (NodeState, NodeState) = (current.state, replay[node][line - 1])
      if current.kind == .state, let term = state.term {
        let isNew: Bool = before.role != .candidate || before.term != term || before.vote != state.vote
        if state.role == .candidate && isNew && state.vote ?? .node(node) == .node(node) {
          // The role may be printed before the new term.
          if replay.window(of: node, from: line).lines.contains(where: { replay[node][$0].term == term }) {
            begin(node, term: term, at: current.position)
          }
        }
        guard !hasRequests, case .node(let vote)? = state.vote, vote != node, let number = numbers[[Int(vote), term]] else { return }
        campaigns[number].answers[Int(node)] = .granted
      }
      guard current.kind == .send, let message = replay.message(node, at: line) else { return }
      if message.kind == .vote, let term = message.details.term ?? state.term {
        if !replay[node].reported.contains(.role) || (state.role == .candidate && state.term == term) {
          begin(node, term: term, at: current.position)
        }
        guard let number = numbers[[Int(node), term]],
          [.notAsked, .down, .requestLost].contains(campaigns[number].answers[Int(message.to)])
        else { return }
        let isLate: Bool = campaigns[number].answers[Int(message.to)] == .notAsked && state.term ?? term > term && !campaigns[number].isWon
        campaigns[number].answers[Int(message.to)] = isLate ? .askedLate : fate(of: message, replay)
      } else if message.kind == .voteResponse {
        let request: TraceMessage? = replay.messages.request(of: message)
        let term: Int? = request?.details.term ?? message.details.term
        guard let number = term.flatMap({ numbers[[Int(message.to), $0]] }) ?? (request == nil ? latest[Int(message.to)] : nil),
          ![.granted, .askedLate].contains(campaigns[number].answers[Int(node)])
        else { return }
        campaigns[number].answers[Int(node)] = campaigns[number].answer(message, state, replay)
      }
    }
    return campaigns
  }

  private static func fate(of request: TraceMessage, _ replay: Replay) -> Answer {
    if request.receivedAt != nil { return .unanswered }
    if replay.state(of: request.to, before: request.position).isDown { return .down }
    return replay.reported.contains(.receive) && request.report.id != nil && !request.isAmbiguous ? .requestLost : .unknown
  }

  private func answer(_ reply: TraceMessage, _ voter: NodeState, _ replay: Replay) -> Answer {
    // A reply may give its answer in a field of the program's own, but the voter's state shows it too.
    let shown: Bool? = voter.vote.map { $0 == .node(node) && voter.term == term }
    guard let isGranted = reply.details.granted ?? shown else { return .unknown }
    if isGranted {
      guard replay[node].reported.contains(.receive), reply.report.id != nil, !reply.isAmbiguous else { return .granted }
      guard let received = reply.receivedAt, received < replay.end else { return .grantLost }
      let state: NodeState = replay.state(of: node, before: received)
      return isWon || (state.term ?? term == term && state.role ?? .candidate == .candidate) ? .granted : .grantLate
    }
    if voter.term ?? term > term { return .laterTerm }
    if voter.term == term, case .node(let other)? = voter.vote, other != node { return .votedFor(other) }
    let own: LogEnd? = replay.end(of: replay.state(of: node, before: position + 1).log)
    guard let own, let theirs = replay.end(of: voter.log) else { return .refused }
    return theirs > own ? .newerLog : .refused
  }

  /// Says how the campaign ended and why.
  func summary(_ replay: Replay) -> String {
    let start: String = "Term \(term) (\(replay.place(position))): \(replay.name(node))"
    if isWon { return start + " won." }
    let reasons: [String] = replay.allNodes.compactMap { (voter: Node) -> String? in
      let reason: String? =
        switch answers[Int(voter)] {
        case .granted, .unknown: nil
        case .notAsked: "was not asked"
        case .askedLate: "was asked only after the election was over"
        case .down: "was down"
        case .requestLost: "never received the request"
        case .unanswered: "did not answer"
        case .grantLost: "voted for it, but the reply was lost"
        case .grantLate: "voted for it, but the reply came too late"
        case .votedFor(let other): "had voted for \(other == voter ? "itself" : replay.name(other))"
        case .laterTerm: "was in a later term"
        case .newerLog: "had a more up-to-date log"
        case .refused: "refused"
        }
      return reason.map { "\(replay.name(voter)) \($0)" }
    }
    let count: String = "\(answers.count { $0 == .granted }) of \(answers.count) votes"
    let outcome: String =
      winner.map { " lost to \(replay.name($0)), with \(count)" }
      ?? " got \(count)\(hasMajority(replay) ? ", but did not become leader" : "")"
    return start + outcome + (reasons.isEmpty ? "." : ": " + reasons.joined(separator: "; ") + ".")
  }
}
