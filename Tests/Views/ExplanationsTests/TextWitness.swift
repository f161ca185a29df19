import Explanations
import Raft
import Simulation

/// Catches mistakes in generated explanations by parsing the numbers in the text and comparing them with the cluster's state.
struct TextWitness {
  /// How many sentences of each kind were checked.
  private(set) var counts: [String: Int] = [:]

  /// Describes an error in a line, or returns nil if there is none.
  mutating func objection(to line: EventLine, before: Cluster, after: Cluster) -> String? {
    guard let node = line.node else { return split(line.text, after) }
    return commit(line.text, node, before, after) ?? ballots(line.text, node, before, after) ?? quorumLost(line.text)
      ?? deposed(line.text, node, before, after) ?? silence(line.text, node, before, after)
  }

  /// Describes an error in the explanation of a delivery or a tick, or returns nil if there is none.
  mutating func objection(toReason reason: String, of message: Message?, after: Cluster) -> String? {
    if reason.hasSuffix("This event sends no messages."), let problem = silence(after) { return problem }
    guard reason.contains("resets its election timer"), let message, let now = after.node(message.to)?.raft?.replica else { return nil }
    return hold(
      "heartbeats", (now.electionElapsed == 0 && now.leader == message.from, "\(now.electionElapsed) ticks have passed"),
      (Self.halves(of: message.to, in: after).contains { $0.contains(message.to) }, "it is not a voter"))
  }

  /// Checks that the event sent no message.
  private mutating func silence(_ after: Cluster) -> String? {
    let sent = after.network.messages.filter { $0.sentByEvent == after.eventCount && $0.copyOf == nil }
    return hold("nothing more", (sent.isEmpty, "\(sent.map(\.message.kind)) left"))
  }

  mutating func hold(_ name: String, _ claims: (Bool, String)...) -> String? {
    counts[name, default: 0] += 1
    return claims.first { !$0.0 }?.1
  }

  private static func state(_ id: NodeID, in cluster: Cluster) -> HardState {
    cluster.node(id).map { $0.raft?.basicStatus.hardState ?? $0.disk.hardState } ?? HardState()
  }

  /// A node's voters as one list, or as two lists (the halves) in a joint configuration.
  private static func halves(of id: NodeID, in cluster: Cluster) -> [[NodeID]] {
    guard let config = cluster.node(id)?.raft?.replica.tracker.config.voters else { return [] }
    return config.isJoint ? [config.incoming.voters.ids, config.outgoing.voters.ids] : [config.incoming.voters.ids]
  }

  /// Checks the counts in text such as `commits ‘x’ at index 5: 2 of 3 voters have acknowledged it (2 needed)`, for each half of a joint configuration.
  private mutating func commit(_ text: String, _ leader: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    let counts = text.matches(
      of: Patterns.once(/(\d+) of (\d+) (?:new |old )?voters? ha(?:s|ve) acknowledged (?:it|them) \((\d+) needed\)/)
    ).map {
      match in
      (agreeing: Int(match.1) ?? 0, voters: Int(match.2) ?? 0, needed: Int(match.3) ?? 0)
    }
    guard !counts.isEmpty, let index = text.firstMatch(of: Patterns.once(/at index(?:es)? (?:\d+–)?(\d+)/)).flatMap({ LogIndex($0.1) })
    else {
      return nil
    }
    let halves = [before, after].map { Self.halves(of: leader, in: $0) }
    // The same event may also apply a membership change, so accept the configuration from either before or after it.
    guard let config = halves.first(where: { $0.map(\.count) == counts.map(\.voters) }) else { return "the halves have \(halves) voters" }
    let isDeposed = after.nodes.contains { Self.state($0.id, in: after).term > Self.state(leader, in: after).term }
    let holders = config.map { half in half.count { (after.node($0)?.disk.lastIndex() ?? 0) >= index } }
    return hold(
      "commits", (counts.allSatisfy { $0.agreeing >= $0.needed && $0.needed == $0.voters / 2 + 1 }, "that is no quorum"),
      (isDeposed || zip(holders, counts).allSatisfy { $0 >= $1.agreeing }, "only \(holders) have \(index) on disk"))
  }

  /// Checks the counts in text such as `counts S3's vote: 2 for, 0 against, 2 needed`, for each half of a joint configuration.
  private mutating func ballots(_ text: String, _ candidate: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    guard text.hasPrefix("counts ") else { return nil }
    let counts = text.matches(of: Patterns.once(/(\d+) for, (\d+) against, (\d+) needed/)).map { match in
      (granted: Int(match.1) ?? 0, refused: Int(match.2) ?? 0, needed: Int(match.3) ?? 0)
    }
    // If the candidate crashed during this event, it lost its in-memory configuration, so use the state from before the event.
    let halves = Self.halves(of: candidate, in: after.node(candidate)?.isAlive == true ? after : before)
    guard counts.count == halves.count else { return counts.isEmpty ? nil : "there are \(halves.count) halves" }
    let term = max(Self.state(candidate, in: before).term, 1)
    // Pre-votes cannot be recounted, because they are not persisted and a node may grant several.
    let isPreVote = text.contains("pre-vote")
    let possible = halves.map { half in
      half.count { voter in
        let state = Self.state(voter, in: after)
        return state.term > term || state.vote == candidate
      }
    }
    let isLost = zip(counts, halves).contains { $0.refused > $1.count - $0.needed }
    return hold(
      "ballots", (zip(counts, halves).allSatisfy { $0.needed == $1.count / 2 + 1 }, "a quorum is another number of \(halves)"),
      (isPreVote || zip(counts, possible).allSatisfy { $0.granted <= $1 }, "only \(possible) can have voted for it"),
      (text.hasSuffix("can no longer win") == isLost, "it \(isLost ? "cannot" : "can") win"))
  }

  /// Checks that the count in text such as `loses its quorum: it has heard from only 1 of 3 voters` is less than a majority.
  private mutating func quorumLost(_ text: String) -> String? {
    guard text.hasPrefix("loses its quorum") else { return nil }
    let counts = text.matches(of: Patterns.once(/(\d+) of (?:the )?(\d+)/)).map { (Int($0.1) ?? 0, Int($0.2) ?? 0) }
    return hold("quorum lost", (counts.contains { $0.0 < $0.1 / 2 + 1 }, "a quorum was heard"))
  }

  /// Checks the terms in text such as `steps down as leader of term 1: it has seen term 2`.
  private mutating func deposed(_ text: String, _ node: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    guard
      let match = text.firstMatch(
        of: Patterns.once(/^steps down as leader of term (\d+)(?:: (?:it has seen|S\d+ is the leader of) term (\d+))?/))
    else {
      return nil
    }
    let (old, new) = (Term(UInt64(match.1) ?? 0), match.2.flatMap { UInt64($0) }.map { Term($0) })
    let was = before.node(node)?.raft?.replica
    // A crash before the write loses the new term.
    let isDown = after.node(node)?.isAlive != true
    let now = Self.state(node, in: after).term
    return hold(
      "deposed", (was?.role != .leader || was?.term == old, "it led term \(was?.term ?? 0)"),
      (new.map { $0 > old && (isDown || now >= $0) } ?? true, "its term is \(now)"))
  }

  /// Checks text such as `ignores S2's request for term 2`. The node must neither respond nor change its term.
  private mutating func silence(_ text: String, _ node: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    guard text.contains("'s request for term ") else { return nil }
    let sent = after.network.messages.contains {
      $0.sentByEvent == after.eventCount && $0.message.from == node && $0.message.kind == .voteResponse
    }
    return hold(
      "silent", (!sent, "it answers"), (Self.state(node, in: before).term == Self.state(node, in: after).term, "it takes the term over"))
  }

  /// Checks text such as `no candidate can win term 1`. No node may reach a majority even if it gets all the remaining votes.
  private mutating func split(_ text: String, _ after: Cluster) -> String? {
    guard let term = text.firstMatch(of: Patterns.once(/^no candidate can win term (\d+)/)).flatMap({ UInt64($0.1) }).map({ Term($0) })
    else {
      return nil
    }
    let winner = after.nodes.first { node in
      Self.halves(of: node.id, in: after).allSatisfy { half in
        let votes = half.count { voter in
          let state = Self.state(voter, in: after)
          return state.term < term || state.term == term && (state.vote == node.id || state.vote == nil)
        }
        return !half.isEmpty && votes > half.count / 2
      } && node.isAlive
    }
    return hold("tie", (winner == nil, "\(winner.map { nodeName($0.id) } ?? "") can"))
  }
}
