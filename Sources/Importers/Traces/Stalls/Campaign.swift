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

  subscript(voter: Node) -> Answer {
    get { answers[Int(voter)] }
    set { answers[Int(voter)] = newValue }
  }

  func hasMajority(counting counted: [Answer] = [.granted], _ replay: Replay) -> Bool {
    let candidate = replay.state(of: node, before: position + 1)
    guard let membership = replay.membership(of: candidate)?.value else { return false }
    return membership.hasQuorum { counted.contains(self[$0]) }
  }

  /// Says how the campaign ended and why.
  func summary(_ replay: Replay) -> String {
    var text = "Term \(term) (\(replay.place(position))): \(replay.name(node))"
    if isWon { return text + " won." }
    let votes = "\(answers.count { $0 == .granted }) of \(answers.count) votes"
    if let winner {
      text += " lost to \(replay.name(winner)), with \(votes)"
    } else {
      text += " got \(votes)"
      if hasMajority(replay) { text += ", but did not become leader" }
    }
    var reasons: [String] = []
    for voter in replay.allNodes {
      if let reason = reasonForMissingVote(of: voter, replay) { reasons.append("\(replay.name(voter)) \(reason)") }
    }
    if !reasons.isEmpty { text += ": " + reasons.joined(separator: "; ") }
    return text + "."
  }

  private func reasonForMissingVote(of voter: Node, _ replay: Replay) -> String? {
    switch self[voter] {
    case .granted, .unknown: nil
    case .notAsked: "was not asked"
    case .askedLate: "was asked only after the election was over"
    case .down: "was down"
    case .requestLost: "never received the request"
    case .unanswered: "did not answer"
    case .grantLost: "voted for it, but the reply was lost"
    case .grantLate: "voted for it, but the reply came too late"
    case .votedFor(let other): "had voted for \(replay.name(other, seenBy: voter))"
    case .laterTerm: "was in a later term"
    case .newerLog: "had a more up-to-date log"
    case .refused: "refused"
    }
  }
}
