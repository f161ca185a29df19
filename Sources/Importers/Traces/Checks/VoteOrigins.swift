import Raft

/// Tells the votes that a node cast from those that it merely kept when it entered a new term.
struct VoteOrigins {
  private struct Key: Hashable {
    let node: Node
    let term: Int
  }

  /// The nodes that may have asked for one node's vote, as a bit for each.
  private struct Askers {
    private var byTerm: [Int: UInt64] = [:]
    private var inAnyTerm: UInt64 = 0

    mutating func insert(senderOf message: TraceMessage) {
      let bit: UInt64 = 1 << UInt64(message.from)
      if let term = message.details.term, term > 0 { byTerm[term, default: 0] |= bit } else { inAnyTerm |= bit }
    }

    mutating func insertEveryone() { inAnyTerm = .max }

    func contains(_ node: Node, in term: Int) -> Bool {
      let bits = byTerm[term, default: 0] | inAnyTerm
      return bits & (1 << UInt64(node)) != 0
    }
  }

  private var kept: [Key: Int] = [:]

  init(_ replay: Replay) {
    guard replay.messages.kinds.contains(.vote) else { return }
    for node in replay.allNodes where replay[node].reportsEvery(.receive) { findKeptVotes(of: node, replay) }
  }

  private mutating func findKeptVotes(of node: Node, _ replay: Replay) {
    let history = replay[node]
    let askers = Self.askers(of: node, replay)
    for line in history.lines.indices.dropFirst() {
      let state = history[line]
      let before = history[line - 1]
      guard let term = state.term, before.term.isBelow(term), state.vote == before.vote else { continue }
      guard case .node(let candidate)? = state.vote, !askers.contains(candidate, in: term) else { continue }
      if candidate == node && Self.mayCampaign(node, at: line, replay) { continue }
      kept[Key(node: node, term: term)] = line
    }
  }

  /// Any request that the node receives counts as asking. A candidate asks itself when it sends a vote request.
  private static func askers(of node: Node, _ replay: Replay) -> Askers {
    var askers = Askers()
    for line in replay[node].lines {
      switch (line.kind, replay.messages.message(at: line.position)) {
      case (.receive, nil): askers.insertEveryone()
      case (.receive, let message?) where !message.isReply: askers.insert(senderOf: message)
      case (.send, let message?) where message.kind == .vote: askers.insert(senderOf: message)
      default: break
      }
    }
    return askers
  }

  private static func mayCampaign(_ node: Node, at line: Int, _ replay: Replay) -> Bool {
    if replay[node][line].role != .follower { return true }
    return replay.termWindow(of: node, from: line).lines.contains { replay[node][$0].role == .candidate }
  }

  /// The line at which the node entered the term with a vote for a node that never asked for it in that term.
  func lineKeepingVote(of node: Node, in term: Int) -> Int? { kept[Key(node: node, term: term)] }
}
